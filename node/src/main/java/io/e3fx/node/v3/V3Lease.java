package io.e3fx.node.v3;

import org.pcollections.TreePSet;

/**
 * A lease. The store knows its remaining TTL only as of a checkpoint.
 *
 * @param id its ID, never 0
 * @param ttlSeconds the time that was granted, and is again with each renewal
 * @param grant the number of its grant, by which {@link V3Leases#start} tells it from another one with the same ID
 * @param checkpointSeconds the remaining TTL at the last checkpoint; 0 if there was none since the last renewal
 * @param keys that hang on it, in their order
 */
public record V3Lease(long id, long ttlSeconds, long grant, long checkpointSeconds, TreePSet<ByteString> keys) {
    /** The ID of no lease. */
    static final long NONE = 0;

    /** About 285 years: more, and etcd refuses. */
    static final long MAX_TTL_SECONDS = 9_000_000_000L;

    /** The TTL with which a new leader starts it. */
    public long remainingSeconds() {
        return checkpointSeconds > 0 ? checkpointSeconds : ttlSeconds;
    }
}
