package io.e3fx.app.cluster.auth;

import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.AccountsVersion;
import io.e3fx.app.session.ClusterAccounts;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Poll;
import io.e3fx.client.EtcdException;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Role;
import java.time.Duration;
import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;

/**
 * Keeps the users and roles current. Reading each of them costs etcd a Raft entry, so they are read again only after
 * their {@link AccountsVersion} has changed. Confined to the FX thread.
 */
final class AccountsPoll implements AutoCloseable {

    private static final int MIN_PAUSE_SECONDS = 10;

    /** What a read depends on. */
    private record Inputs(AccountsVersion version, boolean needsLogin) {}

    private final ClusterAccounts accounts;
    private final ShownCluster cluster;
    private final Poll<Accounts> poll;

    /** Notices that authentication was enabled, which the version does not reveal. */
    private final Poll<Boolean> enabling;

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

        enabling = new Poll<>(background, _ -> Duration.ofSeconds(MIN_PAUSE_SECONDS), () -> accounts::isAuthEnabled);
        enabling.activeProperty()
                .bind(Bindings.createBooleanBinding(
                        this::awaitsEnabling, poll.activeProperty(), poll.valueProperty(), poll.failureProperty()));
        var _ = enabling.valueProperty().subscribe(isEnabled -> {
            if (isEnabled.orElse(false)) {
                poll.refresh();
            }
        });
    }

    @Override
    public void close() {
        enabling.close();
        poll.close();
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

    /** Enabling needs a root user. Without one, each check would needlessly count as a failed request in etcd's metrics. */
    private boolean awaitsEnabling() {
        boolean isCurrent =
                poll.activeProperty().get() && poll.failureProperty().get().isEmpty();
        boolean mayBeEnabled = poll.valueProperty()
                .get()
                .filter(shown -> !shown.isEnabled() && shown.user(Role.ROOT).isPresent())
                .isPresent();
        return isCurrent && mayBeEnabled && !(accounts.version() instanceof AccountsVersion.Unneeded);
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
