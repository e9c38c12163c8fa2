package io.e3fx.keyspace.plan;

/** The policy for a key that already exists at the destination. */
public enum OnExisting {
    /** Leaves the source and the destination unchanged. */
    SKIP,
    /** Replaces the key, unless it has changed since planning. */
    OVERWRITE
}
