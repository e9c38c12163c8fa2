package io.e3fx.node.v3;

import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * All leases and their attached keys. Immutable.
 *
 * @param lastSequence a counter that increases whenever a lease is granted or the expiry timers of all leases are
 *     restarted
 * @param restartSequence the counter's value when the timers were last restarted
 */
public record V3Leases(TreePMap<Long, V3Lease> byId, long lastSequence, long restartSequence) {
    public static final V3Leases NONE = new V3Leases(TreePMap.empty(), 0, 0);

    /**
     * Identifies one run of a lease's timer, which begins with a grant or a restart.
     *
     * @param lease the lease ID
     * @param startSequence the sequence number of that grant or restart
     */
    public record Run(long lease, long startSequence) {}

    /**
     * A lease checkpoint, which records a lease's remaining TTL.
     *
     * @param run identifies the lease, and the start of its timer from which the TTL was measured
     * @param remainingSeconds the remaining TTL, or 0 to clear the checkpoint
     */
    public record Checkpoint(Run run, long remainingSeconds) {
        public Checkpoint {
            if (remainingSeconds < 0) {
                throw new IllegalArgumentException("invalid remaining TTL: " + remainingSeconds);
            }
        }
    }

    /** Returns the sequence number at which a lease's timer last started: its grant or a later restart. */
    public long startSequence(V3Lease lease) {
        return Math.max(lease.grantSequence(), restartSequence);
    }

    /** The estimated memory use of one lease, excluding its attached keys. */
    private static final long LEASE_BYTES = 120;

    long bytes() {
        return byId.size() * LEASE_BYTES;
    }

    /** Adds a lease with no keys. */
    public V3Leases granted(long id, long ttlSeconds) {
        long startSequence = lastSequence + 1;
        V3Lease lease = new V3Lease(id, ttlSeconds, startSequence, 0, TreePSet.empty());
        return new V3Leases(byId.plus(id, lease), startSequence, restartSequence);
    }

    /** Returns a copy in which the expiry timers of all leases are marked as restarted. */
    V3Leases restarted() {
        return new V3Leases(byId, lastSequence + 1, lastSequence + 1);
    }

    /** Whether the lease exists and its timer has not been restarted since {@code run}. */
    boolean isCurrent(Run run) {
        V3Lease lease = byId.get(run.lease());
        return lease != null && startSequence(lease) == run.startSequence();
    }

    /**
     * Records a lease's remaining TTL. Ignores a non-zero TTL that was measured before the lease's timer was last
     * restarted, because a new leader may have renewed the lease since the measurement.
     */
    V3Leases with(Checkpoint checkpoint) {
        V3Lease lease = byId.get(checkpoint.run().lease());
        if (lease == null || (checkpoint.remainingSeconds() > 0 && !isCurrent(checkpoint.run()))) {
            return this;
        }
        V3Lease next = new V3Lease(
                lease.id(), lease.ttlSeconds(), lease.grantSequence(), checkpoint.remainingSeconds(), lease.keys());
        return new V3Leases(byId.plus(lease.id(), next), lastSequence, restartSequence);
    }

    V3Leases revoked(long id) {
        return new V3Leases(byId.minus(id), lastSequence, restartSequence);
    }

    /** Whether {@code id} is an existing lease or 0 (no lease). */
    boolean canAttachTo(long id) {
        return id == V3Lease.NONE || byId.containsKey(id);
    }

    /** Moves {@code key} from lease {@code last} to lease {@code next}; either may be 0. */
    V3Leases moved(ByteString key, long last, long next) {
        return last == next ? this : detached(key, last).attached(key, next);
    }

    private V3Leases attached(ByteString key, long id) {
        V3Lease lease = byId.get(id);
        return lease == null ? this : with(lease, lease.keys().plus(key));
    }

    private V3Leases detached(ByteString key, long id) {
        V3Lease lease = byId.get(id);
        return lease == null ? this : with(lease, lease.keys().minus(key));
    }

    private V3Leases with(V3Lease lease, TreePSet<ByteString> keys) {
        V3Lease next =
                new V3Lease(lease.id(), lease.ttlSeconds(), lease.grantSequence(), lease.checkpointSeconds(), keys);
        return new V3Leases(byId.plus(lease.id(), next), lastSequence, restartSequence);
    }
}
