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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The leader's part in leases; that of another member answers with {@link NotCommittedException}. A new leader begins the time of all
 * leases anew by an entry of the log, behind which nothing counts that an earlier leader has found over. Thread-safe.
 */
public final class Lessor implements LeaseTimes {
    private final Consensus consensus;
    private final InstantSource clock;
    private final Deadlines deadlines;

    /** The term in which this member leads and counts; 0 for none. */
    private volatile long term;

    private volatile CompletableFuture<?> proposed = CompletableFuture.completedFuture(null);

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
            return deadlines.renew(leases, lease)
                    ? CompletableFuture.completedFuture(Optional.of(Duration.ofSeconds(lease.ttlSeconds())))
                    : revoked(id);
        });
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
                                        applied.state().v3().leases())
                                : CompletableFuture.failedFuture(
                                        new NotCommittedException("this member does not count the time of leases")));
    }
}
