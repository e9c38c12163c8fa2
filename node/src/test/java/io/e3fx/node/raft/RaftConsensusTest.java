package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Consensus.Committed;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.v2.KeyOutcome;
import io.e3fx.node.v2.KeyPaths;
import io.e3fx.node.v2.Lookup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
class RaftConsensusTest {
    private static final long NO_SNAPSHOTS = 1_000_000;

    @TempDir
    Path folder;

    @Test
    void singleMemberRetainsCommitsAcrossRestart() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId id = cluster.ids().getFirst();
            cluster.set(id, "/a", "1");
            Applied before = cluster.member(id).applied();
            cluster.stop(id);
            cluster.start(id);
            cluster.set(id, "/b", "2");
            assertThat(hasKey(cluster, id, "/a")).isTrue();
            assertThat(cluster.member(id).applied().state().v2().store().etcdIndex())
                    .isEqualTo(before.state().v2().store().etcdIndex() + 1);
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void endsCacheEvictionBeforeLockingLogToCloseIt() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            cluster.awaitFormatUpgrade();
            MemberId id = cluster.leader();
            String name = cluster.division(id).getMemberId() + "-cacheEviction";
            Thread eviction = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().startsWith(name))
                    .findAny()
                    .orElseThrow();
            FutureTask<Boolean> stop = new FutureTask<>(() -> {
                cluster.stop(id);
                return true;
            });
            try (var _ = ((RaftLogBase) cluster.division(id).getRaftLog()).readLock()) {
                Thread.ofPlatform().start(stop);
                RaftCluster.await("the eviction thread ends", () -> !eviction.isAlive());
            }
            assertThat(stop.get(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void reportsPeerPortConflictWithoutExiting() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            // Use the highest ID. The member with the lowest ID campaigns first, and could still be writing its vote
            // when JUnit deletes the temporary directory.
            MemberId id = Collections.max(cluster.ids());
            int port = Integer.parseInt(cluster.address(id).replaceFirst(".*:", ""));
            try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                assertThatThrownBy(() -> cluster.start(id))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining(":" + port)
                        .hasMessageContaining("Address already in use");
            }
        }
    }

    @Test
    void everyMemberReadsItsOwnWrites() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            cluster.startAll();
            for (MemberId id : cluster.ids()) {
                Committed<KeyOutcome> committed = cluster.set(id, "/from/" + id, "x");
                assertThat(committed.applied().state().v2().store().get(KeyPaths.of("/from/" + id)))
                        .isInstanceOf(Lookup.Found.class);
                assertThat(hasKey(cluster, id, "/from/" + id)).isTrue();
            }
            cluster.awaitSameState();
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void notifiesFollowerOfCommitBeforeNextHeartbeat() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 3, NO_SNAPSHOTS)) {
            cluster.heartbeat = Duration.ofSeconds(5);
            cluster.startAll();
            MemberId follower = cluster.follower();
            Instant begin = Instant.now();
            for (int i = 0; i < 20; i++) {
                cluster.set(follower, "/k" + i, "x");
            }
            // If each write waited for a heartbeat, the writes would take 20 heartbeat intervals.
            assertThat(Duration.between(begin, Instant.now())).isLessThan(cluster.heartbeat.multipliedBy(5));
        }
    }

    @Test
    void appliesConcurrentProposalsExactlyOnce() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            cluster.startAll();
            cluster.leader();
            long before = cluster.set(cluster.ids().getFirst(), "/first", "x")
                    .applied()
                    .state()
                    .v2()
                    .store()
                    .etcdIndex();
            List<CompletableFuture<Void>> all = new ArrayList<>();
            for (MemberId id : cluster.ids()) {
                all.add(CompletableFuture.runAsync(() -> writeMany(cluster, id, 200)));
            }
            CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).join();
            cluster.awaitSameState();
            assertThat(cluster.member(cluster.ids().getFirst())
                            .applied()
                            .state()
                            .v2()
                            .store()
                            .etcdIndex())
                    .isEqualTo(before + 3 * 200);
        }
    }

    @Test
    void failsOverAndOldLeaderRejoinsAsFollower() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId leader = cluster.leader();
            cluster.set(leader, "/before", "1");
            cluster.stop(leader);
            MemberId second = cluster.leader();
            assertThat(second).isNotEqualTo(leader);
            cluster.set(cluster.follower(), "/without", "2");
            cluster.start(leader);
            cluster.set(leader, "/after", "3");
            assertThat(hasKey(cluster, leader, "/before")).isTrue();
            assertThat(hasKey(cluster, leader, "/without")).isTrue();
            cluster.awaitSameState();
        }
    }

    @Test
    void writeTimesOutWithoutQuorum() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            MemberId onlyRunning = cluster.ids().getFirst();
            CompletableFuture<Applied> read = cluster.start(onlyRunning).readBarrier();
            assertThatThrownBy(() -> cluster.set(onlyRunning, "/a", "1"))
                    .hasCauseInstanceOf(NotCommittedException.class);
            assertThatThrownBy(() -> read.get(30, TimeUnit.SECONDS)).hasCauseInstanceOf(NotCommittedException.class);
        }
    }

    @Test
    void followerReadBarrierSeesAcknowledgedWrites() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId follower = cluster.follower();
            MemberId leader = cluster.leader();
            for (int i = 0; i < 100; i++) {
                long written = cluster.set(leader, "/n", "v" + i)
                        .applied()
                        .state()
                        .v2()
                        .store()
                        .etcdIndex();
                Applied read = cluster.member(follower).readBarrier().get(10, TimeUnit.SECONDS);
                assertThat(read.state().v2().store().etcdIndex()).isGreaterThanOrEqualTo(written);
            }
        }
    }

    @Test
    void readBarrierAppendsNoLogEntry() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            cluster.startAll();
            cluster.set(cluster.leader(), "/a", "1");
            assertReadsWithoutEntry(cluster);

            // Repeat the check after a leader change. This case differs because the log then ends with an internal
            // Ratis entry instead of a command.
            MemberId next = cluster.follower();
            RaftCluster.await(next + " leads", () -> {
                var _ = cluster.member(next)
                        .administration()
                        .makeLeader(next)
                        .handle((_, _) -> true)
                        .join();
                return cluster.leader().equals(next);
            });
            assertReadsWithoutEntry(cluster);
        }
    }

    private static void assertReadsWithoutEntry(RaftCluster cluster) {
        for (MemberId member : cluster.ids()) {
            // Retry, because on a busy machine a read occasionally falls back to appending a log entry.
            RaftCluster.await("a read that needs only the leader's index", () -> readsWithoutEntry(cluster, member));
        }
    }

    private static boolean readsWithoutEntry(RaftCluster cluster, MemberId member) {
        cluster.awaitSameState();
        long before = cluster.member(cluster.leader()).applied().raftIndex();
        Applied read = cluster.member(member).readBarrier().join();
        return read.raftIndex() == before
                && cluster.member(cluster.leader()).applied().raftIndex() == before;
    }

    /**
     * In a single-member cluster, the restarted member becomes the leader before it has replayed its log. A read must
     * still wait for the replay to finish.
     */
    @Test
    void singleMemberReadsAcknowledgedWritesAfterRestart() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            MemberId alone = cluster.ids().getFirst();
            cluster.start(alone);
            cluster.leader();
            long written = 0;
            for (int i = 0; i < 5; i++) {
                for (int j = 0; j < 200; j++) {
                    written = cluster.set(alone, "/n", "v" + j)
                            .applied()
                            .state()
                            .v2()
                            .store()
                            .etcdIndex();
                }
                cluster.stop(alone);
                Applied read = cluster.start(alone).readBarrier().get(10, TimeUnit.SECONDS);
                assertThat(read.state().v2().store().etcdIndex()).isEqualTo(written);
            }
        }
    }

    @Test
    void laggingMemberReceivesSnapshotThenLog() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 3, 50)) {
            cluster.startAll();
            MemberId away = cluster.follower();
            cluster.stop(away);
            MemberId leader = cluster.leader();
            for (int i = 0; i < 600; i++) {
                cluster.set(leader, "/k" + i % 100, "v".repeat(1000) + i);
            }
            cluster.start(away);
            cluster.set(away, "/back", "x");
            cluster.awaitSameState();
            // The state is replaced three times: at bootstrap, at the restart, and by the leader's snapshot.
            assertThat(cluster.replacements.get(away)).isEqualTo(3);
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void restoresStateFromSnapshotAndLog() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, 20)) {
            cluster.startAll();
            cluster.awaitFormatUpgrade();
            MemberId id = cluster.ids().getFirst();
            for (int i = 0; i < 105; i++) {
                cluster.set(id, "/k" + i % 10, "v" + i);
            }
            RaftCluster.await(
                    "a snapshot",
                    () -> folder.resolve(id.text()).resolve("snap").toFile().list().length > 0);
            Applied before = cluster.member(id).applied();
            cluster.stop(id);
            cluster.start(id);
            RaftCluster.await(
                    "the state is restored",
                    () -> cluster.member(id).applied().state().equals(before.state()));
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void recoversFromCrashBetweenSnapshotInstallAndLogPurge() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 3, 50)) {
            cluster.startAll();
            MemberId away = cluster.follower();
            cluster.stop(away);
            MemberId leader = cluster.leader();
            for (int i = 0; i < 300; i++) {
                cluster.set(leader, "/k" + i % 100, "v" + i);
            }
            Path newest = newestSnapshot(leader);
            Files.copy(newest, folder.resolve(away.text()).resolve("snap").resolve(newest.getFileName()));

            cluster.start(away);

            cluster.set(away, "/back", "x");
            cluster.awaitSameState();
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void limitsSizeOfRatisLogAndWriteQueues() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            MemberId id = cluster.ids().getFirst();
            RaftProperties properties =
                    cluster.start(id).division().getRaftServer().getProperties();
            // Each queue is limited to the maximum entry size (256 KiB here) plus 1 MiB.
            long expected = (1L << 18) + (1L << 20);
            assertThat(RaftServerConfigKeys.Log.queueByteLimit(properties).getSize())
                    .isEqualTo(expected);
            assertThat(RaftServerConfigKeys.Write.byteLimit(properties).getSize())
                    .isEqualTo(expected);
        }
    }

    private Path newestSnapshot(MemberId id) throws IOException {
        Path snapshots = folder.resolve(id.text()).resolve("snap");
        RaftCluster.await("a snapshot", () -> snapshots.toFile().list().length > 0);
        try (Stream<Path> files = Files.list(snapshots)) {
            return files.max(Comparator.naturalOrder()).orElseThrow();
        }
    }

    private static void writeMany(RaftCluster cluster, MemberId through, int count) {
        try {
            for (int i = 0; i < count; i++) {
                cluster.set(through, "/" + through + "/" + i, "x");
            }
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static boolean hasKey(RaftCluster cluster, MemberId at, String key) {
        return cluster.member(at).applied().state().v2().store().get(KeyPaths.of(key)) instanceof Lookup.Found;
    }
}
