package io.e3fx.node.api.v3;

import java.time.Duration;

/**
 * Limits on v3 requests.
 *
 * @param maxTxnOps {@code --max-txn-ops}: the maximum length of each list in a transaction
 * @param maxRequestBytes {@code --max-request-bytes}: the maximum request size, excluding transport overhead
 * @param minLeaseTtlSeconds the minimum lease TTL; shorter TTLs are raised to it
 * @param maxLearners {@code --max-learners}: the maximum number of learners in the cluster
 */
public record V3Limits(int maxTxnOps, int maxRequestBytes, long minLeaseTtlSeconds, int maxLearners) {
    /** etcd's defaults. */
    public static final V3Limits DEFAULT = new V3Limits(128, 3 << 19, minLeaseTtlSeconds(Duration.ofSeconds(1)), 1);

    /**
     * Returns the minimum lease TTL: 1.5 election timeouts, rounded up to seconds, so that clients can still renew
     * after a leader change.
     */
    public static long minLeaseTtlSeconds(Duration electionTimeout) {
        return Math.ceilDiv(electionTimeout.toMillis() * 3 / 2, 1000);
    }
}
