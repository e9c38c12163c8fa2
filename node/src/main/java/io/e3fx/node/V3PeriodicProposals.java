package io.e3fx.node;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.State;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.V3Request;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Makes the periodic proposals for the v3 store. Each member publishes its quota. The leader also compacts old history,
 * and then proposes no-ops, each of which lets the members free a part of that history. Confined to the ticker thread.
 */
final class V3PeriodicProposals {
    /** For this long after a write, the leader checks the store's size against the quota more often. */
    private static final Duration BURST = Duration.ofSeconds(1);

    private final Consensus consensus;
    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final Quota quota;
    private final AutoCompaction compaction;
    private final Runnable leaseTick;

    private CompletableFuture<?> proposed = CompletableFuture.completedFuture(null);
    private long seenRevision;
    private long writtenNanos;

    /**
     * A member's storage quota.
     *
     * @param bytes 0 if no quota is configured
     */
    record Quota(long member, long bytes) {}

    /**
     * Creates an instance that is idle until the first {@link #tick}.
     *
     * @param leaseTick proposes the lease expirations and checkpoints that are due
     */
    V3PeriodicProposals(
            Consensus consensus,
            InstantSource clock,
            LongSupplier nanoTime,
            Quota quota,
            AutoCompaction compaction,
            Runnable leaseTick) {
        this.consensus = consensus;
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.quota = quota;
        this.compaction = compaction;
        this.leaseTick = leaseTick;
    }

    /**
     * Proposes the next command that is due, unless the previous proposal is still in flight.
     *
     * @return true if the caller should call again soon: this member is the leader, and either compacted history
     *     remains to be freed or recent writes may fill the quota
     */
    boolean tick(Leadership.Role role) {
        State state = consensus.applied().state();
        if (state.format() == DataFormat.ONE) {
            return false;
        }
        leaseTick.run();
        Keyspace keyspace = state.v3().keyspace();
        long nanos = nanoTime.getAsLong();
        OptionalLong compactRevision = compaction.dueRevision(state.v3(), knownQuotaBytes(state), nanos);
        if (proposed.isDone()) {
            next(state, role, compactRevision).ifPresent(command -> proposed = consensus.propose(command));
        }
        if (keyspace.revision() != seenRevision) {
            seenRevision = keyspace.revision();
            writtenNanos = nanos;
        }
        boolean isGrowing = compaction.dependsOnSize() && nanos - writtenNanos < BURST.toNanos();
        return role == Leadership.Role.LEADER && (isGrowing || keyspace.needsSweep());
    }

    /** Until a member has published its capacity, the quota is a small default, which a restored history can exceed. */
    private static long knownQuotaBytes(State state) {
        if (state.membership().members().stream().noneMatch(ClusterMember::hasPublished)) {
            return Long.MAX_VALUE;
        }
        return state.v3QuotaBytes();
    }

    private Optional<Command<?>> next(State state, Leadership.Role role, OptionalLong compactRevision) {
        if (state.v3().spaceQuota().quota(quota.member()) != quota.bytes()) {
            return Optional.of(v3(new V3Request.SetQuota(quota.member(), quota.bytes())));
        }
        if (role != Leadership.Role.LEADER) {
            return Optional.empty();
        }
        if (compactRevision.isPresent()) {
            return Optional.of(v3(new V3Request.Compact(compactRevision.getAsLong())));
        }
        // Members free compacted history only when they apply a batch, so keep proposing no-ops until all of it is
        // freed.
        return state.v3().keyspace().needsSweep()
                ? Optional.of(new Command.Barrier(clock.instant()))
                : Optional.empty();
    }

    private Command<?> v3(V3Request<?> request) {
        return new Command.V3Operation<>(request, clock.instant());
    }
}
