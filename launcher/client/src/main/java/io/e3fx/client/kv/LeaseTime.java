package io.e3fx.client.kv;

import java.time.Duration;
import java.time.Instant;

/**
 * One reading of a lease's TTL. The cluster measured it at some time between {@code sentAt} and {@code receivedAt}.
 *
 * @param remaining rounded down to whole seconds, and never negative
 * @param raftTerm a new leader restarts every TTL, so only readings of the same term can be compared
 */
public record LeaseTime(Duration grantedTtl, Duration remaining, Instant sentAt, Instant receivedAt, long raftTerm) {

    /** When the lease expires unless it is renewed. */
    public Instant expiration() {
        return receivedAt.plus(remaining);
    }
}
