package io.e3fx.app.session;

import io.e3fx.launcher.client.AccountAccess;
import io.e3fx.launcher.client.AccountChange;
import io.e3fx.launcher.client.Accounts;
import io.e3fx.launcher.client.ClusterClient;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.WritableKeys;
import java.util.List;
import java.util.Optional;

/** The users and roles of a cluster. Requests block and are cancelled by interruption. Thread-safe. */
public final class ClusterAccounts {

    private final AccountAccess actions;
    private final AccountAccess polls;
    private final Optional<String> user;

    /**
     * Creates an instance for one cluster.
     *
     * @param actions sends user-initiated requests
     * @param polls sends periodic requests
     * @param user the connection's user, if any
     */
    ClusterAccounts(AccountAccess actions, AccountAccess polls, Optional<String> user) {
        this.actions = actions;
        this.polls = polls;
        this.user = user;
    }

    /** The user of the connection. */
    public Optional<String> user() {
        return user;
    }

    /**
     * Tests a login by reading the first key that the user would see.
     *
     * @param access a connection with the user's credentials
     * @return the failure; absent if the user is accepted
     */
    public static Optional<Problem> refusal(ClusterAccess access) throws InterruptedException {
        try (ClusterClient client = Clients.open(access, access.options())) {
            var _ = FirstChild.of(client, access.start());
            return Optional.empty();
        } catch (EtcdException failure) {
            return Optional.of(Problem.of(failure))
                    .filter(why -> !(why instanceof Problem.Refused(var error) && error.is(ErrorCode.KEY_NOT_FOUND)));
        }
    }

    /** Reads which keys the user may write, assuming all keys if the request fails. Do not use for polling. */
    public WritableKeys writableKeys() throws InterruptedException {
        try {
            return actions.writableKeys();
        } catch (EtcdException _) {
            return WritableKeys.ALL;
        }
    }

    public Result<Accounts> read() throws InterruptedException {
        return Result.of(polls::read);
    }

    /**
     * Applies the changes in order and stops at the first failure, without rolling back.
     *
     * @return the failure, if any
     */
    public Optional<Problem> apply(List<AccountChange> changes) throws InterruptedException {
        try {
            for (AccountChange change : changes) {
                actions.apply(change);
            }
            return Optional.empty();
        } catch (EtcdException failure) {
            return Optional.of(Problem.of(failure));
        }
    }
}
