package io.e3fx.client.auth;

import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;

/**
 * Reads and changes the users and roles of a cluster. Thread-safe. Calls block and can be interrupted, like those of
 * {@code ClusterClient}.
 */
public interface AccountAccess {

    Accounts read() throws EtcdException, InterruptedException;

    /** Whether authentication is enabled. Unlike {@link #read}, this adds no Raft entry. */
    boolean isAuthEnabled() throws EtcdException, InterruptedException;

    /**
     * Reads which keys the user may write. Do not poll it: etcd writes each read of a user or a role to the Raft log.
     * Returns {@link WritableKeys#ALL} for the v2 API, which does not show users their own roles.
     */
    default WritableKeys writableKeys() throws EtcdException, InterruptedException {
        return WritableKeys.ALL;
    }

    /** Checks a password that has just been set. The v2 API needs no check, because it never ignores one. */
    default PasswordCheck checkNewPassword(Credentials user) throws InterruptedException {
        return PasswordCheck.ACCEPTED;
    }

    /** Applies a change. Requires the root role while authentication is enabled. */
    void apply(AccountChange change) throws EtcdException, InterruptedException;
}
