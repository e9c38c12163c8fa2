package io.e3fx.node.api.v3;

import java.time.Duration;

/**
 * Limits on v3 requests.
 *
 * @param txnOps {@code --max-txn-ops}: the maximum length of each list in a transaction
 * @param requestBytes {@code --max-request-bytes}: the maximum request size, excluding transport overhead
 * @param leaseSeconds the minimum lease TTL; shorter TTLs are raised to it
 * @param learners {@code --max-learners}: the maximum number of learners in the cluster
 */
public record V3Limits(int txnOps, int requestBytes, long leaseSeconds, int learners) {
    /** etcd's defaults. */
    public static final V3Limits DEFAULT = new V3Limits(128, 3 << 19, leaseSeconds(Duration.ofSeconds(1)), 1);

    /**
     * Returns the minimum lease TTL: 1.5 election timeouts, rounded up to seconds, so that clients can still renew
     * after a leader change.
     */
    public static long leaseSeconds(Duration election) {
        return Math.ceilDiv(election.toMillis() * 3 / 2, 1000);
    }
}
