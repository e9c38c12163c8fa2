package io.e3fx.client.kv;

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

    /** Returns this count marked as outdated, if it was exact. Use this after the keyspace has changed. */
    public KeyCount outdated() {
        return precision == Precision.EXACT ? new KeyCount(keys, Precision.OUTDATED) : this;
    }
}
