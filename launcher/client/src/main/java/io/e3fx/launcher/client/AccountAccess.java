package io.e3fx.launcher.client;

/** The users and roles of a cluster. Thread-safe; blocks as {@link ClusterClient} does. */
public interface AccountAccess {

    /** Reads the users and roles. */
    Accounts read() throws EtcdException, InterruptedException;

    /** Makes a change; while authentication is on, only users with the role root may. */
    void apply(AccountChange change) throws EtcdException, InterruptedException;
}
