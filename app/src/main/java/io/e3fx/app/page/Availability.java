package io.e3fx.app.page;

import io.e3fx.app.session.KeySource;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.client.EtcdDefect;
import io.e3fx.client.EtcdException;
import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.task.Growth;
import io.e3fx.keyspace.task.QuotaGuard;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import io.e3fx.launcher.health.MemberFacts;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/**
 * Decides which operations are allowed in the current state of a cluster and its tab. Commands, buttons, dialogs and
 * the {@link Safeguard} all consult this class. Confined to the FX thread.
 */
public final class Availability {
    /**
     * How long an outage must last before operations are disabled. The delay keeps them enabled during an election or a
     * reconnect.
     */
    private static final Duration GRACE = Duration.ofSeconds(5);

    /** A condition that blocks some operations. If several apply, the user sees the one that is declared first. */
    private enum Obstacle {
        PAST("travel.readOnly"),
        MEMBER_DATA("stale.memberData.readOnly"),
        READ_ONLY("problem.readOnly"),
        GUARD("unavailable.guard"),
        SPLIT("unavailable.split"),
        OUTAGE("unavailable.outage"),
        TOTAL_OUTAGE("unavailable.outage"),
        LOGIN("unavailable.login"),
        CORRUPT("health.CORRUPT"),
        NOSPACE("unavailable.noSpace");

        private final String text;

        Obstacle(String text) {
            this.text = text;
        }
    }

    /** A kind of operation. Each kind is blocked by its own set of obstacles. */
    public enum Need {
        SIGN_IN,
        READ,
        /** A read of each member's own data, which needs no quorum. */
        READ_MEMBERS,
        /** Maintenance that changes nothing and may work without a quorum, such as saving a snapshot. */
        INSPECT,
        /** A change that may work without a quorum, such as maintenance or a raw request. */
        MAINTAIN,
        ACCOUNTS,
        DRAFT,
        /** A change of keys or leases that can succeed even if the store is full. */
        DELETE,
        PUT,
        /** A put that restores an earlier value. Unlike other puts, it is allowed while a past revision is shown. */
        RESTORE;

        private boolean isBlockedBy(Obstacle obstacle) {
            return switch (this) {
                case SIGN_IN -> obstacle == Obstacle.OUTAGE;
                case READ -> obstacle == Obstacle.SPLIT || obstacle == Obstacle.OUTAGE || obstacle == Obstacle.LOGIN;
                case READ_MEMBERS -> obstacle == Obstacle.TOTAL_OUTAGE;
                case INSPECT -> obstacle == Obstacle.SPLIT;
                case MAINTAIN -> obstacle == Obstacle.READ_ONLY || obstacle == Obstacle.SPLIT;
                case ACCOUNTS -> READ.isBlockedBy(obstacle) || MAINTAIN.isBlockedBy(obstacle);
                case DRAFT -> EnumSet.range(Obstacle.PAST, Obstacle.GUARD).contains(obstacle);
                case DELETE -> obstacle != Obstacle.NOSPACE;
                case PUT -> true;
                case RESTORE -> obstacle != Obstacle.PAST;
            };
        }
    }

    private final ShownCluster cluster;
    private final ObservableValue<ObservedCluster> members;
    private final WritePermissions permissions;
    private final Texts texts;
    private final ObjectProperty<List<Obstacle>> obstacles = new SimpleObjectProperty<>(List.of());
    private final BooleanProperty isGraceOver = new SimpleBooleanProperty();
    private boolean areAlarmsStale;

    /** Tracks the cluster's state until the scope is closed. */
    public Availability(
            ShownCluster cluster,
            ObservableValue<ObservedCluster> members,
            WritePermissions permissions,
            PageContext context,
            Subscriptions scope) {
        this.cluster = cluster;
        this.members = members;
        this.permissions = permissions;
        this.texts = context.texts();
        Ticker grace = new Ticker(context.clock(), GRACE, () -> isGraceOver.set(true));
        scope.add(grace::stop);
        scope.watch(cluster.statusProperty().map(ConnectionStatus::isOutage), isOutage -> {
            isGraceOver.set(false);
            grace.setPlaying(isOutage);
        });
        scope.onChange(
                this::update,
                cluster.statusProperty(),
                cluster.sourceProperty(),
                cluster.guardStateProperty(),
                isGraceOver);
        scope.add(members.subscribe(() -> {
            areAlarmsStale = false;
            update();
        }));
    }

    /**
     * Returns the reason why an operation of the given kind cannot run. The value is empty while the operation is
     * allowed.
     */
    public ObservableValue<Optional<String>> denial(Need need) {
        return obstacles.map(
                now -> now.stream().filter(need::isBlockedBy).findFirst().map(first -> texts.get(first.text)));
    }

