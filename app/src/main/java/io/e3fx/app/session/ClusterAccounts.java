package io.e3fx.app.session;

import io.e3fx.app.session.connection.Clients;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.FirstChild;
import io.e3fx.app.session.connection.MemberAddresses;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.auth.AccountAccess;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.PasswordCheck;
import io.e3fx.client.auth.WritableKeys;
import io.e3fx.client.cluster.ClusterClient;
import java.util.Optional;
import java.util.function.Supplier;

/** The users and roles of a cluster. Requests block and are cancelled by interruption. Thread-safe. */
public final class ClusterAccounts {

    private final AccountAccess actions;
    private final AccountAccess polls;
    private final Optional<String> user;
    private final Supplier<AccountsVersion> version;

    /**
     * Creates an instance for one cluster.
     *
     * @param actions sends user-initiated requests
     * @param polls sends periodic requests
     * @param user the connection's user, from its credentials or its client certificate
     */
    ClusterAccounts(
            AccountAccess actions, AccountAccess polls, Optional<String> user, Supplier<AccountsVersion> version) {
        this.version = version;
        this.actions = actions;
        this.polls = polls;
        this.user = user;
    }

    public Optional<String> user() {
        return user;
    }

    /**
     * Tests a login by reading the first key that the user would see.
     *
     * @param access a connection with the user's credentials
     */
    public static void checkLogin(ConnectionSettings access) throws EtcdException, InterruptedException {
        try {
            readFirstKey(access);
        } catch (EtcdException failure) {
            // Another cluster does not get the password. The page then reports that cluster, and offers to switch.
            if (!failure.is(Reason.OTHER_CLUSTER)) {
                throw failure;
            }
        }
    }

    private static void readFirstKey(ConnectionSettings entered) throws EtcdException, InterruptedException {
        ConnectionSettings access = MemberAddresses.reachable(entered);
        try (ClusterClient client = Clients.open(access, access.options())) {
            var _ = FirstChild.of(client, access.start());
        } catch (RejectedException rejected) {
            if (!rejected.is(Reason.NOT_FOUND)) {
                throw rejected;
            }
        }
    }

    /**
     * Reads which keys the user may write. If the request fails, assumes that all keys are writable. Do not poll with
     * this method, because the request log shows its requests as the user's own actions.
     */
    public WritableKeys writableKeys() throws InterruptedException {
        try {
            return actions.writableKeys();
        } catch (EtcdException _) {
            return WritableKeys.ALL;
        }
    }

    /** Returns the name of the connection's keyspace. */
    public static String keyspace(ConnectionSettings access) {
        return access.api().toString();
    }

    /** Whether the keyspace that the connection does not use accepts the login, or needs none. */
    public static boolean otherKeyspaceAccepts(ConnectionSettings own, Credentials login) throws InterruptedException {
        try {
            readFirstKey(otherKeyspace(own).withCredentials(login, Accounts.UNKNOWN));
            return true;
        } catch (EtcdException _) {
            return false;
        }
    }

    /**
     * Repeats a password change or a Disable in the keyspace that the connection does not use, unless it is in effect
     * there. The members repeat only the password change of a root that was set up for both at once.
     */
    public static void completeInOtherKeyspace(ConnectionSettings own, AccountChange change)
            throws EtcdException, InterruptedException {
        ConnectionSettings access = MemberAddresses.reachable(otherKeyspace(own));
        try (ClusterClient client = Clients.open(access, access.options())) {
            try {
                if (!isInEffect(own, client, change)) {
                    client.accounts().apply(change);
                }
            } catch (EtcdException failure) {
                // The response may have been lost, or the first check may have reached a lagging member.
                if (!isInEffect(own, client, change)) {
                    throw failure;
                }
            }
        }
    }

    private static boolean isInEffect(ConnectionSettings own, ClusterClient other, AccountChange change)
            throws EtcdException, InterruptedException {
        return change instanceof AccountChange.SetPassword(Credentials login)
                ? otherKeyspaceAccepts(own, login)
                : !other.accounts().read().isEnabled();
    }

    private static ConnectionSettings otherKeyspace(ConnectionSettings own) {
        return own.current().with(own.api().other());
    }

    /** Does not block. */
    public AccountsVersion version() {
        return version.get();
    }

    public boolean isAuthEnabled() throws EtcdException, InterruptedException {
        return polls.isAuthEnabled();
    }

    public Accounts read() throws EtcdException, InterruptedException {
        return polls.read();
    }

    public PasswordCheck checkNewPassword(Credentials changed) throws InterruptedException {
        return actions.checkNewPassword(changed);
    }

    public void apply(AccountChange change) throws EtcdException, InterruptedException {
        actions.apply(change);
    }
}
