package io.e3fx.node.lease;

import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.LeaseTimes;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Leases;
import io.e3fx.node.v3.V3Outcome;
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
 * Tracks lease TTLs on the leader. On other members, requests fail with {@link NotCommittedException}. Thread-safe.
 *
 * <p>A new leader proposes a log entry that restarts all lease timers. That entry invalidates any expiration that an
 * earlier leader has proposed and that is still in flight.
 */
public final class Lessor implements LeaseTimes {
    /** The time between lease checkpoints, which is fixed, as in etcd. */
    public static final Duration CHECKPOINT_INTERVAL = Duration.ofMinutes(5);

    private final Consensus consensus;
    private final InstantSource clock;
    private final Deadlines deadlines;

    /** The latest term in which this member began to track TTLs as the leader; 0 if it never has. */
    private volatile long term;

    private volatile CompletableFuture<?> proposed = CompletableFuture.completedFuture(null);
    private volatile CompletableFuture<?> checkpointing = CompletableFuture.completedFuture(null);

    /**
     * The leases that this member has checkpointed. Maps each lease ID to the sequence number of its checkpoint
     * proposal, which may still be pending.
     *
     * <p>A checkpoint must never be applied after the proposal that clears it. So both kinds of proposal are submitted
     * under this map's lock. That is enough, because a member's proposals are applied in the order of submission or not
     * at all.
     */
    private final Map<Long, Long> checkpointed = new ConcurrentHashMap<>();

    // The sequence number of the latest checkpoint proposal. Guarded by the lock on the checkpointed map.
    private long checkpointProposals;

    /**
     * Creates a lessor that is idle until the first {@link #tick}.
     *
     * @param clock timestamps the proposals
     * @param nanoTime the monotonic clock for lease deadlines
     */
    public Lessor(Consensus consensus, InstantSource clock, LongSupplier nanoTime) {
        this.consensus = consensus;
        this.clock = clock;
        this.deadlines = new Deadlines(nanoTime);
    }

    /**
     * Proposes to revoke the expired leases, if this member is the leader. At the start of a term, proposes to restart
     * all lease timers instead. Must be called every 500 ms, never concurrently.
     */
    public void tick() {
        Leadership leadership = consensus.leadership();
        Applied applied = consensus.applied();
        // Wait until an entry of the current term is applied. Before that, the state may lack committed entries.
        boolean leads = leadership.role() == Leadership.Role.LEADER && applied.raftTerm() == leadership.raftTerm();
        if (!leads) {
            return;
        }
        V3Leases leases = applied.state().v3().leases();
        deadlines.syncWith(leases);
        if (!proposed.isDone()) {
            return;
        }
        if (term != leadership.raftTerm()) {
            beginTerm(leadership.raftTerm(), leases);
            return;
        }
        List<V3Leases.Run> expired = deadlines.expired(leases);
        if (!expired.isEmpty()) {
            proposed = propose(new V3Request.LeaseExpire(expired));
        }
    }

    /**
     * Proposes the checkpoints that are due, if this member is the leader. Call after {@link #tick}, on the same
     * thread, and only if all members support {@link io.e3fx.node.machine.DataFormat#THREE}.
     *
     * @param interval a lease is checkpointed this long after its last renewal or checkpoint; in whole seconds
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

    private void beginTerm(long newTerm, V3Leases leases) {
        if (leases.byId().isEmpty()) {
            term = newTerm;
            return;
        }
        proposed = propose(new V3Request.LeaseRestart()).thenAccept(committed -> {
            if (committed.applied().raftTerm() == newTerm) {
                if (committed.outcome() instanceof V3Outcome.Rejected<?>) {
                    // A CORRUPT alarm caused the LeaseRestart request to be rejected. Restart the timers locally
                    // anyway: the old deadlines may be too early, because clients may have renewed their leases on
                    // another leader.
                    deadlines.clear();
                }
                term = newTerm;
            }
        });
    }

    private CompletableFuture<? extends Consensus.Committed<?>> propose(V3Request<V3Response.Done> request) {
        return consensus.propose(new Command.V3Operation<>(request, clock.instant()));
    }

    @Override
    public CompletableFuture<Optional<Duration>> renew(long id) {
        // Renew before confirming leadership, because the confirmation may take longer than the remaining TTL.
        V3Leases known = consensus.applied().state().v3().leases();
        Optional.ofNullable(known.byId().get(id)).ifPresent(lease -> deadlines.renew(known, lease));
        return leases().thenCompose(leases -> {
            V3Lease lease = leases.byId().get(id);
            if (lease == null) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            if (!deadlines.renew(leases, lease)) {
                return awaitRevocation(id);
            }
            return lease.checkpointSeconds() > 0 || checkpointed.containsKey(id)
                    ? clearCheckpoint(new V3Leases.Run(id, leases.startSequence(lease)))
                            .thenCompose(_ -> renew(id))
                    : CompletableFuture.completedFuture(Optional.of(Duration.ofSeconds(lease.ttlSeconds())));
        });
    }

    /**
     * Clears the checkpoint of a lease that is being renewed. Afterwards the caller must renew the lease again, because
     * a new leader may have reset its TTL to the checkpoint before the checkpoint was cleared.
     */
    private CompletableFuture<?> clearCheckpoint(V3Leases.Run run) {
        synchronized (checkpointed) {
            long number = checkpointProposals;
            return propose(new V3Request.LeaseCheckpoint(List.of(new V3Leases.Checkpoint(run, 0))))
                    .thenRun(
                            () -> checkpointed.computeIfPresent(run.lease(), (_, last) -> last > number ? last : null));
        }
    }

    /**
     * Waits until an expired lease has been revoked. Reporting the lease as gone any earlier would be wrong, because
     * its keys would still be visible.
     */
    private CompletableFuture<Optional<Duration>> awaitRevocation(long id) {
        return proposed.thenCompose(
                _ -> consensus.applied().state().v3().leases().byId().containsKey(id)
                        ? CompletableFuture.failedFuture(new NotCommittedException("the lease is about to be revoked"))
                        : CompletableFuture.completedFuture(Optional.empty()));
    }

    @Override
    public CompletableFuture<Optional<Duration>> remainingTtl(long id) {
        return leases().thenApply(leases ->
                Optional.ofNullable(leases.byId().get(id)).map(lease -> deadlines.remaining(leases, lease)));
    }

    /**
     * Confirms that this member is still the leader that tracks the TTLs, then returns the leases. The result includes
     * every lease granted before this call.
     */
    private CompletableFuture<V3Leases> leases() {
        return consensus
                .readBarrier()
                .thenCompose(applied ->
                        // An unchanged term proves that no newer leader exists.
                        applied.raftTerm() == term
                                ? CompletableFuture.completedFuture(
                                        // Use the latest state, because the read barrier's state may lack lease
                                        // checkpoints from earlier terms.
                                        consensus.applied().state().v3().leases())
                                : CompletableFuture.failedFuture(
                                        new NotCommittedException("this member is not tracking lease TTLs")));
    }
}