    /** Like {@link #denial(Need)}, but also requires that the user may write at least one of the given keys. */
    public ObservableValue<Optional<String>> denial(Need need, List<TreePath> keys) {
        Optional<String> forbidden = keys.isEmpty() || keys.stream().anyMatch(permissions::permits)
                ? Optional.empty()
                : Optional.of(texts.get("readOnly.denied", keys.getFirst()));
        return denial(need).map(reason -> reason.or(() -> forbidden));
    }

    /** Whether the user's roles permit writing the key, as far as they are known. */
    public boolean mayWrite(TreePath key) {
        return permissions.permits(key);
    }

    public ObservableValue<Boolean> denied(Need need) {
        return denial(need).map(Optional::isPresent);
    }

    public boolean isDenied(Need need) {
        return obstacles.get().stream().anyMatch(need::isBlockedBy);
    }

    /** Whether the connection itself forbids changes, which the user can lift. */
    ObservableValue<Boolean> readOnly() {
        return obstacles.map(now -> now.contains(Obstacle.READ_ONLY));
    }

    public boolean isOutOfSpace() {
        return obstacles.get().contains(Obstacle.NOSPACE);
    }

    /** Whether the database is full, and a member runs a release that then rejects every transaction. */
    public boolean mayRejectGuardedDeletes() {
        return isOutOfSpace()
                && members.getValue().members().stream()
                        .flatMap(member -> member.status().stream())
                        .anyMatch(status -> !EtcdDefect.FULL_DATABASE_REJECTS_TXN.isFixedIn(status.version()));
    }

    /** Returns the member that a write of this size would take past its quota, as of the last poll. */
    Optional<Growth.Overflow> overflow(Growth growth) {
        if (growth.onlyDeletes() && isOutOfSpace()) {
            // The alarm is already active, and deleting is the way out.
            return Optional.empty();
        }
        return growth.overflow(members.getValue().members().stream()
                .filter(_ -> cluster.session().maintenance().isPresent())
                .flatMap(member -> member.status().stream()
                        .map(status -> status.orQuota(cluster.session()
                                .facts(member)
                                .map(MemberFacts::quotaBytes)
                                .orElse(OptionalLong.empty()))))
                .map(status -> new QuotaGuard.Database(status.bytes(), status.bytesInUse(), status.quotaBytes()))
                .toList());
    }

    /**
     * Ignores the known alarms until the next poll. A hidden page does not poll, so its alarms may be stale when it is
     * shown again.
     */
    public void forgetAlarms() {
        areAlarmsStale = true;
        update();
    }

    void update() {
        List<Obstacle> now = Stream.of(Obstacle.values()).filter(this::applies).toList();
        if (!now.equals(obstacles.get())) {
            obstacles.set(now);
        }
    }

    private boolean applies(Obstacle obstacle) {
        ConnectionStatus status = cluster.statusProperty().get();
        return switch (obstacle) {
            case PAST -> cluster.source().isPast();
            case MEMBER_DATA -> cluster.source() instanceof KeySource.Member;
            case READ_ONLY -> !cluster.session().writeRule().allowsWrites();
            case GUARD -> cluster.guardStateProperty().get() == KubernetesGuard.State.GUARDING;
            case SPLIT -> cluster.session().evidence().survey().isSplit();
            // A lost watch alone is not an outage: a proxy may break streams and still forward requests.
            case OUTAGE ->
                status.isDifferentCluster() || (isGraceOver.get() && (status.lacksQuorum() || membersLackQuorum()));
            case TOTAL_OUTAGE -> applies(Obstacle.OUTAGE) && members.getValue().upCount() == 0;
            case LOGIN -> status.failure().filter(EtcdException::needsLogin).isPresent();
            case CORRUPT -> hasAlarm(Alarm.Kind.CORRUPT);
            case NOSPACE -> hasAlarm(Alarm.Kind.NOSPACE);
        };
    }

    /**
     * Whether the last poll found no quorum. If the member list could not be read, only a transient failure counts as a
     * lost quorum. A permanent failure may just mean that a proxy does not forward member list requests.
     */
    private boolean membersLackQuorum() {
        ObservedCluster seen = members.getValue();
        return seen.members().isEmpty()
                ? seen.failure().filter(EtcdException::isTransient).isPresent()
                : !seen.hasQuorum();
    }

    /**
     * Whether a connected member reports the alarm. Partitioned members are ignored, because they may not know that the
     * alarm has been disarmed. Always false for v2, because alarms do not affect v2 keys.
     */
    private boolean hasAlarm(Alarm.Kind kind) {
        return !areAlarmsStale
                && cluster.session().maintenance().isPresent()
                && members.getValue().members().stream()
                        .filter(member -> member.observedState().isConnected())
                        .flatMap(member -> member.status().stream())
                        .flatMap(status -> status.alarms().stream())
                        .anyMatch(alarm -> alarm.kind() == kind);
    }
}
