package io.e3fx.app.session.maintenance;

import static io.e3fx.app.session.maintenance.FakeMaintenance.learner;
import static io.e3fx.app.session.maintenance.FakeMaintenance.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.session.maintenance.ClusterMaintenance.Defragmented;
import io.e3fx.app.session.maintenance.ClusterMaintenance.Monitor;
import io.e3fx.app.session.maintenance.ClusterMaintenance.Outcome;
import io.e3fx.client.RejectedException;
import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.files.SaveTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterMaintenanceTest {

    private final FakeMaintenance members = new FakeMaintenance();
    private final ClusterMaintenance maintenance = new ClusterMaintenance(members, members);
    private final ObservedCluster cluster = new ObservedCluster(
            List.of(
                    member(1, ObservedState.LEADER),
                    member(2, ObservedState.DOWN),
                    member(3, ObservedState.FOLLOWER),
                    member(4, ObservedState.FOLLOWER)),
            Optional.empty());
    private final ObservedCluster connected = new ObservedCluster(
            List.of(member(1, ObservedState.LEADER), member(3, ObservedState.FOLLOWER)), Optional.empty());
    private final List<Defragmented> done = new ArrayList<>();

    @Test
    void reclaimCompactsAndDefragmentsEachMemberThenDisarmsOnlyNospaceAlarm() throws Exception {
        members.quotaBytes = OptionalLong.of(500_001);
        members.alarms = List.of(new Alarm("1", Alarm.Kind.NOSPACE), new Alarm("3", Alarm.Kind.CORRUPT));

        assertThat(maintenance.reclaim(connected, 7, done, cancelledAfter(9))).isEqualTo(new Outcome.Disarmed(true));

        assertThat(members.done)
                .containsExactly("compact 7 at 3", "defragment 3", "compact 7 at 1", "defragment 1", "disarm NOSPACE");
    }

    @Test
    void reclaimLeavesAlarmActiveIfStillOverQuotaOrCancelled() throws Exception {
        members.quotaBytes = OptionalLong.of(500_000);
        members.alarms = List.of(new Alarm("1", Alarm.Kind.NOSPACE));

        assertThat(maintenance.reclaim(connected, 7, done, cancelledAfter(9)))
                .isEqualTo(new Outcome.OverQuota("etcd1", 500_000, 500_000));
        members.quotaBytes = OptionalLong.empty();
        assertThat(maintenance.reclaim(connected, 7, done, cancelledAfter(1))).isEqualTo(new Outcome.Cancelled());
        assertThat(members.alarms).hasSize(1);

        assertThat(maintenance.reclaim(connected, 7, done, cancelledAfter(9))).isEqualTo(new Outcome.Disarmed(false));
    }

    @Test
    void reclaimDiscardsNoHistoryIfItCannotFinish() throws Exception {
        assertThat(maintenance.reclaim(cluster, 7, done, cancelledAfter(9)))
                .isEqualTo(new Outcome.Unreachable(List.of(member(2, ObservedState.DOWN))));
        members.rejects = true;
        assertThatThrownBy(() -> maintenance.reclaim(connected, 7, done, cancelledAfter(9)))
                .isInstanceOf(RejectedException.class);

        assertThat(members.done).isEmpty();
    }

    @Test
    void defragmentsLeaderLastAndSkipsDownMembers() throws Exception {
        assertThat(maintenance.defragment(cluster, done, cancelledAfter(9))).isEqualTo(new Outcome.Done());
        assertThat(members.done).containsExactly("defragment 3", "defragment 4", "defragment 1");
        assertThat(done).contains(new Defragmented("etcd3", 20_000_000, 500_000));
    }

    @Test
    void cancelsDefragmentationBetweenMembers() throws Exception {
        assertThat(maintenance.defragment(cluster, done, cancelledAfter(1))).isEqualTo(new Outcome.Cancelled());
        assertThat(members.done).containsExactly("defragment 3");
    }

    @Test
    void reportsPermissionDenied() {
        members.rejects = true;

        assertThatThrownBy(() -> maintenance.compact(3)).isInstanceOf(RejectedException.class);
    }

    @Test
    void everyOperationSkipsLearnersAndMembersWithoutALeader(@TempDir Path folder) throws Exception {
        ObservedCluster awkward = view(
                member(1, ObservedState.ISOLATED),
                learner(2, ObservedState.FOLLOWER),
                member(3, ObservedState.UNREACHABLE),
                member(4, ObservedState.LEADER),
                member(5, ObservedState.FOLLOWER));

        assertThat(maintenance.defragment(awkward, done, cancelledAfter(9))).isEqualTo(new Outcome.Done());
        assertThat(maintenance.snapshot(awkward, SaveTarget.keeping(folder.resolve("a.db")), cancelledAfter(9)))
                .isInstanceOf(Outcome.Saved.class);
        for (ObservedMember next : awkward.members()) {
            maintenance.moveLeader(awkward, next);
        }

        assertThat(members.done).containsExactly("defragment 5", "defragment 4", "snapshot 5", "lead 4 > 5");
    }

    @Test
    void reclaimNamesALearnerThatWouldRaiseTheAlarmAgain() throws Exception {
        ObservedCluster view = view(learner(1, ObservedState.FOLLOWER), member(2, ObservedState.LEADER));
        members.alarms = List.of(new Alarm("1", Alarm.Kind.NOSPACE));
        for (OptionalLong quota :
                List.of(OptionalLong.of(19_000_000), OptionalLong.of(20_100_000), OptionalLong.empty())) {
            members.quotaBytes = quota;
            assertThat(maintenance.reclaim(view, 7, done, cancelledAfter(9)))
                    .isEqualTo(new Outcome.FullLearner("etcd1", 20_000_000));
        }
        members.quotaBytes = OptionalLong.of(500_000);
        assertThat(maintenance.reclaim(view, 7, done, cancelledAfter(9))).isInstanceOf(Outcome.OverQuota.class);

        members.quotaBytes = OptionalLong.of(22_000_000);
        assertThat(maintenance.reclaim(view, 7, done, cancelledAfter(9))).isEqualTo(new Outcome.Disarmed(true));
    }

    @Test
    void reclaimDoesNotWaitForALearner() throws Exception {
        assertThat(maintenance.reclaim(
                        view(member(1, ObservedState.LEADER), learner(2, ObservedState.DOWN)),
                        7,
                        done,
                        cancelledAfter(9)))
                .isEqualTo(new Outcome.Done());
        assertThat(members.done).containsExactly("compact 7 at 1", "defragment 1");
    }

    @Test
    void takesSnapshotFromUpToDateVoter(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("a.db");
        members.partitioned = Set.of(3);
        members.revisions.put(4, 21L);

        assertThat(maintenance.snapshot(cluster, SaveTarget.keeping(file), cancelledAfter(9)))
                .isEqualTo(new Outcome.Saved(file, "etcd1", 22, OptionalLong.of(0), true));
        assertThat(members.done).containsExactly("snapshot 4", "snapshot 1");
    }

    @Test
    void snapshotWithoutQuorumComesFromMostCurrentVoterAndIsMarkedPossiblyStale(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("a.db");
        members.revision = OptionalLong.empty();
        members.revisions.put(2, 19L);
        ObservedCluster leaderless =
                view(member(1, ObservedState.LEADERLESS, 17, false), member(2, ObservedState.LEADERLESS, 19, false));

        assertThat(maintenance.snapshot(leaderless, SaveTarget.keeping(file), cancelledAfter(9)))
                .isEqualTo(new Outcome.Saved(file, "etcd2", 19, OptionalLong.of(0), false));
    }

    @Test
    void onlyAVerifiedSnapshotReplacesTheFile(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("a.db"), "before");
        SaveTarget target = SaveTarget.replacing(file);
        assertThat(maintenance.snapshot(connected, target, cancelledAfter(1))).isEqualTo(new Outcome.Cancelled());
        members.revision = OptionalLong.of(23);
        assertThat(maintenance.snapshot(connected, target, cancelledAfter(9)))
                .isEqualTo(new Outcome.Outdated("etcd1", 22, 23));
        members.revision = OptionalLong.of(22);
        members.transfer = bytes -> Arrays.copyOf(bytes, bytes.length - 32);
        assertThat(maintenance.snapshot(connected, target, cancelledAfter(9))).isInstanceOf(Outcome.Corrupt.class);
        members.transfer = bytes -> {
            bytes[bytes.length - 1]++;
            return bytes;
        };
        assertThat(maintenance.snapshot(connected, target, cancelledAfter(9))).isInstanceOf(Outcome.Corrupt.class);
        members.rejects = true;
        assertThatThrownBy(() -> maintenance.snapshot(connected, target, cancelledAfter(9)))
                .isInstanceOf(RejectedException.class);
        assertThat(file).hasContent("before");

        members.rejects = false;
        members.transfer = bytes -> bytes;
        assertThat(maintenance.snapshot(connected, target, cancelledAfter(9)))
                .isEqualTo(new Outcome.Saved(file, "etcd3", 22, OptionalLong.of(0), true));
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).containsExactly(file);
        }
        assertThat(maintenance.snapshot(connected, SaveTarget.keeping(folder.resolve("no/a.db")), cancelledAfter(9)))
                .isInstanceOf(Outcome.NotWritten.class);
    }

    private static ObservedCluster view(ObservedMember... members) {
        return new ObservedCluster(List.of(members), Optional.empty());
    }

    /** Returns a monitor that cancels after the given number of steps. */
    private static Monitor cancelledAfter(int steps) {
        return new Monitor() {
            private int count;

            @Override
            public boolean isCancelled() {
                return count >= steps;
            }

            @Override
            public void onProgress(String member, double share) {
                count++;
            }
        };
    }
}
