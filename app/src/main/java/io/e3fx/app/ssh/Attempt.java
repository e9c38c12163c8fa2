package io.e3fx.app.ssh;

/** One tunnel process, from its start to its exit. Used once, by one thread; interruption stops the process. */
interface Attempt {

    /** Runs the tunnel, blocks while it is up, and returns the failure that ended it. */
    TunnelFailure run() throws InterruptedException;

    /**
     * Whether a login has failed. If so, the attempt is not retried automatically, because repeated failures could lock
     * the account.
     */
    boolean hasFailedLogin();
}
