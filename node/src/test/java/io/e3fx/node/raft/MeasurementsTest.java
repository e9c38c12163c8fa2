package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests disk and peer traffic metrics on real members. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
class MeasurementsTest {
    private static final long SNAPSHOT_ENTRIES = 20;

    @TempDir
    Path folder;

    @Test
    void leaderMeasuresRoundTripPerFollower() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 3, 1_000_000)) {
            cluster.startAll();
            MemberId leader = cluster.leader();
            CountedMeasurements measured = cluster.measured.get(leader);
            List<MemberId> followers =
                    cluster.ids().stream().filter(id -> !id.equals(leader)).toList();
            cluster.set(leader, "/a", "1");
            for (MemberId follower : followers) {
                RaftCluster.await(
                        "responses of " + follower,
                        () -> measured.responded(follower) > 0 && measured.heartbeats(follower) > 0);
            }
            assertThat(measured.responded(leader)).isZero();
            assertThat(measured.longest.get()).isLessThan(Duration.ofMinutes(1));
        }
    }

    @Test
    void countsFailuresOnlyForStoppedFollower() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 3, 1_000_000)) {
            cluster.startAll();
            MemberId leader = cluster.leader();
            MemberId down = cluster.follower();
            CountedMeasurements measured = cluster.measured.get(leader);
            cluster.set(leader, "/a", "1");
            RaftCluster.await(
                    "both are up",
                    () -> cluster.ids().stream().allMatch(id -> id.equals(leader) || measured.responded(id) > 0));
            MemberId other = cluster.ids().stream()
                    .filter(id -> !id.equals(leader) && !id.equals(down))
                    .findAny()
                    .orElseThrow();
            // Take a baseline, because requests may already have failed while the members were starting one after
            // another.
            long failedBefore = measured.failed(down);
            long othersFailedBefore = measured.failed(other);
            cluster.stop(down);
            RaftCluster.await("failures of " + down, () -> measured.failed(down) > failedBefore + 2);
            assertThat(measured.failed(other)).isEqualTo(othersFailedBefore);
        }
    }

    @Test
    void measuresLogSyncsAndSnapshotsOnEachMember() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 3, SNAPSHOT_ENTRIES)) {
            cluster.startAll();
            MemberId leader = cluster.leader();
            for (int i = 0; i < 3 * SNAPSHOT_ENTRIES; i++) {
                cluster.set(leader, "/a", "" + i);
            }
            for (MemberId id : cluster.ids()) {
                CountedMeasurements measured = cluster.measured.get(id);
                RaftCluster.await("a snapshot of " + id, () -> measured.snapshots.get() > 0);
                assertThat(measured.synced.get()).isPositive();
            }
        }
    }
}
