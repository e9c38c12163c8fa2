package io.e3fx.node.raft.peer;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.peer.PeerLink;
import io.e3fx.node.raft.settings.Measurements;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates the log to one follower while this member is the leader. Ratis's appender thread sends heartbeats and
 * snapshots. Entries and commit indexes do not wait for that thread. They are sent by whichever thread has just
 * appended an entry, received a response or applied committed entries. Thread-safe.
 */
final class LogSender extends LogAppenderBase {
    private static final Logger log = LoggerFactory.getLogger(LogSender.class);

    /** How often the commit index is checked while it is advancing; see {@link CommitNotifications}. */
    private static final long COMMIT_PAUSE_MS = 5;

    private final Parts parts;
    private final AtomicInteger pendingSignals = new AtomicInteger();
    private volatile @Nullable Thread thread;

    // The following fields are guarded by this. While holding this lock, never call code that may take another lock.
    private final Deque<Sent> inFlight = new ArrayDeque<>();
    private long lastCallId;

    /**
     * The replication round, incremented whenever replication restarts from another index. A response from an earlier
     * round is stale and must not reset the follower's next index.
     */
    private int round;

    /**
     * Whether the follower has confirmed, in the current replication round, that its log matches the leader's. Until it
     * has, only one request is in flight at a time.
     */
    private boolean isLogMatched;

    /** The logged reason why snapshots fail, or empty. Only the appender thread uses it. */
    private String snapshotFailure = "";

    private boolean isInstalling;
    private final CommitNotifications commits = new CommitNotifications();

    /**
     * Whether the appender thread is already due to wake up within {@link #COMMIT_PAUSE_MS}. If so, a commit does not
     * need to wake it.
     */
    private volatile boolean isWakingSoon;

    /**
     * A sender's dependencies.
     *
     * @param member the follower
     * @param link a connection used only for replication
     * @param onClose notified when the sender stops
     */
    record Parts(
            MemberId member,
            PeerLink link,
            LogSenders.Pace pace,
            Measurements measurements,
            Consumer<LogSender> onClose) {}

    /** An in-flight request. */
    private static final class Sent {
        private final int round;

        /** The Raft index of the request's first entry, or {@code INVALID_LOG_INDEX} for a heartbeat. */
        private final long firstIndex;

        private final Timestamp time = Timestamp.currentTime();

        /** The encoded request. It may be large, so the reference is dropped once the request has been sent. */
        private byte[] content;

        Sent(int round, AppendEntriesRequestProto request) {
            this.round = round;
            this.content = request.toByteArray();
            this.firstIndex = request.getEntriesCount() == 0
                    ? RaftLog.INVALID_LOG_INDEX
                    : request.getEntries(0).getIndex();
        }

        boolean isHeartbeat() {
            return firstIndex == RaftLog.INVALID_LOG_INDEX;
        }

        Duration elapsed() {
            return Duration.ofNanos(time.elapsedTime().toLong(TimeUnit.NANOSECONDS));
        }
    }

    LogSender(RaftServer.Division server, LeaderState state, FollowerInfo follower, Parts parts) {
        super(server, state, follower);
        this.parts = parts;
    }

    MemberId member() {
        return parts.member();
    }

    PeerLink link() {
        return parts.link();
    }

