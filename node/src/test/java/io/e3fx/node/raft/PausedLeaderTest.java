package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.raft.peer.RatisPeers;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A test cannot pause its own process, so this one ages the timestamps by which Ratis checks a leader's majority. */
@Timeout(90)
@Tag("extended")
final class PausedLeaderTest {
    private static final long NO_SNAPSHOTS = 1_000_000;
    private static final Duration PAUSE = Duration.ofHours(1);

    @TempDir
    private Path folder;

    @Test
    void leaderStaysAfterPause() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 3, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId leader = cluster.leader();
            MemberId follower = cluster.follower();
            // The membership thread adds a learner to Ratis, so it has then run since the election.
            cluster.awaitFormatUpgrade();
            MemberId learner = cluster.addLearner(leader);
            cluster.join(learner, leader);
            cluster.set(learner, "/before", "1");
            RaftServer.Division division = cluster.division(leader);
            RequestVoteRequestProto preVote = preVote(division, follower);

            simulatePause(division);
            // A pre-vote makes Ratis check the majority, as it does periodically on an idle leader.
            var reply = division.getRaftServer().requestVote(preVote);

            assertThat(division.getInfo().isLeader()).isTrue();
            assertThat(reply.getServerReply().getSuccess()).isFalse();
            cluster.set(follower, "/a", "1");
        }
    }

    @Test
    void runsWithoutRatisPauseMonitor() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            Object monitor = read(cluster.division(cluster.leader()).getRaftServer(), "pauseMonitor");
            assertThat(content(monitor, "threadRef"))
                    .isInstanceOfSatisfying(
                            Thread.class, thread -> assertThat(thread.isAlive()).isFalse());
        }
    }

    private static void simulatePause(RaftServer.Division leader) throws ReflectiveOperationException {
        Object role = read(leader, "role");
        age(role, "transitionTime");
        for (Object sender : (Iterable<?>) read(content(role, "leaderState"), "senders")) {
            age(((LogAppender) sender).getFollower(), "lastRpcResponseTime");
        }
    }

    private static RequestVoteRequestProto preVote(RaftServer.Division voter, MemberId candidate) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(RatisPeers.peerId(candidate).toByteString())
                        .setReplyId(voter.getId().toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                                voter.getGroup().getGroupId())))
                .setPreVote(true)
                .setCandidateTerm(voter.getInfo().getCurrentTerm())
                .setCandidateLastEntry(
                        voter.getRaftLog().getLastEntryTermIndex().toProto())
                .build();
    }

    @SuppressWarnings("unchecked") // The fields are private to Ratis.
    private static void age(Object target, String name) throws ReflectiveOperationException {
        ((AtomicReference<Timestamp>) read(target, name)).updateAndGet(time -> time.addTimeMs(-PAUSE.toMillis()));
    }

    private static Object content(Object target, String name) throws ReflectiveOperationException {
        return ((AtomicReference<?>) read(target, name)).get();
    }

    private static Object read(Object target, String name) throws ReflectiveOperationException {
        Field field = target.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(target);
    }
}
