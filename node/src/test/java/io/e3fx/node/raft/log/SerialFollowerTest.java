package io.e3fx.node.raft.log;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.raft.RaftCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SerialFollowerTest {
    static final int TERM = 1;
    private static final AppendEntriesReplyProto REPLY =
            AppendEntriesReplyProto.newBuilder().setMatchIndex(7).build();

    private final Queue<CompletableFuture<AppendEntriesReplyProto>> appends = new ArrayDeque<>();
    private final List<String> taken = Collections.synchronizedList(new ArrayList<>());
    private final CountDownLatch release = new CountDownLatch(1);
    private final AtomicLong flushed = new AtomicLong(7);
    private RequestVoteReplyProto vote = RequestVoteReplyProto.getDefaultInstance();
    private Path termsFolder = Path.of(".");
    private InstallSnapshotResult installed = InstallSnapshotResult.SUCCESS;
    private @Nullable IOException installFailure;
    private volatile boolean isCandidate = true;
    private boolean isHeld;

    /** The entry that the stub log returns for any index. */
    private @Nullable TermIndex existing;

    private final List<Long> leaderCommits = Collections.synchronizedList(new ArrayList<>());

    @Test
    void respondsToAppendsInOrder() throws Exception {
        CompletableFuture<AppendEntriesReplyProto> first = inFlight();
        appends.add(CompletableFuture.completedFuture(REPLY));
        SerialFollower follower = new SerialFollower(ratis());

        follower.appendEntriesAsync(entries(3));
        CompletableFuture<AppendEntriesReplyProto> again = follower.appendEntriesAsync(entries(3));
        assertThat(again).isNotDone();

        first.complete(AppendEntriesReplyProto.getDefaultInstance());
        assertThat(again).isCompletedWithValue(REPLY);
    }

    @Test
    void heartbeatDoesNotWaitForAppends() throws Exception {
        inFlight();
        appends.add(CompletableFuture.completedFuture(REPLY));
        SerialFollower follower = new SerialFollower(ratis());

        follower.appendEntriesAsync(entries(3));

        assertThat(follower.appendEntriesAsync(entries())).isCompletedWithValue(REPLY);
    }

    @Test
    void heartbeatDoesNotAdvanceCommitIndexUntilLogTruncationIsSynced() throws Exception {
        existing = TermIndex.valueOf(TERM - 1, 3);
        CompletableFuture<AppendEntriesReplyProto> truncation = inFlight();
        appends.add(CompletableFuture.completedFuture(REPLY));
        appends.add(CompletableFuture.completedFuture(REPLY));
        SerialFollower follower = new SerialFollower(ratis());
        AppendEntriesRequestProto heartbeat = entries().toBuilder()
                .setPreviousLog(TermIndex.valueOf(TERM, 3).toProto())
                .setLeaderCommit(3)
                .build();

        follower.appendEntriesAsync(entries(3).toBuilder().setLeaderCommit(2).build());
        follower.appendEntriesAsync(heartbeat);
        truncation.complete(REPLY);
        follower.appendEntriesAsync(heartbeat);

        assertThat(leaderCommits).containsExactly(2L, RaftLog.INVALID_LOG_INDEX, 3L);
    }

    @Test
    void doesNotAcknowledgeResentEntryAfterFailedWrite() throws Exception {
        CompletableFuture<AppendEntriesReplyProto> first = inFlight();
        appends.add(CompletableFuture.completedFuture(REPLY));
        SerialFollower follower = new SerialFollower(ratis());

        follower.appendEntriesAsync(entries(3));
        CompletableFuture<AppendEntriesReplyProto> again = follower.appendEntriesAsync(entries(3));
        first.completeExceptionally(new IOException("disk"));

        assertThat(again).isCompletedExceptionally();
    }

    @Test
    void doesNotVoteDuringAppend() throws Exception {
        isHeld = true;
        appends.add(CompletableFuture.completedFuture(REPLY));
        SerialFollower follower = new SerialFollower(ratis());
        Thread append = Thread.ofPlatform().start(() -> append(follower));
        RaftCluster.await("an append in flight", () -> taken.contains("append begins"));
        Thread vote = Thread.ofPlatform().start(() -> vote(follower));
        RaftCluster.await("the vote request blocks", () -> vote.getState() == Thread.State.WAITING);

        release.countDown();
        append.join();
        vote.join();

        assertThat(taken).containsExactly("append begins", "append ends", "vote");
    }

    @Test
    void grantsVoteOnlyAfterSync() throws Exception {
        RequestVoteRequestProto voteRequest = voteRequest();
        RequestVoteRequestProto before =
                voteRequest.toBuilder().setPreVote(true).build();
        SerialFollower follower = new SerialFollower(ratis());

        termsFolder = Path.of("does not exist");
        assertThat(follower.requestVote(voteRequest)).isSameAs(vote);
        vote = RequestVoteReplyProto.newBuilder()
                .setServerReply(RaftRpcReplyProto.newBuilder().setSuccess(true))
                .build();
        assertThatThrownBy(() -> follower.requestVote(voteRequest)).isInstanceOf(NoSuchFileException.class);
        assertThat(follower.requestVote(before)).isSameAs(vote);

        termsFolder = Path.of(".");
        assertThat(follower.requestVote(voteRequest)).isSameAs(vote);
    }

    /**
     * A member must sync its log before it campaigns. While a log truncation is pending, Ratis wrongly treats the
     * entries that replace the truncated ones as synced. If the member became leader at that time, it would count its
     * unsynced copies toward the quorum.
     */
    @Test
    void candidateSyncsLogAndOwnVote() throws Exception {
        flushed.set(6);
        appends.add(CompletableFuture.completedFuture(REPLY));
        SerialFollower candidate = new SerialFollower(ratis());
        CompletableFuture<AppendEntriesReplyProto> append = candidate.appendEntriesAsync(entries(7));
        RequestVoteRequestProto voteRequest = voteRequest();

        CompletableFuture<Void> prepared =
                CompletableFuture.runAsync(() -> prepare(candidate, voteRequest), Thread.ofVirtual()::start);
        assertThat(prepared).isNotDone();

        flushed.set(7);
        prepared.get(30, SECONDS);
        assertThat(append).isCompleted();

        termsFolder = Path.of("does not exist");
        assertThatThrownBy(() -> candidate.syncOwnVote(voteRequest)).isInstanceOf(NoSuchFileException.class);
        candidate.syncOwnVote(voteRequest.toBuilder().setPreVote(true).build());
    }

    /**
     * A candidate must stop waiting for its log sync when a new leader appears. The thread that appends the new
     * leader's entries waits for the candidacy to end, and would otherwise be blocked too.
     */
    @Test
    void stopsWaitingForSyncWhenCandidacyEnds() throws Exception {
        inFlight();
        SerialFollower candidate = new SerialFollower(ratis());
        candidate.appendEntriesAsync(entries(7));
        RequestVoteRequestProto before =
                voteRequest().toBuilder().setPreVote(true).build();
        CompletableFuture<Void> prepared =
                CompletableFuture.runAsync(() -> prepare(candidate, before), Thread.ofVirtual()::start);
        assertThat(prepared).isNotDone();

        isCandidate = false;

        assertThat(prepared)
                .failsWithin(Duration.ofSeconds(30))
                .withThrowableThat()
                .withMessageContaining("the log is not synced to disk");
    }

    @Test
    void doesNotCampaignIfLogSyncTimesOut() throws Exception {
        inFlight();
        SerialFollower candidate = new SerialFollower(ratis(), Duration.ofMillis(20));
        candidate.appendEntriesAsync(entries(7));

        assertThatThrownBy(() -> candidate.prepareElection(voteRequest())).hasMessage("the log is not synced to disk");
    }

    private static RequestVoteRequestProto voteRequest() {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(someHeader())
                .build();
    }

    private static void prepare(SerialFollower candidate, RequestVoteRequestProto voteRequest) {
        try {
            candidate.prepareElection(voteRequest);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void acknowledgesEntryAfterSync() throws Exception {
        flushed.set(6);
        appends.add(CompletableFuture.completedFuture(REPLY));

        CompletableFuture<AppendEntriesReplyProto> response =
                new SerialFollower(ratis()).appendEntriesAsync(entries(7));
        assertThat(response).isNotDone();

        flushed.set(7);
        assertThat(response.get(30, SECONDS)).isSameAs(REPLY);
    }

    @Test
    void doesNotAcknowledgeUnsyncedEntry() throws Exception {
        flushed.set(6);
        appends.add(CompletableFuture.completedFuture(REPLY));

        SerialFollower follower = new SerialFollower(ratis(), Duration.ofMillis(20));

        assertThat(follower.appendEntriesAsync(entries(7)))
                .failsWithin(Duration.ofSeconds(30))
                .withThrowableThat()
                .withMessageContaining("entry 7 is not synced to disk; the last synced entry is 6");
    }

    @Test
    void appendRejectionDoesNotWaitForLogSync() throws Exception {
        AppendEntriesReplyProto rejection = rejection(3, 2);
        flushed.set(6);
        appends.add(CompletableFuture.completedFuture(rejection));

        assertThat(new SerialFollower(ratis()).appendEntriesAsync(entries(7))).isCompletedWithValue(rejection);
    }

    @Test
    void appendRejectionNeverAsksLeaderToResendCommittedEntries() throws Exception {
        appends.add(CompletableFuture.completedFuture(rejection(0, 299)));
        appends.add(CompletableFuture.completedFuture(rejection(310, 299)));
        SerialFollower follower = new SerialFollower(ratis());

        assertThat(follower.appendEntriesAsync(entries())).isCompletedWithValue(rejection(300, 299));
        assertThat(follower.appendEntriesAsync(entries())).isCompletedWithValue(rejection(310, 299));
    }

    private static AppendEntriesReplyProto rejection(long nextIndex, long followerCommit) {
        return AppendEntriesReplyProto.newBuilder()
                .setResult(AppendResult.INCONSISTENCY)
                .setNextIndex(nextIndex)
                .setFollowerCommit(followerCommit)
                .build();
    }

    /** Without {@link SerialFollower}, Ratis would drop the pending appends without a response. */
    @Test
    void installedSnapshotFailsPendingAppends() throws Exception {
        inFlight();
        appends.add(CompletableFuture.completedFuture(REPLY));
        SerialFollower follower = new SerialFollower(ratis());
        CompletableFuture<AppendEntriesReplyProto> dropped = follower.appendEntriesAsync(entries(3));

        follower.installSnapshot(chunk(false));
        assertThat(dropped).isNotDone();
        follower.installSnapshot(chunk(true));

        assertThat(dropped).isCompletedExceptionally();
        assertThat(follower.appendEntriesAsync(entries(7))).isCompletedWithValue(REPLY);
    }

    @Test
    void failedSnapshotFailsPendingAppendsOnlyIfItHasReplacedTheLog() throws Exception {
        inFlight();
        installFailure = new IOException("cannot store the configuration");
        SerialFollower follower = new SerialFollower(ratis());
        CompletableFuture<AppendEntriesReplyProto> pending = follower.appendEntriesAsync(entries(3));

        assertThatThrownBy(() -> follower.installSnapshot(chunk(true))).isSameAs(installFailure);
        assertThat(pending).isNotDone();

        // The stub log reports this as its snapshot index too.
        flushed.set(chunk(true).getSnapshotChunk().getTermIndex().getIndex());
        assertThatThrownBy(() -> follower.installSnapshot(chunk(true))).isSameAs(installFailure);
        assertThat(pending).isCompletedExceptionally();
    }

    /** A rejected snapshot does not change the log, so the pending appends can still succeed. */
    @Test
    void rejectedSnapshotLeavesAppendsPending() throws Exception {
        CompletableFuture<AppendEntriesReplyProto> first = inFlight();
        installed = InstallSnapshotResult.ALREADY_INSTALLED;
        SerialFollower follower = new SerialFollower(ratis());
        CompletableFuture<AppendEntriesReplyProto> kept = follower.appendEntriesAsync(entries(3));

        follower.installSnapshot(chunk(true));
        assertThat(kept).isNotDone();

        first.complete(REPLY);
        assertThat(kept).isCompletedWithValue(REPLY);
    }

    static InstallSnapshotRequestProto chunk(boolean isLast) {
        return InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(someHeader())
                .setSnapshotChunk(InstallSnapshotRequestProto.SnapshotChunkProto.newBuilder()
                        .setRequestIndex(1)
                        .setDone(isLast))
                .build();
    }

    @Test
    void propagatesRatisExceptions() {
        SerialFollower follower = new SerialFollower(ratis());

        assertThatThrownBy(() -> follower.startLeaderElection(null))
                .isExactlyInstanceOf(IOException.class)
                .hasMessage("startLeaderElection refused");
    }

    private void append(SerialFollower follower) {
        try {
            follower.appendEntriesAsync(entries(3));
        } catch (IOException e) {
            taken.add(e.toString());
        }
    }

    private void vote(SerialFollower follower) {
        try {
            follower.requestVote(RequestVoteRequestProto.getDefaultInstance());
        } catch (IOException e) {
            taken.add(e.toString());
        }
    }

    private CompletableFuture<AppendEntriesReplyProto> inFlight() {
        CompletableFuture<AppendEntriesReplyProto> append = new CompletableFuture<>();
        appends.add(append);
        return append;
    }

    private static AppendEntriesRequestProto entries(long... indexes) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(someHeader())
                .addAllEntries(logEntries(indexes))
                .build();
    }

    private static RaftRpcRequestProto.Builder someHeader() {
        return RaftRpcRequestProto.newBuilder()
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.randomId()));
    }

    static List<LogEntryProto> logEntries(long... indexes) {
        return LongStream.of(indexes)
                .mapToObj(index -> LogEntryProto.newBuilder()
                        .setTerm(TERM)
                        .setIndex(index)
                        .setMetadataEntry(MetadataProto.getDefaultInstance())
                        .build())
                .toList();
    }

    private RaftServer ratis() {
        return stub(RaftServer.class, method -> switch (method) {
            case "appendEntriesAsync" -> {
                taken.add("append begins");
                if (isHeld) {
                    release.await();
                }
                taken.add("append ends");
                yield appends.remove();
            }
            case "requestVote" -> {
                taken.add("vote");
                yield vote;
            }
            case "installSnapshot" -> {
                if (installFailure != null) {
                    throw installFailure;
                }
                yield InstallSnapshotReplyProto.newBuilder()
                        .setResult(installed)
                        .build();
            }
            case "getDivision" -> stub(RaftServer.Division.class, this::ofDivision);
            default -> throw new IOException(method + " refused");
        });
    }

    private Object ofDivision(String method) {
        return switch (method) {
            case "getRaftConf" -> stub(RaftConfiguration.class, _ -> RaftLog.INVALID_LOG_INDEX);
            case "getInfo" ->
                stub(
                        DivisionInfo.class,
                        requested -> requested.equals("isCandidate") ? (Object) isCandidate : (Object) (long) TERM);
            case "getRaftStorage" ->
                stub(RaftStorage.class, _ -> stub(RaftStorageDirectory.class, _ -> termsFolder.toFile()));
            default -> stub(RaftLog.class, requested -> requested.equals("getTermIndex") ? existing : flushed.get());
        };
    }

    /** Creates a proxy for a Ratis interface that dispatches on the method name. */
    private <T> T stub(Class<T> type, Responses responses) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    if (arguments != null && arguments[0] instanceof AppendEntriesRequestProto append) {
                        leaderCommits.add(append.getLeaderCommit());
                    }
                    return responses.response(method.getName());
                }));
    }

    @FunctionalInterface
    private interface Responses {
        @Nullable
        Object response(String method) throws Exception;
    }
}
