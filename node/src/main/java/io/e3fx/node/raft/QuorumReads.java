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
import io.e3fx.node.raft.peer.PeerMessages.Introduction;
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
 * Gives reads a state with all that was answered before they began. It takes the leader's commit index where the leader
 * quickly proves that it leads, and else a command through the log that changes nothing. Thread-safe; nothing blocks.
 */
final class QuorumReads implements LeaderProof.Peers {
    private static final Logger log = LoggerFactory.getLogger(QuorumReads.class);

    /** After this time the leader asks the voters that it left out, too. */
    private static final Duration SLOW = Duration.ofMillis(5);

    private final RaftSettings.Self self;
    private final Parts parts;
    private final Duration quick;
    private final LeaderProof proof;
    private final Timeouts timeouts = new Timeouts();
    private final SharedCall<Applied> barriers = new SharedCall<>(this::byLeadersIndex);

    /**
     * One question at most is under way to each voter, so a silent voter is not asked over and over. There are as many as
     * there were members.
     */
    private final Map<MemberId, SharedCall<Term>> questions = new ConcurrentHashMap<>();

    /**
     * What the reads work with.
     *
     * @param clusterId the cluster of this member and its voters
     * @param known the members, and their data directories
     * @param control of Ratis
     * @param links calls to the others
     * @param machine applies what is committed
     * @param throughLog the way that is always open: completes when a command that changes nothing was applied
     */
    record Parts(
            ClusterId clusterId,
            KnownMembers known,
            RatisControl control,
            PeerLinks links,
            ReplicatedState machine,
            Supplier<CompletableFuture<Applied>> throughLog) {}

    /**
     * Creates it.
     *
     * @param quick how long the questions, and then the applying of what is committed, may take together; after that the read
     *     goes through the log
     */
    QuorumReads(RaftSettings.Self self, Parts parts, Duration quick) {
        this.self = self;
        this.parts = parts;
        this.quick = quick;
        this.proof = new LeaderProof(self.member(), parts.control()::configuration, this);
    }

    /** See {@link io.e3fx.node.machine.Consensus#readBarrier}. */
    CompletableFuture<Applied> await() {
        return barriers.ask().exceptionallyCompose(failure -> {
            log.debug("falling back to a read through the Raft log", failure);
            return parts.throughLog().get();
        });
    }

    private CompletableFuture<Applied> byLeadersIndex() {
        long end = System.nanoTime() + quick.toNanos();
        return timeouts.limit(leadersIndex(), quick)
                .thenCompose(index ->
                        timeouts.limit(parts.machine().appliedUpTo(index), Duration.ofNanos(end - System.nanoTime())));
    }

    private CompletableFuture<Long> leadersIndex() {
        Optional<MemberId> leader = parts.control().leader();
        if (leader.isEmpty()) {
            return CompletableFuture.failedFuture(new NotCommittedException("there is no leader"));
        }
        MemberId id = leader.get();
        return id.equals(self.member()) ? readIndex() : parts.links().readIndex(id, introduction(id), quick);
    }

    /** Answers a member that follows this one; see {@link PeerCallHandler.Leader#readIndex}. */
    CompletableFuture<Long> readIndex() {
        try {
            return provedIndex();
        } catch (RuntimeException e) {
            // This member starts or ends.
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<Long> provedIndex() {
        // First the term: the voters then tell whether there is a leader of a later one.
        long term = parts.control().term();
        if (!parts.control().leads()) {
            return CompletableFuture.failedFuture(new NotCommittedException("this member is not the leader"));
        }
        long index = parts.control().committedIndex();
        return proof.confirm(term).thenApply(_ -> index);
    }

    @Override
    public CompletableFuture<Term> term(MemberId voter) {
        return questions
                .computeIfAbsent(
                        voter, _ -> new SharedCall<>(() -> parts.links().term(voter, introduction(voter), quick)))
                .ask();
    }

    @Override
    public void ifSlow(CompletableFuture<?> proof, Runnable action) {
        timeouts.ifIncomplete(proof, SLOW, action);
    }

    @Override
    public boolean isOf(MemberId voter, Term answer) {
        return answer.member().equals(voter)
                && parts.known().dataOf(voter).filter(answer.data()::equals).isPresent();
    }

    private Introduction introduction(MemberId to) {
        return new Introduction(parts.clusterId(), self.member(), self.data(), to);
    }
}