    @Override
    public void run() throws InterruptedException, RaftLogIOException {
        thread = Thread.currentThread();
        while (isRunning()) {
            SnapshotInfo snapshot = parts.link().isReachable() ? shouldInstallSnapshot() : null;
            isWakingSoon = false;
            if (hasCommitAdvanced()) {
                isWakingSoon = true;
            }
            if (snapshot == null) {
                sendPending();
            } else {
                install(snapshot);
            }
            long heartbeatMs = Math.max(1, getHeartbeatWaitTimeMs());
            long pauseMs = isWakingSoon ? Math.min(COMMIT_PAUSE_MS, heartbeatMs) : heartbeatMs;
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(pauseMs));
        }
    }

    private void wake() {
        LockSupport.unpark(thread);
    }

    private synchronized boolean hasCommitAdvanced() {
        return commits.sample(getRaftLog().getLastCommittedIndex());
    }

    /** Sends the commit index immediately, because a request on the follower is waiting for it. */
    void sendCommitNow() {
        synchronized (this) {
            commits.makeDue(getRaftLog().getLastCommittedIndex());
        }
        notifyLogAppender();
    }

    /** Sends the commit index soon, with the next entry or in a separate message. */
    void committed() {
        if (!isWakingSoon) {
            isWakingSoon = true;
            wake();
        }
    }

    /**
     * Sends any pending entries or commit index. Sending may need Ratis's server lock. If the caller holds that lock,
     * this method leaves the sending to the appender thread.
     */
    @Override
    public void notifyLogAppender() {
        if (!Thread.holdsLock(getServer())) {
            try {
                sendPending();
            } catch (RaftLogIOException | RuntimeException e) {
                // Let the appender thread retry. It will get the same exception, and Ratis handles exceptions on that
                // thread.
                log.debug("not sent", e);
                wake();
            }
        } else if (hasAppendEntries()) {
            wake();
        }
    }

    /**
     * Sends pending updates. If another thread is already sending, returns immediately and lets that thread send them.
     */
    private void sendPending() throws RaftLogIOException {
        if (pendingSignals.getAndIncrement() > 0) {
            return;
        }
        int seen = 1;
        try {
            while (seen > 0) {
                for (Sent next = next(); next != null; next = next()) {
                    send(next);
                }
                seen = pendingSignals.addAndGet(-seen);
            }
        } finally {
            if (seen > 0) {
                pendingSignals.set(0);
            }
        }
    }

    /**
     * Returns the time until the next heartbeat, based on the configured heartbeat interval. The base class would use
     * half the minimum election timeout.
     */
    @Override
    public long getHeartbeatWaitTimeMs() {
        long ratisWaitMs = super.getHeartbeatWaitTimeMs();
        long intervalMs = parts.pace().heartbeat().toMillis();
        long sinceResponseMs = getFollower().getLastRpcResponseTime().elapsedTimeMs();
        long sinceHeartbeatMs = getFollower().getLastHeartbeatSendTime().elapsedTimeMs();
        long waitMs = Math.max(intervalMs - sinceResponseMs, intervalMs / 2 - sinceHeartbeatMs);
        return Math.min(ratisWaitMs, waitMs);
    }

    @Override
    public synchronized boolean hasPendingDataRequests() {
        return !inFlight.isEmpty();
    }

    /** Returns the next message (a heartbeat, entries or a commit index update), or null if none is due. */
    private synchronized @Nullable Sent next() throws RaftLogIOException {
        if (!isRunning() || isInstalling) {
            return null;
        }
        boolean isHeartbeatDue = getHeartbeatWaitTimeMs() <= 0;
        if (!parts.link().isReachable()) {
            if (isHeartbeatDue) {
                getFollower().updateLastRpcSendTime(true);
                parts.measurements().appendFailed(parts.member());
            }
            return null;
        }
        boolean hasCapacity = inFlight.size() < (isLogMatched ? parts.pace().maxInFlight() : 1);
        boolean hasEntries = hasCapacity && hasAppendEntries();
        if (hasEntries && shouldInstallSnapshot() != null) {
            wake();
            return null;
        }
        // While a request is in flight, do not send a separate message just for the commit index. This check runs again
        // when the response arrives.
        boolean isCommitDue = inFlight.isEmpty() && commits.isDue(getFollower().getCommitIndex());
        if (!isHeartbeatDue && !hasEntries && !isCommitDue) {
            return null;
        }
        AppendEntriesRequestProto request = newAppendEntriesRequest(++lastCallId, !hasEntries);
        return request == null ? null : track(request);
    }

    private Sent track(AppendEntriesRequestProto request) {
        commits.markSent(request.getLeaderCommit());
        int count = request.getEntriesCount();
        Sent sent = new Sent(round, request);
        if (count > 0) {
            inFlight.add(sent);
            getFollower().increaseNextIndex(request.getEntries(count - 1).getIndex() + 1);
        }
        resetHeartbeatTrigger();
        getFollower().updateLastRpcSendTime(count == 0);
        return sent;
    }

    private void send(Sent sent) {
        byte[] content = sent.content;
        sent.content = new byte[0];
        if (!sent.isHeartbeat()) {
            parts.measurements().appendSent(parts.member(), content.length);
        }
        var _ = parts.link()
                .call(PeerCalls.APPEND, content)
                .whenComplete((reply, failure) -> onResponse(sent, reply, failure));
    }

    private void onResponse(Sent sent, byte @Nullable [] content, @Nullable Throwable failure) {
        AppendEntriesReplyProto reply;
        try {
            reply = content == null ? null : AppendEntriesReplyProto.parseFrom(content);
        } catch (InvalidProtocolBufferException e) {
            reply = null;
        }
        if (reply == null) {
            log.debug("no response", failure);
            parts.link().redialIfRejected(failure);
            parts.measurements().appendFailed(parts.member());
            // The appender thread retries with the next heartbeat.
            sendAgain(sent);
            return;
        }
        getFollower().updateLastRpcResponseTime();
        getFollower().updateLastRespondedAppendEntriesSendTime(sent.time);
        if (sent.isHeartbeat()) {
            parts.measurements().heartbeatResponded(parts.member(), sent.elapsed());
        } else {
            parts.measurements().appendResponded(parts.member(), sent.elapsed());
        }
        switch (reply.getResult()) {
            case SUCCESS -> succeeded(sent, reply);
            case INCONSISTENCY -> onInconsistency(sent, reply);
            case NOT_LEADER, UNRECOGNIZED -> {
                sendAgain(sent);
                if (onFollowerTerm(reply.getTerm())) {
                    return;
                }
            }
        }
        getLeaderState().onAppendEntriesReply(this, reply);
        notifyLogAppender();
    }

    private void succeeded(Sent sent, AppendEntriesReplyProto reply) {
        synchronized (this) {
            inFlight.remove(sent);
            isLogMatched |= sent.round == round;
        }
        // Update the follower's indexes directly. Updating them through Ratis's LeaderState would wake the senders of
        // all followers.
        getFollower().updateCommitIndex(reply.getFollowerCommit());
        if (getFollower().updateMatchIndex(reply.getMatchIndex())) {
            getFollower().updateNextIndex(reply.getMatchIndex() + 1);
            getLeaderState().onFollowerSuccessAppendEntries(getFollower());
        }
    }

    private synchronized void onInconsistency(Sent sent, AppendEntriesReplyProto reply) {
        if (sent.round == round) {
            resumeFrom(getNextIndexForInconsistency(sent.firstIndex, reply.getNextIndex()));
        }
    }

    /**
     * Schedules a failed request to be resent. The follower may have received the original, but a duplicate is
     * harmless.
     */
    private synchronized void sendAgain(Sent sent) {
        if (!sent.isHeartbeat() && sent.round == round) {
            resumeFrom(Math.max(inFlight.getFirst().firstIndex, getFollower().getMatchIndex() + 1));
        }
    }

    private void resumeFrom(long nextIndex) {
        round++;
        isLogMatched = false;
        inFlight.clear();
        getFollower().setNextIndex(nextIndex);
    }

    /**
     * Sends a snapshot in chunks. Nothing else is sent during the transfer. Heartbeats are not needed, because each
     * chunk acts as one.
     */
    private void install(SnapshotInfo snapshot) throws InterruptedException {
        setInstalling(true);
        try {
            var chunks = newInstallSnapshotRequests(UUID.randomUUID().toString(), snapshot);
            for (InstallSnapshotRequestProto chunk : chunks) {
                if (!isRunning()) {
                    return;
                }
                InstallSnapshotReplyProto reply = send(chunk);
                if (!isAccepted(reply)) {
                    return;
                }
                if (reply.getResult() == InstallSnapshotResult.ALREADY_INSTALLED) {
                    break; // Ratis offers a snapshot to every new voter, even one that caught up as a learner.
                }
            }
            getFollower().setSnapshotIndex(snapshot.getTermIndex().getIndex());
            getFollower().setAttemptedToInstallSnapshot();
            snapshotFailure = "";
        } catch (ExecutionException | InvalidProtocolBufferException | RuntimeException e) {
            if (!e.toString().equals(snapshotFailure)) {
                snapshotFailure = e.toString();
                log.warn("cannot send a snapshot to={}: {}", parts.member(), snapshotFailure);
            }
            // Every new entry wakes this thread, so parking would not delay the next attempt.
            Thread.sleep(parts.pace().heartbeat());
        } finally {
            setInstalling(false);
        }
    }

    private synchronized void setInstalling(boolean isInstalling) {
        this.isInstalling = isInstalling;
        if (isInstalling) {
            round++;
            isLogMatched = false;
            inFlight.clear();
        }
    }

    private InstallSnapshotReplyProto send(InstallSnapshotRequestProto chunk)
            throws InterruptedException, ExecutionException, InvalidProtocolBufferException {
        getFollower().updateLastRpcSendTime(false);
        CompletableFuture<byte[]> response = parts.link()
                .call(PeerCalls.SNAPSHOT, chunk.toByteArray())
                .whenComplete((_, failure) -> parts.link().redialIfRejected(failure));
        InstallSnapshotReplyProto reply = InstallSnapshotReplyProto.parseFrom(response.get());
        getFollower().updateLastRpcResponseTime();
        return reply;
    }

    private boolean isAccepted(InstallSnapshotReplyProto reply) {
        return switch (reply.getResult()) {
            case SUCCESS, IN_PROGRESS, ALREADY_INSTALLED, SNAPSHOT_INSTALLED -> true;
            case NOT_LEADER -> {
                onFollowerTerm(reply.getTerm());
                yield false;
            }
            case CONF_MISMATCH, SNAPSHOT_UNAVAILABLE, SNAPSHOT_EXPIRED, UNRECOGNIZED -> false;
        };
    }

    @Override
    public CompletableFuture<LifeCycle.State> stopAsync() {
        CompletableFuture<LifeCycle.State> stopped = super.stopAsync();
        parts.onClose().accept(this);
        return stopped;
    }

    @Override
    public synchronized long getCallId() {
        return lastCallId;
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return Comparator.naturalOrder();
    }
}
