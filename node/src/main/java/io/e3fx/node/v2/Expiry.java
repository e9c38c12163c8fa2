package io.e3fx.node.v2;

import java.time.Duration;
import java.time.Instant;

/**
 * The expiration time of a node.
 *
 * @param at the leader deletes the node on its first tick at or after this time; {@link Instant#MAX} for no expiry
 */
public record Expiry(Instant at) {
    public static final Expiry NEVER = new Expiry(Instant.MAX);

    /** The latest time that etcd can represent, as 64-bit nanoseconds since 1970. */
    private static final Instant LATEST = Instant.ofEpochSecond(0, Long.MAX_VALUE);

    /**
     * Returns the expiry for a TTL that starts at {@code now}. {@code ttlSeconds} is unsigned. If the expiry would be
     * after 2262, the last year that etcd can represent, the key never expires (recorded case ttl-huge).
     */
    public static Expiry after(long ttlSeconds, Instant now) {
        if (ttlSeconds < 0 || ttlSeconds > LATEST.getEpochSecond()) {
            return NEVER;
        }
        Instant at = now.plusSeconds(ttlSeconds);
        return at.isAfter(LATEST) ? NEVER : new Expiry(at);
    }

    public boolean isNever() {
        return at.equals(Instant.MAX);
    }

    public boolean isDueAt(Instant now) {
        return !at.isAfter(now);
    }

    /** Returns the remaining TTL in seconds, rounded up; 0 if the node has expired or has no TTL. */
    public long ttlSecondsAt(Instant now) {
        if (isNever() || isDueAt(now)) {
            return 0;
        }
        Duration left = Duration.between(now, at);
        return left.getSeconds() + (left.getNano() > 0 ? 1 : 0);
    }
}
