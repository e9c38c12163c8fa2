package io.e3fx.node.lease;

import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.LeaseTimes;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Leases;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Response;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The leader's part in leases; that of another member answers with {@link NotCommittedException}. A new leader begins the time of all
 * leases anew by an entry of the log, behind which nothing counts that an earlier leader has found over. Thread-safe.
 */
public final class Lessor implements LeaseTimes {
    /** As in etcd, where it cannot be configured either. */
    public static final Duration CHECKPOINT_INTERVAL = Duration.ofMinutes(5);

    private final Consensus consensus;
    private final InstantSource clock;
    private final Deadlines deadlines;

    /** The term in which this member leads and counts; 0 for none. */
    private volatile long term;

    private volatile CompletableFuture<?> proposed = CompletableFuture.completedFuture(null);
    private volatile CompletableFuture<?> checkpointing = CompletableFuture.completedFuture(null);

    /**
     * The leases that have, or may still get, a checkpoint of this member, with the number of the proposal. Its lock orders the
     * proposals: those of one member are applied in order or not at all, so no checkpoint overtakes the entry that clears it.
     */
    private final Map<Long, Long> checkpointed = new ConcurrentHashMap<>();

    // Guarded by checkpointed.
    private long checkpointProposals;

    /**
     * Counts nothing before the first {@link #tick}.
     *
     * @param clock stamps what is proposed
     * @param nanoTime a monotonic clock, which tells when leases end
     */
    public Lessor(Consensus consensus, InstantSource clock, LongSupplier nanoTime) {
        this.consensus = consensus;
        this.clock = clock;
        this.deadlines = new Deadlines(nanoTime);
    }

    /** Proposes what is due, if this member leads. Must be called every half a second, never two at a time. */
    public void tick() {
        Leadership leadership = consensus.leadership();
        Applied applied = consensus.applied();
        // Until then entries of earlier terms may be missing.
        boolean leads = leadership.role() == Leadership.Role.LEADER && applied.raftTerm() == leadership.raftTerm();
        if (!leads) {
            return;
        }
        V3Leases leases = applied.state().v3().leases();
        deadlines.follow(leases);
        if (!proposed.isDone()) {
            return;
        }
        if (term != leadership.raftTerm()) {
            begin(leadership.raftTerm(), leases);
            return;
        }
        List<V3Leases.Run> over = deadlines.over(leases);
        if (!over.isEmpty()) {
            proposed = propose(new V3Request.LeaseExpire(over));
        }
    }

    /**
     * Proposes the checkpoints that are due, if this member leads. To be called after {@link #tick}, on its thread, and only if all
     * members know {@link io.e3fx.node.machine.DataFormat#THREE}.
     *
     * @param interval the time without a renewal or a checkpoint after which a lease gets one; whole seconds
     */
    public void checkpoint(Duration interval) {
        Applied applied = consensus.applied();
        V3Leases leases = applied.state().v3().leases();
        checkpointed.keySet().retainAll(leases.byId().keySet());
        if (consensus.leadership().role() != Leadership.Role.LEADER
                || applied.raftTerm() != term
                || !checkpointing.isDone()) {
            return;
        }
        synchronized (checkpointed) {
            long number = ++checkpointProposals;
            List<V3Leases.Checkpoint> due = deadlines.checkpoints(leases, interval, id -> checkpointed.put(id, number));
            if (!due.isEmpty()) {
                checkpointing = propose(new V3Request.LeaseCheckpoint(due));
            }
        }
    }

    private void begin(long newTerm, V3Leases leases) {
        if (leases.byId().isEmpty()) {
            term = newTerm;
            return;
        }
        proposed = propose(new V3Request.LeaseRestart()).thenAccept(committed -> {
            if (committed.applied().raftTerm() == newTerm) {
                term = newTerm;
            }
        });
    }

    private CompletableFuture<? extends Consensus.Committed<?>> propose(V3Request<V3Response.Done> request) {
        return consensus.propose(new Command.OfV3<>(request, clock.instant()));
    }

    @Override
    public CompletableFuture<Optional<Duration>> renew(long id) {
        // At once, for the proof may take longer than the lease has left.
        V3Leases known = consensus.applied().state().v3().leases();
        Optional.ofNullable(known.byId().get(id)).ifPresent(lease -> deadlines.renew(known, lease));
        return leases().thenCompose(leases -> {
            V3Lease lease = leases.byId().get(id);
            if (lease == null) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            if (!deadlines.renew(leases, lease)) {
                return revoked(id);
            }
            return lease.checkpointSeconds() > 0 || checkpointed.containsKey(id)
                    ? clearCheckpoint(new V3Leases.Run(id, leases.start(lease))).thenCompose(_ -> renew(id))
                    : CompletableFuture.completedFuture(Optional.of(Duration.ofSeconds(lease.ttlSeconds())));
        });
    }

    /** The renewal must start over afterwards: a new leader may have started the lease from the checkpoint meanwhile. */
    private CompletableFuture<?> clearCheckpoint(V3Leases.Run run) {
        synchronized (checkpointed) {
            long number = checkpointProposals;
            return propose(new V3Request.LeaseCheckpoint(List.of(new V3Leases.Checkpoint(run, 0))))
                    .thenRun(
                            () -> checkpointed.computeIfPresent(run.lease(), (_, last) -> last > number ? last : null));
        }
    }

    /** The client must not be told that the lease is gone as long as it sees its keys. */
    private CompletableFuture<Optional<Duration>> revoked(long id) {
        return proposed.thenCompose(
                _ -> consensus.applied().state().v3().leases().byId().containsKey(id)
                        ? CompletableFuture.failedFuture(new NotCommittedException("the lease is about to be revoked"))
                        : CompletableFuture.completedFuture(Optional.empty()));
    }

    @Override
    public CompletableFuture<Optional<Duration>> left(long id) {
        return leases().thenApply(leases ->
                Optional.ofNullable(leases.byId().get(id)).map(lease -> deadlines.left(leases, lease)));
    }

    /** All leases that were granted before this call, once it is certain that no other member counts their time. */
    private CompletableFuture<V3Leases> leases() {
        return consensus
                .readBarrier()
                .thenCompose(applied ->
                        // A later leader would have put entries of its term before what was read.
                        applied.raftTerm() == term
                                ? CompletableFuture.completedFuture(
                                        // The state of the barrier may lack checkpoints from before this term began.
                                        consensus.applied().state().v3().leases())
                                : CompletableFuture.failedFuture(
                                        new NotCommittedException("this member is not tracking lease TTLs")));
    }
}
