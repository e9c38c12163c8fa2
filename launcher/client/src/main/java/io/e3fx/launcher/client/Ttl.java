package io.e3fx.launcher.client;

import java.time.Duration;
import java.util.Optional;

/** The time to live of a written key or directory. Immutable. */
public sealed interface Ttl {

    /** No time to live: it also ends an earlier one. */
    Ttl NONE = new Forever();

    /** A time that begins when a member takes the request. */
    static Ttl of(Duration duration) {
        Duration roundedUp = duration.plusNanos(999_999_999);
        return new Seconds(roundedUp.toSeconds());
    }

    /** The time for an API that cannot leave it unchanged; absent for ever. */
    Optional<Seconds> time();

    /** No end. */
    record Forever() implements Ttl {
        @Override
        public Optional<Seconds> time() {
            return Optional.empty();
        }
    }

    /**
     * The time stays as it is. An API that cannot do that gets the time that was left.
     *
     * @param left the time that was left; absent for ever
     */
    record Unchanged(Optional<Seconds> left) implements Ttl {
        @Override
        public Optional<Seconds> time() {
            return left;
        }
    }

    /**
     * The time of an existing lease, in the v3 API.
     *
     * @param lease its ID
     */
    record OnLease(long lease) implements Ttl {
        @Override
        public Optional<Seconds> time() {
            return Optional.empty();
        }
    }

    /**
     * The lease that a deleted key had, or no TTL if that lease no longer exists.
     *
     * @param lease its ID
     */
    record FormerLease(long lease) implements Ttl {
        @Override
        public Optional<Seconds> time() {
            return Optional.empty();
        }
    }

    /**
     * A TTL that keys from another cluster share: in the v3 API a mutation grants one lease for all of them.
     *
     * @param sourceLease the ID of their lease in the other cluster
     */
    record Shared(long sourceLease, Ttl ttl) implements Ttl {
        @Override
        public Optional<Seconds> time() {
            return ttl.time();
        }
    }

    /**
     * A number of seconds.
     *
     * @param seconds 0 or more; 0 is gone at the cluster's next look, within half a second
     */
    record Seconds(long seconds) implements Ttl {
        public Seconds {
            if (seconds < 0) {
                throw new IllegalArgumentException("TTL must not be negative: " + seconds);
            }
        }

        @Override
        public Optional<Seconds> time() {
            return Optional.of(this);
        }
    }
}
