package io.e3fx.node.raft.log;

import static io.e3fx.node.raft.log.SerialFollowerTest.TERM;
import static io.e3fx.node.raft.log.SerialFollowerTest.chunk;
import static io.e3fx.node.raft.log.SerialFollowerTest.logEntries;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.raft.RaftCluster;
import io.e3fx.node.raft.peer.RatisPeers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends entries to a real member's log, acting as its leader. */
@Timeout(60)
@Tag("extended")
class SerialFollowerOnDiskTest {
    /**
     * A follower must not acknowledge an entry before fsyncing it, even if the entry arrives again. The test resends
     * each entry first alone and then with the next entry, as a leader does after a rejection.
     */
    @Test
    void acknowledgesOnlySyncedEntries(@TempDir Path folder) throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 3, 1_000_000)) {
            Leader leader = leader(cluster);
            for (long index = 0; index < 100; index += 2) {
                CompletableFuture<?> first = leader.send(index);
                CompletableFuture<Long> again = leader.send(index);
                CompletableFuture<Long> more = leader.send(index, index + 1);

                first.get(30, SECONDS);
                assertThat(again.get(30, SECONDS)).isGreaterThanOrEqualTo(index);
                assertThat(more.get(30, SECONDS)).isGreaterThanOrEqualTo(index + 1);
            }
        }
    }

    /**
     * Tests the workaround for a Ratis bug. If an AppendEntries request starts at the beginning of the log, the
     * follower commits one entry more than the leader has sent.
     */
    @Test
    void commitsOnlyEntriesSentByLeader(@TempDir Path folder) throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 3, 1_000_000)) {
            Leader leader = leader(cluster);
            RaftLog log = leader.division().getRaftLog();
            leader.send(0).get(30, SECONDS);
            leader.send(1).get(30, SECONDS);

            // A request without entries must commit nothing, because it does not prove that the follower's entries 0
            // and 1 match the leader's.
            leader.sendCommitted(5).get(30, SECONDS);
            assertThat(log.getLastCommittedIndex()).isEqualTo(RaftLog.INVALID_LOG_INDEX);
            leader.sendCommitted(5, 0).get(30, SECONDS);
            assertThat(log.getLastCommittedIndex()).isZero();
            leader.sendCommitted(5, 1).get(30, SECONDS);
            assertThat(log.getLastCommittedIndex()).isEqualTo(1);
        }
    }

    @Test
    void keepsConfigurationWhenEarlierEntriesAreResent(@TempDir Path folder) throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 3, 1_000_000)) {
            Leader leader = leader(cluster);
            List<LogEntryProto> entries =
                    List.of(leader.configuration(1, 0), logEntries(1).getFirst(), leader.configuration(1, 2));
            leader.send(1, RaftLog.INVALID_LOG_INDEX, entries).get(30, SECONDS);

            leader.send(1, RaftLog.INVALID_LOG_INDEX, entries.subList(0, 2)).get(30, SECONDS);

            assertThat(leader.configurationIndex()).isEqualTo(2);
        }
    }

    @Test
    void adoptsNewConfigurationWhenConflictingEntriesAreReplaced(@TempDir Path folder) throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 3, 1_000_000)) {
            Leader leader = leader(cluster);
            leader.send(
                            1,
                            RaftLog.INVALID_LOG_INDEX,
                            List.of(leader.configuration(1, 0), logEntries(1).getFirst()))
                    .get(30, SECONDS);

            leader.send(
                            2,
                            3,
                            List.of(
                                    leader.configuration(1, 0),
                                    leader.configuration(2, 1),
                                    leader.configuration(2, 2),
                                    leader.configuration(2, 3)))
                    .get(30, SECONDS);

            assertThat(leader.configurationIndex()).isEqualTo(3);
            RaftLog log = leader.division().getRaftLog();
            assertThat(log.getTermIndex(1)).isEqualTo(TermIndex.valueOf(2, 1));
            assertThat(log.getLastCommittedIndex()).isEqualTo(3);
        }
    }

    /** Sends a final and a non-final snapshot chunk, both from a leader of an earlier term. */
    @Test
    void snapshotFromDeposedLeaderDoesNotChangeConfiguration(@TempDir Path folder) throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 3, 1_000_000)) {
            Leader leader = leader(cluster);
            leader.send(2, RaftLog.INVALID_LOG_INDEX, List.of(leader.configuration(2, 0)))
                    .get(30, SECONDS);

            for (boolean isLast : List.of(true, false)) {
                InstallSnapshotRequestProto late = chunk(isLast).toBuilder()
                        .setServerRequest(leader.header())
                        .setLeaderTerm(1)
                        .setLastRaftConfigurationLogEntryProto(leader.configuration(1, 5))
                        .build();
                leader.follower().installSnapshot(late);
                assertThat(leader.configurationIndex()).isZero();
            }
        }
    }

    /**
     * A member can receive a snapshot that its log already covers. This happens if the leader changes while the member
     * catches up, and the new leader has purged the entries before its snapshot.
     */
    @Test
    void skipsSnapshotCoveredByLog(@TempDir Path folder) throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 3, 1_000_000)) {
            Leader leader = leader(cluster);
            leader.send(0, 1, 2, 3).get(30, SECONDS);
            leader.send(
                            TERM,
                            RaftLog.INVALID_LOG_INDEX,
                            List.of(leader.configuration(TERM, 4), logEntries(5).getFirst()))
                    .get(30, SECONDS);

            InstallSnapshotRequestProto whole = InstallSnapshotRequestProto.newBuilder()
                    .setServerRequest(leader.header())
                    .setLeaderTerm(TERM)
                    .setLastRaftConfigurationLogEntryProto(leader.configuration(TERM, 2))
                    .setSnapshotChunk(SnapshotChunkProto.newBuilder()
                            .setTermIndex(TermIndex.valueOf(TERM, 3).toProto())
                            .setDone(true))
                    .build();
            assertThat(leader.follower().installSnapshot(whole).getResult())
                    .isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);

            assertThat(leader.division().getRaftLog().getLastCommittedIndex()).isEqualTo(3);
            assertThat(leader.configurationIndex()).isEqualTo(4);
            leader.send(6).get(30, SECONDS);
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void votesForUpToDateNewVoterOncePerTerm(@TempDir Path folder) throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 3, 1_000_000)) {
            Leader leader = leader(cluster);
            SerialFollower voter = new SerialFollower(leader.division().getRaftServer());
            MemberId one = new MemberId(1);
            assertThat(voter.isFromNewVoter(leader.vote(one, 2, 5)))
                    .as("empty log")
                    .isFalse();
            leader.send(1, 0, List.of(leader.configuration(1, 0), leader.configuration(1, 1)))
                    .get(30, SECONDS);
            assertThat(voter.isFromNewVoter(leader.vote(one, 2, 5))).isTrue();

            assertThat(grants(voter, leader.vote(one, 2, 0))).as("stale log").isFalse();
            assertThat(grants(voter, leader.vote(one, 3, 5))).isTrue();
            assertThat(grants(voter, leader.vote(new MemberId(2), 3, 5)))
                    .as("second new voter")
                    .isFalse();
            assertThat(voter.requestVote(leader.vote(leader.self(), 3, 5))
                            .getServerReply()
                            .getSuccess())
                    .as("old voter")
                    .isFalse();

            voter.prepareElection(leader.vote(leader.member(), 4, 1));
            assertThat(grants(voter, leader.vote(one, 4, 5)))
                    .as("concurrent campaign")
                    .isFalse();
        }
    }

    private static boolean grants(SerialFollower voter, RequestVoteRequestProto request) throws IOException {
        return voter.requestVoteForNewVoter(request).getServerReply().getSuccess();
    }

    /** Starts one member, and returns a fake leader that poses as another member of its cluster. */
    private static Leader leader(RaftCluster cluster) throws IOException {
        MemberId self = cluster.ids().get(1);
        cluster.start(self);
        RaftServer.Division division = cluster.division(self);
        SerialFollower follower = new SerialFollower(division.getRaftServer());
        return new Leader(cluster.ids().getFirst(), self, follower, division);
    }

    /** Sends requests to a follower as its leader, and reports the follower's flush index at each response. */
    private record Leader(MemberId self, MemberId member, SerialFollower follower, RaftServer.Division division) {
        CompletableFuture<Long> send(long... indexes) throws IOException {
            return sendCommitted(RaftLog.INVALID_LOG_INDEX, indexes);
        }

        /** Sends entries with the given leader commit index. */
        CompletableFuture<Long> sendCommitted(long committed, long... indexes) throws IOException {
            return send(TERM, committed, logEntries(indexes));
        }

        CompletableFuture<Long> send(long term, long committed, List<LogEntryProto> entries) throws IOException {
            AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                    .addAllEntries(entries)
                    .setLeaderTerm(term)
                    .setLeaderCommit(committed)
                    .setServerRequest(header());
            if (!entries.isEmpty() && entries.getFirst().getIndex() > 0) {
                request.setPreviousLog(TermIndexProto.newBuilder()
                        .setTerm(TERM)
                        .setIndex(entries.getFirst().getIndex() - 1));
            }
            long last = entries.isEmpty()
                    ? RaftLog.INVALID_LOG_INDEX
                    : entries.getLast().getIndex();
            RaftLog log = division.getRaftLog();
            return follower.appendEntriesAsync(request.build()).thenApply(reply -> {
                assertThat(reply.getResult()).isEqualTo(AppendResult.SUCCESS);
                assertThat(reply.getMatchIndex()).isEqualTo(last);
                assertThat(reply.getIsHearbeat()).isEqualTo(entries.isEmpty());
                return log.getFlushIndex();
            });
        }

        RequestVoteRequestProto vote(MemberId candidate, long term, long lastRaftIndex) {
            return RequestVoteRequestProto.newBuilder()
                    .setServerRequest(header().toBuilder()
                            .setRequestorId(RatisPeers.peerId(candidate).toByteString()))
                    .setCandidateTerm(term)
                    .setCandidateLastEntry(TermIndex.valueOf(1, lastRaftIndex).toProto())
                    .build();
        }

        RaftRpcRequestProto header() {
            return RaftRpcRequestProto.newBuilder()
                    .setRequestorId(RatisPeers.peerId(self).toByteString())
                    .setReplyId(RatisPeers.peerId(member).toByteString())
                    .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                            division.getGroup().getGroupId()))
                    .build();
        }

        LogEntryProto configuration(long term, long index) {
            return LogProtoUtils.toLogEntryProto(division.getRaftConf(), term, index);
        }

        long configurationIndex() {
            return division.getRaftConf().getLogEntryIndex();
        }
    }
}
