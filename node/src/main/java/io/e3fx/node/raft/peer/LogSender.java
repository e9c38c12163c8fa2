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
 * Sends the log to one follower while this member leads. The thread that has news for the follower sends them: after it has
 * put an entry into the log, has heard an answer that makes room for more, or has applied what is committed. Ratis' own
 * thread for this sender does heartbeats and snapshots. Thread-safe.
 */
final class LogSender extends LogAppenderBase {
    private static final Logger log = LoggerFactory.getLogger(LogSender.class);

    /** The time between two looks at the commit index while it moves; see {@link CommitNews}. */
    private static final long COMMIT_PAUSE_MS = 5;

    private final Parts parts;
    private final AtomicInteger news = new AtomicInteger();
    private volatile @Nullable Thread thread;

    // All guarded by this. No code that may take another lock is called under it.
    private final Deque<Sent> unanswered = new ArrayDeque<>();
    private long lastCall;

    /**
     * The number of the attempt to find the end of the follower's log. Answers to earlier attempts do not say where to go on.
     */
    private int round;

    /**
     * Whether the follower has confirmed in this round that its log agrees. Before that one request is on its way at a time.
     */
    private boolean isInStep;

    private boolean isInstalling;
    private final CommitNews commits = new CommitNews();

    /** Whether the sender's thread looks again after {@link #COMMIT_PAUSE_MS}, and need not be woken for a commit. */
    private volatile boolean isLookingSoon;

    /**
     * What a sender works with.
     *
     * @param member the follower
     * @param link the connection to it, for the log alone
     * @param pace how much is sent
     * @param measurements hears of what is sent and answered
     * @param closed hears when this sender has ended
     */
    record Parts(
            MemberId member,
            PeerLink link,
            LogSenders.Pace pace,
            Measurements measurements,
            Consumer<LogSender> closed) {}

    /** A request on its way. */
    private static final class Sent {
        private final int round;

        /** The Raft index of the first entry; invalid for a heartbeat. */
        private final long firstIndex;

        private final Timestamp time = Timestamp.currentTime();

