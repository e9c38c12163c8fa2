package io.e3fx.app.awkward;

import static io.e3fx.app.awkward.ReportedFailure.require;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.SnapshotSession;
import io.e3fx.app.session.maintenance.ClusterMaintenance;
import io.e3fx.app.session.maintenance.ClusterMaintenance.Outcome;
import io.e3fx.client.EtcdException;
import io.e3fx.client.members.MaintenanceMembers;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.files.SaveTarget;
import io.e3fx.launcher.recovery.Backup;
import io.e3fx.node.v3.Alarm;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestMember;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The maintenance features that {@link AwkwardClustersTest} exercises. {@link Cell} checks that they change no key. It
 * also checks that they never use a learner, a stale member, or another cluster with the same IDs.
 */
final class MaintenanceFeatures {

    static final ClusterMaintenance.Monitor UNWATCHED = new ClusterMaintenance.Monitor() {
        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void onProgress(String member, double share) {}
    };

    private final Cell cell;
    private final TestCluster cluster;
    private final ClusterMaintenance maintenance;
    private final List<TestMember> usable;

    MaintenanceFeatures(Cell cell) {
        this.cell = cell;
        cluster = cell.cluster();
        maintenance = cell.session().maintenance().orElseThrow();
        usable = cell.fixture().usableVoters();
    }

    /**
     * Checks that a saved snapshot contains the cluster's keys. Without a quorum, the app must save the data of the
     * most up-to-date member, and must not report the snapshot as current.
     */
    void snapshot() {
        Path file = cell.file("snapshot.db");
        check(true, () -> {
            Outcome result;
            try {
                result = maintenance.snapshot(cell.view(), SaveTarget.keeping(file), UNWATCHED);
            } catch (EtcdException failure) {
                assertThat(file).doesNotExist();
                throw failure;
            }
            assertThat(Files.exists(file)).isEqualTo(result instanceof Outcome.Saved);
            Outcome.Saved saved = require(Outcome.Saved.class, result);
            assertThat(saved.revision()).isEqualTo(cluster.revision());
            assertThat(saved.isCurrent()).isEqualTo(cell.fixture().keepsQuorum());
            assertThat(cell.recipients("Snapshot")).containsExactly(cluster.member(saved.member()));
            try (SnapshotSession backup =
                    SnapshotSession.open(file, Backup.NEWEST, TreePath.SLASH, cell.clock(), _ -> {})) {
                Map<String, FlatKeys.Entry> keys = new HashMap<>();
                for (KeyNode listed : ReadFeatures.expand(backup.keys(), TreePath.ROOT)) {
                    KeyNode node = backup.keys().findInTree(listed.path()).orElseThrow();
                    assertThat(keys.put(FlatKeys.name(node.path()), FlatKeys.entry(node)))
                            .isNull();
                }
                assertThat(keys).isEqualTo(cell.keys("/"));
            }
        });
    }

    void compact() {
        check(!usable.isEmpty(), () -> {
            require(
                    Outcome.Done.class,
                    maintenance.compact(cell.view().etcdIndex().orElseThrow()));
            assertCompacted();
        });
    }

    void defragment() {
        check(!usable.isEmpty(), () -> {
            require(Outcome.Done.class, maintenance.defragment(cell.view(), new ArrayList<>(), UNWATCHED));
            assertDefragmented();
        });
    }

    void reclaimSpace() {
        raiseAlarm();
        boolean hasAllVoters =
                usable.size() == cluster.state().membership().voters().size();
        check(hasAllVoters, () -> {
            long revision = cell.view().etcdIndex().orElseThrow();
            require(Outcome.Disarmed.class, maintenance.reclaim(cell.view(), revision, new ArrayList<>(), UNWATCHED));
            assertThat(hasAllVoters).as("no voter is missing").isTrue();
            assertCompacted();
            assertDefragmented();
            assertThat(cell.store().spaceQuota().alarms()).isEmpty();
        });
    }

    /** Tries to transfer leadership to every member. */
    void moveLeader() {
        for (TestMember next : cluster.members()) {
            boolean isCandidate = usable.contains(next) && !cluster.leader().equals(Optional.of(next));
            check(isCandidate, () -> {
                ObservedMember member = cell.view().members().stream()
                        .filter(each -> each.name().equals(next.name()))
                        .findFirst()
                        .orElseThrow();
                assertThat(new MaintenanceMembers(cell.view())
                                .leaderCandidates()
                                .contains(member))
                        .as("%s is offered", next)
                        .isEqualTo(isCandidate);
                require(Outcome.Done.class, maintenance.moveLeader(cell.view(), member));
                assertThat(cluster.leader()).contains(next);
            });
            cell.clock().advance(Duration.ofSeconds(1));
        }
    }

    void disarmAlarm() {
        raiseAlarm();
        cell.clock().advance(Duration.ofSeconds(1));
        check(!usable.isEmpty(), () -> {
            MaintenanceMembers members = new MaintenanceMembers(cell.view());
            if (members.isDenied()) {
                throw new ReportedFailure(members);
            }
            assertThat(members.alarms()).hasSize(1);
            require(Outcome.Done.class, maintenance.disarm(members.alarms()));
            assertThat(cell.store().spaceQuota().alarms()).isEmpty();
        });
    }

    private void raiseAlarm() {
        cluster.raiseAlarm(cluster.leader().orElseThrow(), Alarm.Kind.NOSPACE);
    }

    private void assertCompacted() {
        assertThat(cell.store().keyspace().compactedRevision()).isEqualTo(cluster.revision());
    }

    private void assertDefragmented() {
        assertThat(cell.recipients("Defragment")).isNotEmpty().containsExactlyInAnyOrderElementsOf(usable);
    }

    private void check(boolean isPossibleForRoot, Cell.Step feature) {
        cell.check(isPossibleForRoot && cell.fixture().restrictedUser().isEmpty(), feature, _ -> {});
    }
}
