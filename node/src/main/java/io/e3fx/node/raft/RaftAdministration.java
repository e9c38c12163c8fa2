package io.e3fx.node.raft;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Administration;
import io.e3fx.node.machine.Heap;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.NotPossibleException;
import io.e3fx.node.machine.RaftDetails;
import io.e3fx.node.raft.peer.LogSenders;
import io.e3fx.node.raft.peer.PeerLinks;
import io.e3fx.node.raft.peer.RatisPeers;
import io.e3fx.node.raft.settings.RaftSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link Administration} on the embedded Ratis server. Followers forward leadership transfers to the leader.
 * Thread-safe.
 */
final class RaftAdministration implements Administration {
    /**
     * The maximum number of entries by which a member may lag and still receive leadership. The lag is limited because
     * writes are blocked while that member catches up.
     */
    private static final long MAX_ENTRIES_BEHIND = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(RaftAdministration.class);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final RaftConsensus consensus;
    private final Parts parts;
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private final Executor later = CompletableFuture.delayedExecutor(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);

    record Parts(
            ReplicatedState machine,
            LogSenders senders,
            PeerLinks links,
            GroupCommit commits,
            RaftSettings.Timing timing) {}

    RaftAdministration(RaftConsensus consensus, Parts parts) {
        this.consensus = consensus;
        this.parts = parts;
    }

    @Override
    public RaftDetails details() {
        RaftServer.Division division = consensus.division();
        RaftLog log = division.getRaftLog();
        TermIndex last = log.getLastEntryTermIndex();
        SnapshotInfo snapshot = parts.machine().getLatestSnapshot();
        boolean leads = division.getInfo().isLeader();
        return new RaftDetails(
                new RaftDetails.Log(
                        log.getStartIndex(),
                        last == null ? log.getSnapshotIndex() : last.getIndex(),
                        log.getFlushIndex(),
                        log.getLastCommittedIndex(),
                        parts.machine().applied().raftIndex(),
                        snapshot == null ? RaftLog.INVALID_LOG_INDEX : snapshot.getIndex()),
                new RaftDetails.Proposals(
                        parts.commits().pending(), parts.commits().failed()),
                consensus.leaderChanges(),
                leads ? parts.senders().followers(division.getRaftConf()) : List.of());
    }

    @Override
    public CompletableFuture<Snapshot> takeSnapshot() {
        return parts.machine().snapshotNow();
    }

    @Override
    public CompletableFuture<Reclaimed> reclaimDisk() {
        RaftServer.Division division = consensus.division();
        Path logFolder =
                division.getRaftStorage().getStorageDir().getCurrentDir().toPath();
        var reclaimed = parts.machine().reclaimDisk(division.getRaftLog(), logFolder);
        var _ = reclaimed.whenComplete((_, _) -> releaseMemory());
        return reclaimed;
    }

    /** An idle G1 never collects, and a concurrent collection would leave a few live objects in most regions. */
    private void releaseMemory() {
        long keyBytes = parts.machine().applied().state().bytes();
        if (Heap.deservesFullCollection(keyBytes, Runtime.getRuntime().totalMemory())) {
            System.gc();
        }
    }

    @Override
    public CompletableFuture<Leadership> makeLeader(MemberId member) {
        long deadline = System.nanoTime() + parts.timing().requestTimeout().toNanos();
        CompletableFuture<Leadership> result = new CompletableFuture<>();
        var _ = forwardToLeader(member).whenComplete((done, failure) -> {
            // After a timeout the transfer may still have happened, so check who the leader is.
            if (failure == null || failure.getCause() instanceof TimeoutException) {
                awaitLeader(member, deadline, result);
            } else {
                // Clients see the message, and that of the wrapper begins with a class name.
                result.completeExceptionally(failure instanceof CompletionException ? failure.getCause() : failure);
            }
        });
        return result;
    }

    private CompletableFuture<Void> forwardToLeader(MemberId member) {
        RaftServer.Division division = consensus.division();
        RaftPeerId leader = division.getInfo().getLeaderId();
        if (leader == null) {
            return notPossible("this member has no leader");
        }
        if (leader.equals(division.getId())) {
            return transferLeadership(member);
        }
        return RatisPeers.memberId(leader)
                .map(id -> parts.links()
                        .transferLeadership(id, member, parts.timing().requestTimeout()))
                .orElseGet(() -> notPossible("the leader is not a member"));
    }

