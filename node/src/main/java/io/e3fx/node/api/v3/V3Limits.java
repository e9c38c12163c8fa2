package io.e3fx.node.api.v3;

import java.time.Duration;

/**
 * Bounds of what the v3 API proposes.
 *
 * @param txnOps {@code --max-txn-ops}: how long each list of a transaction may be
 * @param requestBytes {@code --max-request-bytes}: how long a request may be, without what is around it
 * @param leaseSeconds the shortest time of a lease; a shorter one is raised to it
 * @param learners {@code --max-learners}: how many learners the cluster may have
 */
public record V3Limits(int txnOps, int requestBytes, long leaseSeconds, int learners) {
    /** etcd's defaults. */
    public static final V3Limits DEFAULT = new V3Limits(128, 3 << 19, leaseSeconds(Duration.ofSeconds(1)), 1);

    /** One and a half election timeouts, in whole seconds: clients must be able to renew a lease after a change of the leader. */
    public static long leaseSeconds(Duration election) {
        return Math.ceilDiv(election.toMillis() * 3 / 2, 1000);
    }
}
