package io.e3fx.app.ssh;

/** One tunnel process, from its start to its exit. Used once, by one thread; interruption stops the process. */
interface Attempt {

    /** Blocks for as long as the tunnel is up.  */
    TunnelFailure run() throws InterruptedException;

    /** Whether a login has failed. If so, the attempt is not retried automatically, which could lock the account. */
    boolean hasFailedLogin();
}
