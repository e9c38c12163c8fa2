package io.e3fx.launcher.client;

/** Takes the children of a directory as they come in. Called by the thread that asks, in the order of the answer. */
public interface Listing {

    /**
     * An answer begins. When an endpoint fails in the middle of one, another answer begins, and the earlier children do not
     * count.
     */
    void begin();

    /** One child; of a directory without what is below it. */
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
     * Whether it matters how long this key has left, if values are wanted: an API may have to ask for that key by key, and then hands the key over
     * without it.
     *
     * @param child the key, its time not known yet
     */
    default boolean wantsTime(KeyNode child) {
        return true;
    }

    /** So many bytes of this answer have come by now. */
    void received(long bytes);
}
