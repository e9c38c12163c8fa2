package io.e3fx.node.raft;

import io.e3fx.node.cluster.ClusterId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.peer.Timeouts;
import io.e3fx.node.raft.members.KnownMembers;
import io.e3fx.node.raft.members.RatisControl;
import io.e3fx.node.raft.peer.PeerCallHandler;
import io.e3fx.node.raft.peer.PeerLinks;
import io.e3fx.node.raft.peer.PeerMessages.Handshake;
import io.e3fx.node.raft.peer.PeerMessages.Term;
import io.e3fx.node.raft.settings.RaftSettings;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements linearizable reads. Uses the leader's commit index if the leader can quickly confirm its leadership, and
 * otherwise commits a no-op through the log. Thread-safe and non-blocking.
 */
final class QuorumReads implements LeadershipCheck.Peers {
    private static final Logger log = LoggerFactory.getLogger(QuorumReads.class);

    /**
     * To confirm its leadership, the leader first asks only some of the voters. If they have not confirmed it within
     * this time, it also asks the remaining voters.
     */
    private static final Duration SLOW = Duration.ofMillis(5);

    private final RaftSettings.Self self;
    private final Parts parts;
    private final Duration readIndexTimeout;
    private final LeadershipCheck proof;
    private final Timeouts timeouts = new Timeouts();
    private final SharedCall<Applied> barriers = new SharedCall<>(this::awaitByReadIndex);

    /**
     * The requests for each voter's current term. Only one per voter is in flight, so that an unresponsive voter is not
     * flooded. The map stays small, with at most one entry per member ever added.
     */
    private final Map<MemberId, SharedCall<Term>> termRequests = new ConcurrentHashMap<>();

    /**
     * The dependencies of linearizable reads.
     *
     * @param readThroughLog the fallback, which completes when a no-op command has been applied
     */
    record Parts(
            ClusterId clusterId,
            KnownMembers known,
            RatisControl control,
            PeerLinks links,
            ReplicatedState machine,
            Supplier<CompletableFuture<Applied>> readThroughLog) {}

    /**
     * Creates an instance.
     *
     * @param readIndexTimeout how long a read may take to obtain the leader's read index and wait until it is applied.
     *     After this time, the read commits a no-op through the Raft log instead
     */
    QuorumReads(RaftSettings.Self self, Parts parts, Duration readIndexTimeout) {
        this.self = self;
        this.parts = parts;
        this.readIndexTimeout = readIndexTimeout;
        this.proof = new LeadershipCheck(self.member(), parts.control()::configuration, this);
    }

    /** See {@link io.e3fx.node.machine.Consensus#readBarrier}. */
    CompletableFuture<Applied> await() {
        return barriers.call().exceptionallyCompose(failure -> {
            log.debug("falling back to a read through the Raft log", failure);
            return parts.readThroughLog().get();
        });
    }

    private CompletableFuture<Applied> awaitByReadIndex() {
        long end = System.nanoTime() + readIndexTimeout.toNanos();
        return timeouts.orTimeout(leaderReadIndex(), readIndexTimeout)
                .thenCompose(index -> timeouts.orTimeout(
                        parts.machine().awaitApplied(index), Duration.ofNanos(end - System.nanoTime())));
    }

    private CompletableFuture<Long> leaderReadIndex() {
        Optional<MemberId> leader = parts.control().leader();
        if (leader.isEmpty()) {
            return CompletableFuture.failedFuture(new NotCommittedException("there is no leader"));
        }
        MemberId id = leader.get();
        return id.equals(self.member()) ? readIndex() : parts.links().readIndex(id, handshake(id), readIndexTimeout);
    }

    /** Serves a read index request; see {@link PeerCallHandler.Leader#readIndex}. */
    CompletableFuture<Long> readIndex() {
        try {
            return confirmedReadIndex();
        } catch (RuntimeException e) {
            // The call can throw while this member is starting or stopping.
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<Long> confirmedReadIndex() {
        // Read the term first, so that the leadership check and the commit index cannot be from an earlier term. If the
        // voters then confirm that no later term exists, both belong to this term.
        long term = parts.control().term();
        if (!parts.control().isReadyLeader()) {
            return CompletableFuture.failedFuture(new NotCommittedException("this member is not the leader"));
        }
        long index = parts.control().committedIndex();
        return proof.confirm(term).thenApply(_ -> index);
    }

    @Override
    public CompletableFuture<Term> term(MemberId voter) {
        return termRequests
                .computeIfAbsent(
                        voter,
                        _ -> new SharedCall<>(() -> parts.links().term(voter, handshake(voter), readIndexTimeout)))
                .call();
    }

    @Override
    public void ifSlow(CompletableFuture<?> proof, Runnable action) {
        timeouts.ifIncomplete(proof, SLOW, action);
    }

    @Override
    public boolean isFrom(MemberId voter, Term response) {
        return response.member().equals(voter)
                && parts.known()
                        .dataIdOf(voter)
                        .filter(response.dataId()::equals)
                        .isPresent();
    }

    private Handshake handshake(MemberId to) {
        return new Handshake(parts.clusterId(), self.member(), self.dataId(), to);
    }
}
