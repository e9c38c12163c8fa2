package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Administration;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Consensus.Committed;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.NotPossibleException;
import io.e3fx.node.machine.RaftDetails;
import io.e3fx.node.raft.peer.RatisPeers;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.Content;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyOutcome;
import io.e3fx.node.v2.KeyPaths;
import io.e3fx.node.v2.Lookup;
import io.e3fx.node.v2.TreeNode.Directory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
class RaftAdministrationTest {
    private static final long NO_SNAPSHOTS = 1_000_000;

    /** Enough concurrent writes to put several in each batch. */
    private static final int IN_FLIGHT = 30;

    @TempDir
    Path folder;

    @Test
    void transfersLeadershipUnderLoadWithoutLosingOrDuplicatingWrites() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            cluster.startAll();
            cluster.leader();
            awaitCaughtUp(cluster);
            try (Load load = new Load(cluster)) {
                for (int round = 0; round < 2; round++) {
                    for (MemberId next : cluster.ids()) {
                        load.awaitSomeMore();
                        MemberId contacted = cluster.ids().get(round);
                        RaftCluster.await(next + " leads", () -> isMadeLeader(cluster, contacted, next));
                    }
                }
                load.awaitSomeMore();
                long done = load.stop();
                cluster.awaitSameState();
                assertThat(childrenOf(cluster)).isEqualTo(done);
            }
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void transferToCurrentLeaderSucceedsImmediately() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId id = cluster.leader();
            cluster.set(id, "/a", "1");
            assertThat(makeLeader(cluster, id, id).leader()).contains(id);
        }
    }

    @Test
    void rejectsTransferToNonVoterOrStoppedMember() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            // The test waits for one election timeout below, because a stopped member counts as down only after that
            // time.
            cluster.election = Duration.ofSeconds(5);
            cluster.startAll();
            MemberId leader = cluster.leader();
            awaitCaughtUp(cluster);
            MemberId down = cluster.follower();
            cluster.stop(down);
            MemberId other = cluster.alive().stream()
                    .filter(id -> !id.equals(leader))
                    .findAny()
                    .orElseThrow();
            RaftCluster.await(
                    "the leader misses " + down,
                    () -> follower(cluster, leader, down).sinceResponse().compareTo(cluster.election) > 0);
            for (MemberId contacted : List.of(leader, other)) {
                assertRejected(cluster, contacted, down, "is not responding to the leader");
                assertRejected(cluster, contacted, new MemberId(7), "not a voting member: 7");
            }
            assertThat(cluster.leader()).isEqualTo(leader);
            cluster.set(other, "/still", "writable");
        }
    }

    @Test
    void transferToMemberThatJustStoppedFailsWithoutBlockingWrites() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 3, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId leader = cluster.leader();
            awaitCaughtUp(cluster);
            MemberId down = cluster.follower();
            cluster.stop(down);
            CountedMeasurements measured = cluster.measured.get(leader);
            long before = measured.failed(down);
            // The first failures may be calls that were in flight, or sent while the link was reconnecting.
            RaftCluster.await("the link is down", () -> measured.failed(down) > before + 20);

            // Ratis would block writes permanently if this call threw.
            var request = StartLeaderElectionRequestProto.newBuilder()
                    .setServerRequest(RaftRpcRequestProto.newBuilder()
                            .setReplyId(RatisPeers.peerId(down).toByteString()))
                    .build();
            var reply = cluster.division(leader).getRaftServer().getServerRpc().startLeaderElection(request);
            assertThat(reply.getServerReply().getSuccess()).isFalse();

            assertRejected(cluster, leader, down, "is not responding to the leader");
            cluster.set(leader, "/still", "writable");
        }
    }

    @Test
    void transferFailsWithoutLeader() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            MemberId alone = cluster.ids().getFirst();
            cluster.start(alone);
            assertRejected(cluster, alone, alone, "this member has no leader");
        }
    }

    @Test
    void manualSnapshotIncludesAppliedWrites() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId id = cluster.leader();
            Applied applied = cluster.set(id, "/a", "1").applied();
            Administration.Snapshot taken =
                    cluster.member(id).administration().takeSnapshot().get(30, TimeUnit.SECONDS);
            long raftIndex = taken.raftIndex();
            assertThat(raftIndex).isGreaterThanOrEqualTo(applied.raftIndex());
            assertThat(cluster.member(id).administration().details().log().snapshot())
                    .isEqualTo(raftIndex);
            assertThat(snapshotFiles(id)).containsExactly(taken.file());
            cluster.stop(id);
            cluster.start(id);
            cluster.set(id, "/b", "2");
            assertThat(cluster.member(id).applied().state().v2().store().get(KeyPaths.of("/a")))
                    .isInstanceOf(Lookup.Found.class);
        }
    }

    @Test
    void takesSnapshotOnShutdown() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId id = cluster.leader();
            for (int i = 0; i < 100; i++) {
                cluster.set(id, "/queue/" + i, "1");
            }
            long raftIndex = cluster.member(id).applied().raftIndex();
            cluster.stop(id);
            cluster.start(id);
            assertThat(cluster.member(id).administration().details().log().snapshot())
                    .isGreaterThanOrEqualTo(raftIndex);
            assertThat(childrenOf(cluster)).isEqualTo(100);
        }
    }

    @Test
    void snapshotFailsOnDiskError() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId id = cluster.leader();
            cluster.set(id, "/a", "1");
            Files.delete(folder.resolve(id.text()).resolve("snap.tmp"));
            assertThat(cluster.member(id).administration().takeSnapshot()).failsWithin(Duration.ofSeconds(30));
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void onlyLeaderReportsFollowers() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 3, NO_SNAPSHOTS)) {
            cluster.startAll();
            cluster.awaitFormatUpgrade();
            MemberId leader = cluster.leader();
            cluster.set(leader, "/a", "1");
            awaitCaughtUp(cluster);
            RaftDetails details = cluster.member(leader).administration().details();
            assertThat(details.followers())
                    .extracting(RaftDetails.Follower::member)
                    .containsExactlyElementsOf(cluster.ids().stream()
                            .filter(id -> !id.equals(leader))
                            .toList());
            assertThat(details.followers())
                    .allMatch(one -> one.nextIndex() == one.matchIndex() + 1)
                    .allMatch(one -> one.sinceResponse().compareTo(Duration.ofSeconds(30)) < 0);
            RaftDetails.Log log = details.log();
            assertThat(log.first()).isZero();
            assertThat(log.snapshot()).isEqualTo(-1);
            assertThat(log.last()).isEqualTo(log.committed()).isEqualTo(log.applied());
            assertThat(log.flushed()).isEqualTo(log.last());
            assertThat(details.leaderChanges()).isPositive();
            assertThat(details.proposals()).isEqualTo(new RaftDetails.Proposals(0, 0));
            RaftDetails others =
                    cluster.member(cluster.follower()).administration().details();
            assertThat(others.followers()).isEmpty();
        }
    }

    private static RaftDetails.Follower follower(RaftCluster cluster, MemberId leader, MemberId id) {
        return cluster.member(leader).administration().details().followers().stream()
                .filter(one -> one.member().equals(id))
                .findAny()
                .orElseThrow();
    }

    private static void awaitCaughtUp(RaftCluster cluster) {
        RaftCluster.await("all followers have caught up", () -> {
            RaftDetails details =
                    cluster.member(cluster.leader()).administration().details();
            return details.followers().size() == cluster.alive().size() - 1
                    && details.followers().stream()
                            .allMatch(one -> one.matchIndex() == details.log().last());
        });
    }

    private static Leadership makeLeader(RaftCluster cluster, MemberId contacted, MemberId next) throws Exception {
        return cluster.member(contacted).administration().makeLeader(next).get(30, TimeUnit.SECONDS);
    }

    /** Transfers leadership and returns whether it succeeded. On a busy machine a transfer may time out. */
    private static boolean isMadeLeader(RaftCluster cluster, MemberId contacted, MemberId next) {
        try {
            assertThat(makeLeader(cluster, contacted, next).leader()).contains(next);
            return true;
        } catch (Exception e) {
            assertThat(e.getCause()).isInstanceOfAny(NotPossibleException.class, TimeoutException.class);
            return false;
        }
    }

    private static void assertRejected(RaftCluster cluster, MemberId contacted, MemberId next, String reason) {
        var transfer = cluster.member(contacted).administration().makeLeader(next);
        Throwable failure = transfer.handle((_, thrown) -> thrown).join();
        assertThat(failure)
                .isInstanceOf(NotPossibleException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("Exception");
    }

    private List<Path> snapshotFiles(MemberId id) throws Exception {
        try (var files = Files.list(folder.resolve(id.text()).resolve("snap"))) {
            return files.toList();
        }
    }

    private static Command<KeyOutcome> inOrder() {
        return new Command.V2Write(
                new KeyCommand.CreateInOrder(KeyPaths.of("/queue"), new Content.Value(Bytes.of("x")), Expiry.NEVER),
                RaftCluster.NOW);
    }

    private static long childrenOf(RaftCluster cluster) {
        Applied applied = cluster.member(cluster.ids().getFirst()).applied();
        return applied.state().v2().store().get(KeyPaths.of("/queue")) instanceof Lookup.Found(Directory queue)
                ? queue.children().size()
                : 0;
    }

    /** Writes continuously through all members; every write must succeed. */
    private static final class Load implements AutoCloseable {
        private final RaftCluster cluster;
        private final Thread thread = Thread.ofPlatform().unstarted(this::run);
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private volatile long done;
        private volatile boolean stopping;

        Load(RaftCluster cluster) {
            this.cluster = cluster;
            thread.start();
        }

        private void run() {
            try {
                while (!stopping) {
                    List<CompletableFuture<Committed<KeyOutcome>>> round = new ArrayList<>();
                    for (int i = 0; i < IN_FLIGHT; i++) {
                        MemberId through = cluster.ids().get(i % cluster.ids().size());
                        round.add(cluster.member(through).propose(inOrder()));
                    }
                    for (CompletableFuture<Committed<KeyOutcome>> one : round) {
                        one.get(30, TimeUnit.SECONDS);
                    }
                    done += round.size();
                }
                ended.complete(null);
            } catch (Exception e) {
                ended.completeExceptionally(e);
            }
        }

        void awaitSomeMore() {
            long before = done;
            RaftCluster.await("more writes", () -> done > before + IN_FLIGHT || ended.isDone());
        }

        long stop() throws Exception {
            stopping = true;
            ended.get(60, TimeUnit.SECONDS);
            return done;
        }

        @Override
        public void close() {
            stopping = true;
        }
    }
}
