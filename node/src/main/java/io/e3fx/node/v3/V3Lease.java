package io.e3fx.node.v3;

import org.pcollections.TreePSet;

/**
 * A v3 lease. The store does not count down the remaining TTL; it holds only the value of the last lease checkpoint.
 *
 * @param id never 0
 * @param ttlSeconds the granted TTL, which each renewal restores
 * @param grantSequence the grant's sequence number, which {@link V3Leases#startSequence} uses to distinguish leases
 *     that reuse an ID
 * @param checkpointSeconds the remaining TTL at the last checkpoint; 0 if there has been no checkpoint since the last
 *     renewal
 * @param keys the attached keys, sorted
 */
public record V3Lease(long id, long ttlSeconds, long grantSequence, long checkpointSeconds, TreePSet<ByteString> keys) {
    /** The ID that means "no lease". */
    public static final long NONE = 0;

    /** etcd's limit, about 285 years. */
    static final long MAX_TTL_SECONDS = 9_000_000_000L;

    /** Returns the TTL with which a new leader restarts the lease. */
    public long remainingSeconds() {
        return checkpointSeconds > 0 ? checkpointSeconds : ttlSeconds;
    }
}
