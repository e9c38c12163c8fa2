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

/** The users and roles of a cluster. Each method waits for the answer; interruption gives it up. Thread-safe. */
public final class ClusterAccounts {

    private final AccountAccess actions;
    private final AccountAccess polls;
    private final Optional<String> user;

    /**
     * Creates it for one cluster.
     *
     * @param actions sends the requests of a person
     * @param polls sends regular questions
     * @param user the user of the connection; absent: none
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
     * Checks whether the cluster lets a user in, by a question for the first key that the user would see.
     *
     * @param access of a connection as this user
     * @return the refusal; absent when the user is let in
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

    /** Reads which keys the user may write; all, if that cannot be read. Not for polls. */
    public WritableKeys writableKeys() throws InterruptedException {
        try {
            return actions.writableKeys();
        } catch (EtcdException _) {
            return WritableKeys.ALL;
        }
    }

    /** Reads the users and roles. */
    public Result<Accounts> read() throws InterruptedException {
        return Result.of(polls::read);
    }

    /**
     * Makes changes one after the other, up to the first that fails; earlier ones stay.
     *
     * @return why it failed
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
