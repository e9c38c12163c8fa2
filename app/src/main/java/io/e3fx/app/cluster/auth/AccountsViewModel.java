package io.e3fx.app.cluster.auth;

import io.e3fx.app.cluster.auth.AccountSelection.Line;
import io.e3fx.app.session.ClusterAccounts;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Polling;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.EtcdException;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.User;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** The users and roles of a cluster, polled while they are on screen. Confined to the FX thread. */
public final class AccountsViewModel implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    private final ClusterAccounts cluster;
    private final Background background;
    private final Latest reading;
    private final ReadOnlyObjectWrapper<AccountSelection> selection;
    private final ReadOnlyObjectWrapper<Optional<EtcdException>> problem =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private boolean isWatched;

    public AccountsViewModel(ClusterAccounts cluster, Background background) {
        this.cluster = cluster;
        this.background = background;
        this.reading = new Latest(background);
        this.selection = new ReadOnlyObjectWrapper<>(AccountSelection.initial(cluster.user()));
    }

    /** The users and roles, and the current selection. */
    ReadOnlyObjectProperty<AccountSelection> selectionProperty() {
        return selection.getReadOnlyProperty();
    }

    /** The failure of the last read, if any. */
    ReadOnlyObjectProperty<Optional<EtcdException>> problemProperty() {
        return problem.getReadOnlyProperty();
    }

    /** Returns one row per permission, and one for each role without permissions. */
    static List<Line> lines(Accounts accounts) {
        return accounts.roles().stream()
                .flatMap(role -> role.permissions().isEmpty()
                        ? Stream.of(new Line(role, Optional.empty()))
                        : role.permissions().stream().map(one -> new Line(role, Optional.of(one))))
                .toList();
    }

    /** Starts or stops polling. */
    void watch(boolean isWanted) {
        isWatched = isWanted;
        if (isWanted) {
            read(Duration.ZERO);
        } else {
            reading.cancel();
        }
    }

    public void setReadOnly(boolean isReadOnly) {
        AccountSelection now = selection.get();
        selection.set(new AccountSelection(now.accounts(), now.currentUser(), isReadOnly, now.user(), now.line()));
    }

    void select(User user) {
        AccountSelection now = selection.get();
        selection.set(new AccountSelection(
                now.accounts(), now.currentUser(), now.isReadOnly(), Optional.of(user), now.line()));
    }

    void select(Line line) {
        AccountSelection now = selection.get();
        selection.set(new AccountSelection(
                now.accounts(), now.currentUser(), now.isReadOnly(), now.user(), Optional.of(line)));
    }

    void apply(List<AccountChange> changes, Runnable done, Consumer<EtcdException> failed) {
        var _ = background.request(
                () -> {
                    cluster.apply(changes);
                    return true;
                },
                _ -> {
                    done.run();
                    read(Duration.ZERO);
                },
                failure -> {
                    failed.accept(failure);
                    read(Duration.ZERO);
                });
    }

    /** Checks whether the cluster accepts the credentials in {@code access}. */
    void signIn(ConnectionSettings access, Runnable done, Consumer<EtcdException> failed) {
        var _ = background.request(
                () -> {
                    ClusterAccounts.checkLogin(access);
                    return true;
                },
                _ -> done.run(),
                failed);
    }

    @Override
    public void close() {
        watch(false);
    }

    private void read(Duration pause) {
        if (isWatched) {
            reading.request(pause, () -> Polling.read(cluster::read), this::show, failure -> {
                problem.set(Optional.of(failure));
                read(POLL_INTERVAL);
            });
        }
    }

    private void show(Accounts accounts) {
        problem.set(Optional.empty());
        AccountSelection now = selection.get();
        selection.set(new AccountSelection(
                Optional.of(accounts),
                now.currentUser(),
                now.isReadOnly(),
                now.user().flatMap(user -> accounts.user(user.name())),
                now.line().flatMap(line -> same(line, accounts))));
        read(POLL_INTERVAL);
    }

    /** Finds the row with the same role and keys, or else the role's first row. */
    private static Optional<Line> same(Line line, Accounts accounts) {
        List<Line> ofRole = lines(accounts).stream()
                .filter(one -> one.role().name().equals(line.role().name()))
                .toList();
        Optional<Permission.Keys> keys = line.permission().map(Permission::keys);
        return ofRole.stream()
                .filter(one -> one.permission().map(Permission::keys).equals(keys))
                .findFirst()
                .or(() -> ofRole.stream().findFirst());
    }
}
