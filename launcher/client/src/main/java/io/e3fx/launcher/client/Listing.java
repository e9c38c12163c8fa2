package io.e3fx.launcher.client;

/** Receives the children of a directory as they arrive. Called on the requesting thread, in response order. */
public interface Listing {

    /**
     * Called when a response starts. Called again after a failover, in which case the earlier children must be
     * discarded.
     */
    void begin();

    /** Receives one child. A directory does not include its own children. */
    void child(KeyNode child);

    /** A part of the listed keys that the user may not read, so keys may exist in it. Only a {@link SubtreeListing} reports it. */
    default void unreadable(KeyRange range) {}

    /**
     * Whether the values of keys are wanted. If not, the v3 API lists keys without values and TTLs, and since etcd 3.7 also
     * without leases: such a key may expire although its lease is 0.
     */
    default boolean wantsValues() {
        return true;
    }

    /**
     * Whether to fetch this key's TTL, which may cost an extra request per key. Applies only if values are wanted.
     *
     * @param child the key, still without its TTL
     */
    default boolean wantsTime(KeyNode child) {
        return true;
    }

    /** Reports the number of bytes of the current response received so far. */
    void received(long bytes);
}
