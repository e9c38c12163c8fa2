package io.e3fx.app.awkward;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.awkward.FlatKeys.Entry;
import io.e3fx.app.session.Session;
import io.e3fx.app.session.connection.AddressMap;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.EtcdException;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.tree.TreePath;
import io.e3fx.node.v3.V3Store;
import io.e3fx.testkit.AwkwardCluster;
import io.e3fx.testkit.AwkwardCluster.Fixture;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.TestMember;
import io.e3fx.testkit.VirtualScheduler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One combination of a feature and a cluster in {@link AwkwardClustersTest}. Provides a started session on a fresh
 * cluster, and the checks that apply to every feature.
 */
final class Cell implements AutoCloseable {

    private static final Set<String> MAINTENANCE = Set.of("Compact", "Defragment", "MoveLeader", "Snapshot");

    private static final Duration ROUND_TRIP = Duration.ofMillis(150);

    interface Step {
        void run() throws Exception;
    }

    /**
     * The expected keys and leases. Initially the state before the feature runs; each feature's test then applies its
     * expected change.
     *
     * @param overwritten keys that may get a new revision with the same value and lease
     */
    record Expected(Map<String, Entry> keys, Set<Long> leases, Set<String> overwritten) {}

    private final TestKit kit = new TestKit();
    private final AtomicReference<ObservedCluster> view = new AtomicReference<>(ObservedCluster.NOTHING);
    private final List<SentRequest> maintenance = new CopyOnWriteArrayList<>();
    private final Fixture fixture;
    private final Optional<V3Store> twinAtStart;
    private final Session session;
    private final Path folder;
    private final boolean isFar;
    private Duration longestWait = Duration.ZERO;

    Cell(AwkwardCluster kind, Path folder) {
        this(kind, folder, false);
    }

    /** Returns a cell whose cluster is healthy, holds a {@link Crowd} and is behind a slow link. */
    static Cell far(Path folder) {
        return new Cell(AwkwardCluster.TIDY, folder, true);
    }

    private Cell(AwkwardCluster kind, Path folder, boolean isFar) {
        this.folder = folder;
        this.isFar = isFar;
        fixture = kind.start(kit);
        if (isFar) {
            Crowd.addTo(cluster());
        }
        twinAtStart = twinStore();
        ConnectionSettings access = new ConnectionSettings(
                fixture.endpoints(), fixture.restrictedUser(), Optional.empty(), AddressMap.NONE);
        session = new Session(
                access.with(ApiVersion.V3).withEnvironment(kit.environment()),
                _ -> {},
                poll -> view.set(poll.cluster()),
                _ -> {},
                _ -> {},
                new PasswordGuard.Sightings());
        // Refuse the metrics requests that the session sends at startup. No feature under test uses the metrics, and
        // rendering them for every test case is slow.
        cluster()
                .members()
                .forEach(_ -> cluster()
                        .traffic()
                        .refuseNext(request -> request.target().equals("/metrics")));
        session.start();
        clock().settle();
        cluster().traffic().clearFaults();
        cluster().traffic().setRoundTrip(isFar ? ROUND_TRIP : Duration.ZERO);
        Stream.concat(Stream.of(cluster()), fixture.twin().stream())
                .forEach(each ->
                        each.traffic().beforeEach(request -> MAINTENANCE.contains(request.method()), maintenance::add));
    }

    boolean isFar() {
        return isFar;
    }

    Fixture fixture() {
        return fixture;
    }

    TestCluster cluster() {
        return fixture.cluster();
    }

    Session session() {
        return session;
    }

    ObservedCluster view() {
        return view.get();
    }

