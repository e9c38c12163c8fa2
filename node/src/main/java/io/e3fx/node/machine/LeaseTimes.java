package io.e3fx.node.machine;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Access to the remaining TTLs of v3 leases, which only the leader tracks, in memory. Thread-safe and non-blocking.
 * Futures have the same timeout and failures as {@link Consensus#readBarrier}.
 */
public interface LeaseTimes {
    /**
     * Resets a lease to its full TTL. If the lease is being revoked, the future completes only after the revocation.
     *
     * @return the TTL; empty if the lease does not exist or has been revoked
     */
    CompletableFuture<Optional<Duration>> renew(long lease);

    /** Returns the remaining TTL, or empty if the lease does not exist. */
    CompletableFuture<Optional<Duration>> remainingTtl(long lease);
}
