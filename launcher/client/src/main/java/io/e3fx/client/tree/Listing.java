package io.e3fx.client.tree;

import io.e3fx.client.Bytes;

/** Receives the children of a directory as they arrive. Called on the requesting thread, in response order. */
public interface Listing {
    /**
     * A listing that discards the children. A directory read that is given this listing may stop after the first page.
     */
    Listing NONE = new Listing() {
        @Override
        public void begin() {}

        @Override
        public void child(KeyNode child) {}

        @Override
        public boolean wantsValues() {
            return false;
        }
    };

    /**
     * Called when a response starts. Called again after a failover, in which case the earlier children must be
     * discarded.
     */
    void begin();

    /** Receives one child. A child that is a directory arrives without its contents. */
    void child(KeyNode child);

    /**
     * Returns whether this listing needs the values of keys. If not, v3 keys arrive without values and TTLs. Since etcd
     * 3.7 they also lack their lease IDs, so lease ID 0 does not prove that a key has no lease.
     */
    default boolean wantsValues() {
        return true;
    }

    /** The first key of interest. A v3 read skips the keys before it, as if they did not exist. */
    default Bytes firstKey() {
        return Bytes.EMPTY;
    }

    /** Whether this listing has enough children. A v3 read then stops at the end of the current page. */
    default boolean isFull() {
        return false;
    }

    /** Whether nobody waits for this listing, so that its requests yield to all others. */
    default boolean isBackground() {
        return false;
    }

    /** Reports the number of bytes of the current response received so far. */
    default void received(long bytes) {}
}