    /** Waits until the target is the leader, and confirms with a read barrier that it is ready. */
    private void awaitLeader(MemberId member, long deadline, CompletableFuture<Leadership> result) {
        boolean isLeader =
                consensus.leadership().leader().filter(member::equals).isPresent();
        if (!isLeader && System.nanoTime() < deadline) {
            later.execute(() -> awaitLeader(member, deadline, result));
            return;
        }
        var _ = consensus.readBarrier().whenComplete((applied, failure) -> {
            Leadership now = consensus.leadership();
            if (failure == null && now.leader().filter(member::equals).isPresent()) {
                result.complete(now);
            } else {
                result.completeExceptionally(
                        new TimeoutException("member " + member + " did not become the leader in time"));
            }
        });
    }

    /**
     * Transfers leadership from this member to {@code member}. Completes when this member is no longer the leader; the
     * target has usually been elected by then. Fails with {@link NotPossibleException} if leadership is unchanged.
     */
    CompletableFuture<Void> transferLeadership(MemberId member) {
        RaftServer.Division division = consensus.division();
        DivisionInfo info = division.getInfo();
        if (!info.isLeaderReady()) {
            return notPossible("the member that received the request is not the leader");
        }
        RaftPeerId target = RaftPeerId.valueOf(member.text());
        if (target.equals(division.getId())) {
            return CompletableFuture.completedFuture(null);
        }
        RaftDetails details = details();
        List<RaftDetails.Follower> followers = details.followers().stream()
                .filter(one -> one.member().equals(member))
                .toList();
        if (followers.isEmpty()) {
            return notPossible("not a voting member: " + member);
        }
        RaftDetails.Follower follower = followers.getFirst();
        boolean isSilent = follower.sinceResponse().compareTo(parts.timing().electionTimeout()) > 0;
        if (isSilent || !parts.senders().isReachable(member)) {
            return notPossible("member " + member + " is not responding to the leader");
        }
        long behind = details.log().last() - follower.matchIndex();
        if (behind > MAX_ENTRIES_BEHIND) {
            return notPossible("member " + member + " is " + behind + " entries behind");
        }
        return transfer(division, target);
    }

    /** Transfers leadership to the most up-to-date candidate that is responding. */
    CompletableFuture<Void> transferLeadership(Set<MemberId> candidates) {
        Comparator<RaftDetails.Follower> later = Comparator.comparingLong(RaftDetails.Follower::matchIndex);
        return details().followers().stream()
                .filter(follower -> candidates.contains(follower.member()))
                .filter(follower -> follower.sinceResponse().compareTo(Duration.ofSeconds(1)) < 0)
                .max(later)
                .map(follower -> transferLeadership(follower.member()))
                .orElseGet(() -> CompletableFuture.failedFuture(
                        new IllegalStateException("no other voting member is responding")));
    }

    private CompletableFuture<Void> transfer(RaftServer.Division division, RaftPeerId target) {
        TransferLeadershipRequest request = new TransferLeadershipRequest(
                clientId,
                division.getId(),
                division.getGroup().getGroupId(),
                callIds.incrementAndGet(),
                target,
                parts.timing().appendTimeout().toMillis());
        try {
            return division.getRaftServer()
                    .transferLeadershipAsync(request)
                    .handle((reply, failure) -> failure == null ? reply.getException() : failure)
                    .thenCompose(failure -> transferred(division, target, failure));
        } catch (IOException e) {
            return transferred(division, target, e);
        }
    }

    /**
     * Returns the result of a leadership transfer. The transfer counts as successful if this member is no longer the
     * leader, because Ratis may report a failure when the election is merely slow.
     */
    private static CompletableFuture<Void> transferred(
            RaftServer.Division division, RaftPeerId target, @Nullable Throwable failure) {
        if (failure == null || !division.getInfo().isLeader()) {
            return CompletableFuture.completedFuture(null);
        }
        LOG.info("leadership transfer failed member={} cause={}", target, failure.getMessage());
        return notPossible("member " + target + " did not take over, so the leader is unchanged");
    }

    private static CompletableFuture<Void> notPossible(String reason) {
        return CompletableFuture.failedFuture(new NotPossibleException(reason));
    }
}
