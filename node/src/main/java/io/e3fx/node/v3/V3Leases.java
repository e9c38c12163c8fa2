package io.e3fx.node.v3;

import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * All leases, and their keys. Immutable.
 *
 * @param byId the leases by their IDs
 * @param starts how often the time of one or of all has begun
 * @param restart the number of the newest start of all
 */
public record V3Leases(TreePMap<Long, V3Lease> byId, long starts, long restart) {
    public static final V3Leases NONE = new V3Leases(TreePMap.empty(), 0, 0);

    /**
     * The time of a lease from one start to its end.
     *
     * @param lease its ID
     * @param start what {@link #start} says
     */
    public record Run(long lease, long start) {}

    /**
     * The remaining TTL of a lease.
     *
     * @param run the time in which it was measured
     * @param remainingSeconds 0 clears the checkpoint
     */
    public record Checkpoint(Run run, long remainingSeconds) {
        public Checkpoint {
            if (remainingSeconds < 0) {
                throw new IllegalArgumentException("invalid remaining TTL: " + remainingSeconds);
            }
        }
    }

    /** The number of the newest start of a lease's time in the log: that of its grant or a later one of all leases. */
    public long start(V3Lease lease) {
        return Math.max(lease.grant(), restart);
    }

    /** The memory that a lease takes; its keys count their own part. */
    private static final long LEASE_BYTES = 120;

    long bytes() {
        return byId.size() * LEASE_BYTES;
    }

    /** These leases with a new one, without keys. */
    public V3Leases granted(long id, long ttlSeconds) {
        long start = starts + 1;
        V3Lease lease = new V3Lease(id, ttlSeconds, start, 0, TreePSet.empty());
        return new V3Leases(byId.plus(id, lease), start, restart);
    }

    /** These leases, the time of each of which begins anew. */
    V3Leases restarted() {
        return new V3Leases(byId, starts + 1, starts + 1);
    }

    /** Whether the time of a lease is still the one that {@code run} means. */
    boolean isCurrent(Run run) {
        V3Lease lease = byId.get(run.lease());
        return lease != null && start(lease) == run.start();
    }

    /** These leases with a checkpoint. That of an earlier run is ignored, because a later leader may have renewed the lease. */
    V3Leases with(Checkpoint checkpoint) {
        V3Lease lease = byId.get(checkpoint.run().lease());
        if (lease == null || (checkpoint.remainingSeconds() > 0 && !isCurrent(checkpoint.run()))) {
            return this;
        }
        V3Lease next =
                new V3Lease(lease.id(), lease.ttlSeconds(), lease.grant(), checkpoint.remainingSeconds(), lease.keys());
        return new V3Leases(byId.plus(lease.id(), next), starts, restart);
    }

    V3Leases revoked(long id) {
        return new V3Leases(byId.minus(id), starts, restart);
    }

    /** True for the ID of a lease that there is, and for that of none. */
    boolean canHold(long id) {
        return id == V3Lease.NONE || byId.containsKey(id);
    }

    /** These leases with {@code key} on {@code next} instead of {@code last}; either may be none. */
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
        V3Lease next = new V3Lease(lease.id(), lease.ttlSeconds(), lease.grant(), lease.checkpointSeconds(), keys);
        return new V3Leases(byId.plus(lease.id(), next), starts, restart);
    }
}
