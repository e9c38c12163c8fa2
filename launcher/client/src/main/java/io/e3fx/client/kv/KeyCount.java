package io.e3fx.client.kv;

import java.time.Duration;

/**
 * The number of keys in a range, such as a directory with its subdirectories.
 *
 * @param keys the keys that were counted; directories are not keys
 * @param precision how the number relates to the actual one
 */
public record KeyCount(long keys, Precision precision) {

    public enum Precision {
        EXACT,
        /** The count stopped at a limit, or at a directory that the user may not read. */
        AT_LEAST,
        /** The count was exact, but the keyspace has changed since. */
        OUTDATED
    }

    /**
     * Returns how long to wait before counting again after a change. The time grows with the member's work, whatever
     * the distance to the member: a v3 count walks the index, and an incomplete v2 count may have listed a huge
     * directory.
     */
    public Duration recountInterval(boolean isV2) {
        return isV2 && precision == Precision.AT_LEAST ? Duration.ofSeconds(30) : Duration.ofMillis(1_000 + keys / 10);
    }

    /** Returns how long to wait after a count has failed. One that timed out may still have loaded the member. */
    public static Duration retryInterval(Duration failedAfter) {
        return failedAfter.multipliedBy(10);
    }

    /** Returns this count marked as outdated, if it was exact. Use this after the keyspace has changed. */
    public KeyCount outdated() {
        return precision == Precision.EXACT ? new KeyCount(keys, Precision.OUTDATED) : this;
    }
}