        /** The message; let go of once it is sent, since it may be large. */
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
            isLookingSoon = false;
            if (hasCommitted()) {
                isLookingSoon = true;
            }
            if (snapshot == null) {
                sendNews();
            } else {
                install(snapshot);
            }
            long heartbeatMs = Math.max(1, getHeartbeatWaitTimeMs());
            long pauseMs = isLookingSoon ? Math.min(COMMIT_PAUSE_MS, heartbeatMs) : heartbeatMs;
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(pauseMs));
        }
    }

    /** Has the sender's thread look now. */
    private void wake() {
        LockSupport.unpark(thread);
    }

    private synchronized boolean hasCommitted() {
        return commits.look(getRaftLog().getLastCommittedIndex());
    }

    /** Tells the follower the commit index at once, because somebody there waits for it. */
    void tellCommit() {
        synchronized (this) {
            commits.hurry(getRaftLog().getLastCommittedIndex());
        }
        notifyLogAppender();
    }

    /** Tells the follower the commit index soon, with the next entry or without. */
    void committed() {
        if (!isLookingSoon) {
            isLookingSoon = true;
            wake();
        }
    }

    /**
     * Sends news; Ratis calls this whenever there may be some. A thread that holds Ratis' lock leaves the sending to the
     * sender's thread, because sending may need that lock.
     */
    @Override
    public void notifyLogAppender() {
        if (!Thread.holdsLock(getServer())) {
            try {
                sendNews();
            } catch (RaftLogIOException | RuntimeException e) {
                // The sender's thread meets the same failure, and Ratis handles it there.
                log.debug("not sent", e);
                wake();
            }
        } else if (hasAppendEntries()) {
            wake();
        }
    }

    /** Sends the news. One thread sends at a time; the others leave it their news, and never wait. */
    private void sendNews() throws RaftLogIOException {
        if (news.getAndIncrement() > 0) {
            return;
        }
        int seen = 1;
        try {
            while (seen > 0) {
                for (Sent next = next(); next != null; next = next()) {
                    send(next);
                }
                seen = news.addAndGet(-seen);
            }
        } finally {
            if (seen > 0) {
                news.set(0);
            }
        }
    }

    /** The same as in the base class, but with the configured interval instead of half the shortest election timeout. */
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
        return !unanswered.isEmpty();
    }

    /** The next message: a heartbeat, entries, or news of the commit index; null when none is due. */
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
        boolean isRoom = unanswered.size() < (isInStep ? parts.pace().mostUnanswered() : 1);
        boolean hasEntries = isRoom && hasAppendEntries();
        if (hasEntries && shouldInstallSnapshot() != null) {
            wake();
            return null;
        }
        // An answer under way asks again.
        boolean isCommitDue =
                unanswered.isEmpty() && commits.isDue(getFollower().getCommitIndex());
        if (!isHeartbeatDue && !hasEntries && !isCommitDue) {
            return null;
        }
        AppendEntriesRequestProto request = newAppendEntriesRequest(++lastCall, !hasEntries);
        return request == null ? null : noted(request);
    }

    private Sent noted(AppendEntriesRequestProto request) {
        commits.tell(request.getLeaderCommit());
        int count = request.getEntriesCount();
        Sent sent = new Sent(round, request);
        if (count > 0) {
            unanswered.add(sent);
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
                .whenComplete((reply, failure) -> answered(sent, reply, failure));
    }

    private void answered(Sent sent, byte @Nullable [] content, @Nullable Throwable failure) {
        AppendEntriesReplyProto reply;
        try {
            reply = content == null ? null : AppendEntriesReplyProto.parseFrom(content);
        } catch (InvalidProtocolBufferException e) {
            reply = null;
        }
        if (reply == null) {
            log.debug("no response", failure);
            parts.measurements().appendFailed(parts.member());
            // The sender's thread looks again with the next heartbeat.
            sendAgain(sent);
            return;
        }
        getFollower().updateLastRpcResponseTime();
        getFollower().updateLastRespondedAppendEntriesSendTime(sent.time);
        if (sent.isHeartbeat()) {
            parts.measurements().heartbeatAnswered(parts.member(), sent.elapsed());
        } else {
            parts.measurements().appendAnswered(parts.member(), sent.elapsed());
        }
        switch (reply.getResult()) {
            case SUCCESS -> succeeded(sent, reply);
            case INCONSISTENCY -> differs(sent, reply);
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
            unanswered.remove(sent);
            isInStep |= sent.round == round;
        }
        // Ratis' leader would wake all senders for this.
        getFollower().updateCommitIndex(reply.getFollowerCommit());
        if (getFollower().updateMatchIndex(reply.getMatchIndex())) {
            getFollower().updateNextIndex(reply.getMatchIndex() + 1);
            getLeaderState().onFollowerSuccessAppendEntries(getFollower());
        }
    }

    private synchronized void differs(Sent sent, AppendEntriesReplyProto reply) {
        if (sent.round == round) {
            goOnFrom(getNextIndexForInconsistency(sent.firstIndex, reply.getNextIndex()));
        }
    }

    /** Sends an unanswered request again, which may have arrived or not: sending it twice is harmless. */
    private synchronized void sendAgain(Sent sent) {
        if (!sent.isHeartbeat() && sent.round == round) {
            goOnFrom(Math.max(unanswered.getFirst().firstIndex, getFollower().getMatchIndex() + 1));
        }
    }

    private void goOnFrom(long nextIndex) {
        round++;
        isInStep = false;
        unanswered.clear();
        getFollower().setNextIndex(nextIndex);
    }

    /** Sends a snapshot piece by piece, and nothing else meanwhile: each piece tells the follower that there is a leader. */
    private void install(SnapshotInfo snapshot) throws InterruptedException {
        setInstalling(true);
        try {
            var pieces = newInstallSnapshotRequests(UUID.randomUUID().toString(), snapshot);
            for (InstallSnapshotRequestProto piece : pieces) {
                if (!isRunning()) {
                    return;
                }
                InstallSnapshotReplyProto reply = send(piece);
                if (!isTaken(reply)) {
                    return;
                }
                if (reply.getResult() == InstallSnapshotResult.ALREADY_INSTALLED) {
                    break; // Ratis offers the snapshot to every new voter, also to a learner that has caught up.
                }
            }
            getFollower().setSnapshotIndex(snapshot.getTermIndex().getIndex());
            getFollower().setAttemptedToInstallSnapshot();
        } catch (ExecutionException | InvalidProtocolBufferException | RuntimeException e) {
            log.warn("cannot send a snapshot to={}: {}", parts.member(), e.toString());
        } finally {
            setInstalling(false);
        }
    }

    private synchronized void setInstalling(boolean isInstalling) {
        this.isInstalling = isInstalling;
        if (isInstalling) {
            round++;
            isInStep = false;
            unanswered.clear();
        }
    }

    private InstallSnapshotReplyProto send(InstallSnapshotRequestProto piece)
            throws InterruptedException, ExecutionException, InvalidProtocolBufferException {
        getFollower().updateLastRpcSendTime(false);
        CompletableFuture<byte[]> answer = parts.link().call(PeerCalls.SNAPSHOT, piece.toByteArray());
        InstallSnapshotReplyProto reply = InstallSnapshotReplyProto.parseFrom(answer.get());
        getFollower().updateLastRpcResponseTime();
        return reply;
    }

    private boolean isTaken(InstallSnapshotReplyProto reply) {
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
        parts.closed().accept(this);
        return stopped;
    }

    @Override
    public synchronized long getCallId() {
        return lastCall;
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return Comparator.naturalOrder();
    }
}