    VirtualScheduler clock() {
        return kit.clock();
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    V3Store store() {
        return cluster().state().v3();
    }

    /** The committed keys at or below a path. */
    Map<String, Entry> keys(String path) {
        return FlatKeys.filter(FlatKeys.of(cluster().entries()), FlatKeys.atOrBelow(path));
    }

    Map<String, Entry> readable(String path) {
        return FlatKeys.filter(keys(path), this::isPermitted);
    }

    /**
     * The readable keys for a feature that handles one key at a time. On a far cluster there is only one, so that the
     * round trips are those of one action of the user.
     */
    Map<String, Entry> singleKeys() {
        return readable(isFar ? "/app/dir/leased" : "/app");
    }

    boolean isPermitted(String name) {
        return fixture.isPermitted(FlatKeys.key(name).bytes());
    }

    boolean hasUnreadable(String path) {
        return !readable(path).equals(keys(path));
    }

    /** Returns the path that selects only this key in the tree, without the keys below it. */
    TreePath single(String name) {
        return keys(name).size() > 1 ? FlatKeys.key(name).asOwnKey() : FlatKeys.key(name);
    }

    /** The recipient of each call to the given Maintenance method. */
    List<TestMember> recipients(String method) {
        return maintenance.stream()
                .filter(SentRequest.named(method))
                .map(SentRequest::member)
                .toList();
    }

    /**
     * Runs a read-only feature and asserts that no key or lease changes. The feature must succeed if the cluster keeps
     * its quorum.
     */
    void read(Step feature) {
        check(fixture.keepsQuorum(), feature, _ -> {});
    }

    /**
     * Asserts that the feature makes exactly the given change. If success is not required, the feature may instead
     * report a failure and change nothing.
     */
    void check(boolean mustSucceed, Step feature, Consumer<Expected> change) {
        fixture.injectLateFaults();
        V3Store before = store();
        Optional<TestMember> leader = cluster().leader();
        Map<String, Entry> keysBefore = keys("/");
        Expected expected =
                new Expected(keys("/"), new HashSet<>(before.leases().byId().keySet()), new HashSet<>());
        change.accept(expected);
        try {
            long startNanos = clock().nanoTime();
            run(feature);
            waitedSince(startNanos);
            checkKeysAndLeases(before, expected);
            assertThat(cluster().entries().stream()
                            .filter(entry -> entry.modRevision() > before.revision())
                            .map(FlatKeys::name))
                    .as("keys that were written although they do not change")
                    .noneMatch(name -> !expected.overwritten().contains(name)
                            && expected.keys().get(name).equals(keysBefore.get(name)));
        } catch (ReportedFailure failure) {
            if (mustSucceed) {
                throw new AssertionError("failed although the cluster permits it", failure);
            }
            assertThat(store()).as("the store after %s", failure).isEqualTo(before);
            assertThat(cluster().leader()).isEqualTo(leader);
        }
        assertThat(twinStore()).as("the twin").isEqualTo(twinAtStart);
        if (fixture.keepsQuorum()) {
            assertThat(maintenance)
                    .extracting(SentRequest::member)
                    .as("members that received maintenance requests")
                    .isSubsetOf(fixture.usableVoters());
        }
    }

    /** Advances the clock until the condition holds. */
    void await(BooleanSupplier condition) {
        for (int step = 0; !condition.getAsBoolean(); step++) {
            assertThat(step).as("round trips until the condition holds").isLessThan(Crowd.SIZE);
            clock().advance(ROUND_TRIP);
        }
    }

    /** Records that the user has waited for the feature. {@link #check} and {@link #read} do so automatically. */
    void waitedSince(long startNanos) {
        longestWait = Collections.max(List.of(longestWait, clock().since(startNanos)));
    }

    /** The longest time that the user has waited, in round trips and rounded up. Pauses count too. */
    long roundTrips() {
        return Math.ceilDiv(longestWait.toNanos(), ROUND_TRIP.toNanos());
    }

    void run(Step step) {
        var _ = clock().call(() -> {
            try {
                step.run();
            } catch (EtcdException failure) {
                throw new ReportedFailure(failure);
            }
            return true;
        });
        clock().settle();
    }

    private void checkKeysAndLeases(V3Store before, Expected expected) {
        Map<String, Entry> actual = keys("/");
        Set<Long> granted = actual.values().stream()
                .map(Entry::lease)
                .filter(lease -> lease != 0 && !before.leases().byId().containsKey(lease))
                .collect(Collectors.toSet());
        actual.replaceAll(
                (_, entry) -> granted.contains(entry.lease()) ? new Entry(entry.value(), FlatKeys.NEW_LEASE) : entry);
        assertThat(actual).as("the committed keys").containsExactlyInAnyOrderEntriesOf(expected.keys());
        assertThat(store().leases().byId().keySet().stream().filter(lease -> !granted.contains(lease)))
                .as("the leases, except new ones that have keys")
                .containsExactlyInAnyOrderElementsOf(expected.leases());
    }

    private Optional<V3Store> twinStore() {
        return fixture.twin().map(twin -> twin.state().v3());
    }

    @Override
    public void close() {
        session.close();
        kit.close();
    }
}
