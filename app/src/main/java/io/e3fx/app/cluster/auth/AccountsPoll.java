package io.e3fx.app.cluster.auth;

import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.AccountsVersion;
import io.e3fx.app.session.ClusterAccounts;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Poll;
import io.e3fx.client.EtcdException;
import io.e3fx.client.auth.Accounts;
import java.time.Duration;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;

/**
 * Keeps the users and roles current. Reading each of them costs etcd a Raft entry, so they are read again only after
 * their {@link AccountsVersion} has changed. Confined to the FX thread.
 */
final class AccountsPoll {

    private static final int MIN_PAUSE_SECONDS = 10;

    /** What a read depends on. A tab without a user notices only by its status that authentication was enabled. */
    private record Inputs(AccountsVersion version, boolean needsLogin) {}

    private final ClusterAccounts accounts;
    private final ShownCluster cluster;
    private final Poll<Accounts> poll;
    private final BooleanProperty isManual = new SimpleBooleanProperty();
    private Inputs read;

    AccountsPoll(ClusterAccounts accounts, ShownCluster cluster, Background background) {
        this.accounts = accounts;
        this.cluster = cluster;
        read = inputs();
        poll = new Poll<>(background, _ -> pause(), () -> {
            read = inputs();
            return accounts::read;
        });
        poll.repeatOnlyWhen(this::isDue);
        cluster.onRecovery(poll::recover);
    }

    Poll<Accounts> poll() {
        return poll;
    }

    /** Whether changes by other clients go unnoticed. */
    ObservableValue<Boolean> manual() {
        return isManual;
    }

    private Inputs inputs() {
        return new Inputs(accounts.version(), cluster.statusProperty().get().needsLogin());
    }

    private boolean isDue() {
        Inputs now = inputs();
        isManual.set(now.version() instanceof AccountsVersion.Unknown);
        if (now.version() instanceof AccountsVersion.Unneeded) {
            return true;
        }
        // Repeating a denied read would get the same response, and etcd commits it too.
        boolean hasFailed = poll.failureProperty()
                .get()
                .filter(failure -> !failure.is(EtcdException.Reason.PERMISSION_DENIED))
                .isPresent();
        return hasFailed || !now.equals(read);
    }

    /** Limits the reads to one user or role a second, in case they change all the time. */
    private Duration pause() {
        Accounts last = poll.valueProperty().get().orElse(Accounts.UNKNOWN);
        return Duration.ofSeconds(
                Math.max(MIN_PAUSE_SECONDS, last.users().size() + last.roles().size()));
    }
}
