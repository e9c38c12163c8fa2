package io.e3fx.client.kv;

import java.time.Duration;
import java.util.Optional;

/** The TTL or lease that a write gives a key or directory. Immutable. */
public sealed interface Ttl {

    /** No expiry. Removes any existing TTL. */
    Ttl NONE = new NoExpiry();

    /** Converts a duration to a TTL, rounding up to seconds. The TTL starts when a member accepts the request. */
    static Ttl of(Duration duration) {
        Duration roundedUp = duration.plusNanos(999_999_999);
        return new Seconds(roundedUp.toSeconds());
    }

    /**
     * Returns this TTL in seconds. The result is empty if the key does not expire or uses an existing lease.
     * {@code Unchanged} returns the key's remaining TTL, as a fallback for an API that cannot preserve a TTL.
     */
    Optional<Seconds> toSeconds();

    record NoExpiry() implements Ttl {
        @Override
        public Optional<Seconds> toSeconds() {
            return Optional.empty();
        }
    }

    /**
     * Preserves the key's current TTL. If the API cannot preserve a TTL, the write sets the TTL to {@code remaining}.
     *
     * @param remaining the remaining TTL; absent if the key does not expire
     */
    record Unchanged(Optional<Seconds> remaining) implements Ttl {
        @Override
        public Optional<Seconds> toSeconds() {
            return remaining;
        }
    }

    /** Attaches the key to the existing v3 lease with this ID. */
    record OnLease(long lease) implements Ttl {
        @Override
        public Optional<Seconds> toSeconds() {
            return Optional.empty();
        }
    }

    /**
     * The TTL of keys that are to expire together. In the v3 API, a mutation grants one new lease for all of these keys.
     *
     * @param sourceLease identifies them: the ID of the lease that they shared, perhaps in another cluster, or else 0
     */
    record Shared(long sourceLease, Ttl ttl) implements Ttl {
        @Override
        public Optional<Seconds> toSeconds() {
            return ttl.toSeconds();
        }
    }

    /**
     * A TTL in seconds.
     *
     * @param seconds not negative; with 0, the key expires at the cluster's next check, within half a second
     */
    record Seconds(long seconds) implements Ttl {
        public Seconds {
            if (seconds < 0) {
                throw new IllegalArgumentException("TTL must not be negative: " + seconds);
            }
        }

        @Override
        public Optional<Seconds> toSeconds() {
            return Optional.of(this);
        }
    }
}
