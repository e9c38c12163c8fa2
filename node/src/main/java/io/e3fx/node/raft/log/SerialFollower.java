package io.e3fx.node.raft.log;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;

/**
 * Wraps the Ratis server for incoming peer requests. It handles appends, votes and snapshots one at a time, and
 * responds to an append only after all earlier appends have completed and its entries are on disk. Thread-safe.
 *
 * <p>Without this wrapper, Ratis 3.3.1 would acknowledge entries that it may lose or must reject, and commit entries
 * that no leader has sent. docs/contributing/ratis.md lists these bugs; {@link ConfigurationEntries} works around those that involve
 * configurations.
 */
public final class SerialFollower {
    /**
     * Schedules the next poll of the flush index. In rare cases, Ratis completes an append before its entries are
     * synced. Ratis does not signal the later sync, so this class polls for it.
     */
    private static final Executor LATER = CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS);

    /**
     * A disk that takes longer than this to sync is considered failed. The timeout is generous because a late response
     * is harmless.
     */
    private static final Duration SYNC_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration PAUSE = Duration.ofMillis(10);

    private final RaftServer server;
    private final Duration syncTimeout;
    private final Lock requestLock = new ReentrantLock();

    /**
     * The appends to which this follower has not responded yet. The map is bounded, because the leader limits its
     * in-flight appends per connection.
     */
    private final Map<Object, CompletableFuture<AppendEntriesReplyProto>> pendingReplies = new ConcurrentHashMap<>();

    /**
     * The latest append. The response to the next append is delayed until this one completes. If this append has
     * already failed, later appends ignore its failure. That is safe, because a log failure stops the member, and the
     * leader retries after any other failure. Written only while holding {@code requestLock}.
     */
    private volatile CompletableFuture<AppendEntriesReplyProto> newest =
            CompletableFuture.completedFuture(AppendEntriesReplyProto.getDefaultInstance());

    /**
     * The latest append that truncates the log. Until it completes, later requests must not advance the commit index.
     * During the truncation, Ratis's flush index still counts the replaced entries, so Ratis could commit their
     * replacements before they are synced. {@link AppliedIndexFile} must never record an unsynced entry. Guarded by
     * {@code requestLock}.
     */
    private CompletableFuture<AppendEntriesReplyProto> truncation = newest;

    /** The latest term in which this process has requested votes. */
    private final AtomicLong campaignTerm = new AtomicLong();

    /** Wraps a server, with the default timeout for syncing entries. */
    public SerialFollower(RaftServer server) {
        this(server, SYNC_TIMEOUT);
    }

    /** Wraps a server with a custom timeout for syncing entries. */
    SerialFollower(RaftServer server, Duration syncTimeout) {
        this.server = server;
        this.syncTimeout = syncTimeout;
    }

    /** Grants a vote only after it is durable; see {@link TermFile}. */
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        requestLock.lock();
        try {
            RequestVoteReplyProto reply = server.requestVote(request);
            if (reply.getServerReply().getSuccess() && !request.getPreVote()) {
                TermFile.of(division(request.getServerRequest())).sync();
            }
            return reply;
        } finally {
            requestLock.unlock();
        }
    }

    /**
     * Whether the candidate may have become a voter in entries that this member lacks. False for an empty log, which
     * may be that of a wiped member.
     */
    public boolean isFromNewVoter(RequestVoteRequestProto request) throws IOException {
        RaftServer.Division division = division(request.getServerRequest());
        RaftConfiguration configuration = division.getRaftConf();
        RaftPeerId candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
        return configuration.getLogEntryIndex() >= 0
                && configuration.getPeer(candidate) == null
                && request.getCandidateLastEntry().getIndex()
                        > division.getRaftLog().getLastCommittedIndex();
    }

    /**
     * Handles the vote request of a {@linkplain #isFromNewVoter new voter}, which Ratis would reject, by presenting it as
     * this member's own. Ratis applies its other rules, and stores a vote for this member. It would repeat such a vote
     * for another new voter, so the request must start a new term.
     */
    public RequestVoteReplyProto requestVoteForNewVoter(RequestVoteRequestProto request) throws IOException {
        requestLock.lock();
        try {
            RaftRpcRequestProto header = request.getServerRequest();
            long term = request.getCandidateTerm();
            if (!request.getPreVote() && term <= division(header).getInfo().getCurrentTerm()) {
                return requestVote(request);
            }
            RequestVoteReplyProto.Builder reply = requestVote(request.toBuilder()
                            .setServerRequest(header.toBuilder().setRequestorId(header.getReplyId()))
                            .build())
                    .toBuilder();
            reply.getServerReplyBuilder().setRequestorId(header.getRequestorId());
            // This member may have campaigned since the check above, and counted the same vote. It cannot do so from
            // now on, because granting a vote ends a campaign.
            if (!request.getPreVote() && term <= campaignTerm.get()) {
                reply.getServerReplyBuilder().setSuccess(false);
            }
            return reply.build();
        } finally {
            requestLock.unlock();
        }
    }

    /** Whether Ratis will discard this granted vote, because the voter's log is empty and this member has commits. */
    public boolean discardsVote(RequestVoteRequestProto request, RequestVoteReplyProto reply) throws IOException {
        return reply.getServerReply().getSuccess()
                && reply.getLastEntry().getIndex() < 0
                && division(request.getServerRequest()).getRaftLog().getLastCommittedIndex() >= 0;
    }

    /**
     * Delays this member's campaign until its log is durable, because Ratis's flush index is too high while a
     * truncation is pending. A member elected in that state would count its unsynced entries toward the quorum.
     *
     * <p>The wait is aborted if the member stops being a candidate. The thread that ends the candidacy waits for this
     * call while holding a lock, so this call must return promptly.
     *
     * @throws IOException if this member must not request votes
     */
    public void prepareElection(RequestVoteRequestProto request) throws IOException {
        RaftServer.Division division = division(request.getServerRequest());
        await(newest.handle((_, _) -> true), division.getInfo()::isCandidate, "the log is not synced to disk");
        if (!request.getPreVote()) {
            campaignTerm.accumulateAndGet(request.getCandidateTerm(), Math::max);
        }
    }

    /** Makes this member's vote for itself durable, which it must be before the member wins; see {@link TermFile}. */
    public void syncOwnVote(RequestVoteRequestProto request) throws IOException {
        if (!request.getPreVote()) {
            TermFile.of(division(request.getServerRequest())).sync();
        }
    }

    /** Starts the election that the leader requests when it transfers its leadership. */
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return server.startLeaderElection(request);
    }

    public CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(AppendEntriesRequestProto received)
            throws IOException {
        requestLock.lock();
        try {
            AppendEntriesRequestProto request = truncation.isDone() ? received : withoutCommit(received);
            if (request.getEntriesCount() == 0) {
                return server.appendEntriesAsync(withCappedCommitIndex(request))
                        .thenApply(SerialFollower::withNextIndex);
            }
            RaftServer.Division division = division(request.getServerRequest());
            RaftLog log = division.getRaftLog();
            boolean truncates = ConfigurationEntries.truncates(request, log);
            CompletableFuture<AppendEntriesReplyProto> own =
                    appendTo(division, withCappedCommitIndex(request)).thenApply(SerialFollower::withNextIndex);
            CompletableFuture<AppendEntriesReplyProto> response = new CompletableFuture<>();
            Object key = new Object();
            pendingReplies.put(key, response);
            var _ = response.whenComplete((_, _) -> pendingReplies.remove(key));
            var _ = own.thenCombine(newest.isDone() ? own : newest, (reply, _) -> reply)
                    .whenComplete((reply, failure) -> {
                        if (failure == null) {
                            complete(response, reply, log, syncDeadlineNanos());
                        } else {
                            response.completeExceptionally(failure);
                        }
                    });
            newest = response;
            if (truncates) {
                truncation = response;
            }
            return response;
        } finally {
            requestLock.unlock();
        }
    }

    private CompletableFuture<AppendEntriesReplyProto> appendTo(
            RaftServer.Division division, AppendEntriesRequestProto request) throws IOException {
        long configurationIndex = division.getRaftConf().getLogEntryIndex();
        if (!ConfigurationEntries.needsRewrite(request, configurationIndex)) {
            return server.appendEntriesAsync(request);
        }
        RaftLog log = division.getRaftLog();
        AppendEntriesRequestProto rest = ConfigurationEntries.withoutExistingEntries(request, log);
        if (rest.getEntriesCount() == 0) {
            long last = request.getEntries(request.getEntriesCount() - 1).getIndex();
            return server.appendEntriesAsync(rest).thenApply(reply -> acknowledging(reply, last));
        }
        if (!ConfigurationEntries.replaces(rest, log)) {
            return server.appendEntriesAsync(rest);
        }
        CompletableFuture<AppendEntriesReplyProto> first =
                server.appendEntriesAsync(ConfigurationEntries.withOnlyFirstEntry(rest));
        // With only one entry, the second request adds nothing to the log, so Ratis would commit that entry without
        // waiting for the truncation. withOnlyFirstEntry prevents this by lowering the request's commit index.
        AppendEntriesRequestProto again =
                rest.getEntriesCount() == 1 ? ConfigurationEntries.withOnlyFirstEntry(rest) : rest;
        return first.thenCombine(server.appendEntriesAsync(again), (_, reply) -> reply);
    }

    /**
     * Turns a heartbeat response into an acknowledgement of the entries up to index {@code last}. This is needed if the
     * log already has all entries of an append: Ratis then receives the request without entries, and responds as if to
     * a heartbeat.
     */
    private static AppendEntriesReplyProto acknowledging(AppendEntriesReplyProto reply, long last) {
        AppendEntriesReplyProto.Builder response = reply.toBuilder().setIsHearbeat(false);
        return reply.getResult() == AppendResult.SUCCESS
                ? response.setMatchIndex(last).setNextIndex(last + 1).build()
                : response.build();
    }

    private static AppendEntriesRequestProto withoutCommit(AppendEntriesRequestProto request) {
        return request.toBuilder().setLeaderCommit(RaftLog.INVALID_LOG_INDEX).build();
    }

    /**
     * If the request has no {@code previousLog}, caps its commit index at its last entry. Such a request does not prove
     * that the rest of the follower's log matches the leader's, so it must not commit the rest.
     */
    private static AppendEntriesRequestProto withCappedCommitIndex(AppendEntriesRequestProto request) {
        if (request.hasPreviousLog()) {
            return request;
        }
        int count = request.getEntriesCount();
        long last = count == 0
                ? RaftLog.INVALID_LOG_INDEX
                : request.getEntries(count - 1).getIndex();
        return request.getLeaderCommit() <= last
                ? request
                : request.toBuilder().setLeaderCommit(last).build();
    }

    /**
     * Adjusts the next index of a rejected append, so that the leader resends only entries after the follower's commit
     * index. This is safe because the leader has all committed entries (Raft paper, section 5.4). Without the
     * adjustment, a follower whose log starts after a snapshot would ask for an earlier entry. The leader would
     * backtrack forever and never learn of the snapshot.
     */
    private static AppendEntriesReplyProto withNextIndex(AppendEntriesReplyProto reply) {
        return reply.getResult() == AppendResult.INCONSISTENCY && reply.getNextIndex() <= reply.getFollowerCommit()
                ? reply.toBuilder().setNextIndex(reply.getFollowerCommit() + 1).build()
                : reply;
    }

    /**
     * Installs a snapshot chunk. Once the complete snapshot has replaced the log, this method fails all pending
     * appends, because Ratis would never respond to them.
     */
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        requestLock.lock();
        try {
            learnCommitted(request);
            if (request.hasSnapshotChunk() && request.getSnapshotChunk().getRequestIndex() == 0) {
                IncomingSnapshots.deleteIncomplete(incomingDirectory(request.getServerRequest()));
            }
            InstallSnapshotReplyProto reply = server.installSnapshot(withConfigurationAtEnd(request));
            if (request.getSnapshotChunk().getDone() && reply.getResult() == InstallSnapshotResult.SUCCESS) {
                failPendingAppends();
            }
            return reply;
        } catch (IOException e) {
            // Ratis stores the snapshot's configuration, which can fail, after it has replaced the log.
            RaftLog log = division(request.getServerRequest()).getRaftLog();
            if (log.getSnapshotIndex()
                    == request.getSnapshotChunk().getTermIndex().getIndex()) {
                failPendingAppends();
            }
            throw e;
        } finally {
            requestLock.unlock();
        }
    }

    private void failPendingAppends() {
        IOException replaced = new IOException("a snapshot replaced the log");
        pendingReplies.values().forEach(response -> response.completeExceptionally(replaced));
    }

    /**
     * If the log contains the snapshot's last entry, commits up to that entry with a synthetic heartbeat. Ratis then
     * skips the snapshot and retains the following entries (Raft paper, figure 13: InstallSnapshot, step 6). Without
     * this commit, Ratis would install the snapshot, find its log longer than expected, and shut down on the next
     * entry.
     */
    private void learnCommitted(InstallSnapshotRequestProto request) throws IOException {
        TermIndex end = TermIndex.valueOf(request.getSnapshotChunk().getTermIndex());
        RaftLog log = division(request.getServerRequest()).getRaftLog();
        if (request.hasSnapshotChunk() && log.getLastCommittedIndex() < end.getIndex() && log.contains(end)) {
            await(truncation.handle((_, _) -> true), () -> true, "the log is not synced to disk");
            AppendEntriesRequestProto heartbeat = AppendEntriesRequestProto.newBuilder()
                    .setServerRequest(request.getServerRequest())
                    .setLeaderTerm(request.getLeaderTerm())
                    .setPreviousLog(end.toProto())
                    .setLeaderCommit(end.getIndex())
                    // Set the initializing flag, so that this synthetic heartbeat does not change whether the member
                    // may campaign.
                    .setInitializing(true)
                    .build();
            await(server.appendEntriesAsync(heartbeat), () -> true, "cannot apply the leader's commit index");
        }
    }

    /**
     * Removes the leader's Raft configuration from a snapshot chunk, unless the chunk completes a snapshot that this
     * follower needs. The follower must keep its own configuration until the snapshot is complete. Ratis would adopt
     * the configuration from any chunk, even one from a stale leader.
     */
    private InstallSnapshotRequestProto withConfigurationAtEnd(InstallSnapshotRequestProto request) throws IOException {
        RaftServer.Division division = division(request.getServerRequest());
        boolean isEnd = request.getSnapshotChunk().getDone()
                && request.getLeaderTerm() >= division.getInfo().getCurrentTerm()
                && division.getRaftLog().getLastCommittedIndex()
                        < request.getSnapshotChunk().getTermIndex().getIndex();
        return isEnd
                ? request
                : request.toBuilder().clearLastRaftConfigurationLogEntryProto().build();
    }

    /** Waits for the future; throws if {@code isWanted} becomes false or the timeout elapses. */
    private void await(CompletableFuture<?> future, BooleanSupplier isWanted, String problem) throws IOException {
        long end = syncDeadlineNanos();
        while (!future.isDone()) {
            if (!isWanted.getAsBoolean() || System.nanoTime() - end >= 0) {
                throw new IOException(problem);
            }
            awaitBriefly(future, problem);
        }
        if (future.isCompletedExceptionally()) {
            throw new IOException(problem, future.exceptionNow());
        }
    }

    private static void awaitBriefly(CompletableFuture<?> future, String problem) throws InterruptedIOException {
        try {
            future.get(PAUSE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return; // The caller checks the future's state.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(problem);
        }
    }

    private Path incomingDirectory(RaftRpcRequestProto request) throws IOException {
        return division(request)
                .getStateMachine()
                .getStateMachineStorage()
                .getTmpDir()
                .toPath();
    }

    private RaftServer.Division division(RaftRpcRequestProto request) throws IOException {
        return server.getDivision(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
    }

    private long syncDeadlineNanos() {
        return System.nanoTime() + syncTimeout.toNanos();
    }

    private static void complete(
            CompletableFuture<AppendEntriesReplyProto> response,
            AppendEntriesReplyProto reply,
            RaftLog log,
            long endNanos) {
        boolean isAcknowledgement = reply.getResult() == AppendResult.SUCCESS;
        if (!isAcknowledgement || log.getFlushIndex() >= reply.getMatchIndex()) {
            response.complete(reply);
        } else if (System.nanoTime() - endNanos >= 0) {
            response.completeExceptionally(new IOException("entry " + reply.getMatchIndex()
                    + " is not synced to disk; the last synced entry is " + log.getFlushIndex()));
        } else if (!response.isDone()) {
            LATER.execute(() -> complete(response, reply, log, endNanos));
        }
    }
}
