package io.e3fx.node.faults;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** A wall clock with an adjustable skew. Does not affect monotonic time. Thread-safe. */
public final class ShiftedClock implements InstantSource {
    /** The maximum skew in either direction. */
    public static final Duration MAX_SHIFT = Duration.ofDays(366);

    private final InstantSource base;
    private volatile Duration shift = Duration.ZERO;

    /** Starts with no skew. */
    public ShiftedClock(InstantSource base) {
        this.base = base;
    }

    /**
     * Sets the skew; zero removes it.
     *
     * @throws IllegalArgumentException if the skew exceeds {@link #MAX_SHIFT}
     */
    public void shiftBy(Duration by) {
        if (by.abs().compareTo(MAX_SHIFT) > 0) {
            throw new IllegalArgumentException("invalid clock skew: " + by);
        }
        shift = by;
    }

    /** {@return the skew, which is positive if this clock is ahead} */
    public Duration shift() {
        return shift;
    }

    @Override
    public Instant instant() {
        return base.instant().plus(shift);
    }
}
