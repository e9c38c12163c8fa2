package io.e3fx.node.v2;

/**
 * Estimates the memory used by the keyspace. All members must get the same result, so the estimate is simply the size
 * of the content plus a fixed overhead per object.
 *
 * <p>The constants were measured on a 64-bit JVM with compressed references and rounded up. They determine which writes
 * exceed the size limit, so changing them changes the replicated state (docs/contributing/decisions.md).
 *
 * <p>To measure them again, fill a heap with 200,000 objects of each kind. Java 25 was used; on Java 28, a key takes
 * less.
 */
final class KeyFootprint {
    /** Bytes per node, including its map entry but not its name and value. */
    static final long NODE = 168;

    /** Bytes per expiration: the timestamp and its index entry. */
    static final long EXPIRING_KEY = 168;

    /** The overhead in bytes per key segment of an {@link ExpiringKey} or {@link NodeImage}. */
    static final long NAME = 40;

    /** Bytes per {@link NodeImage}, excluding its key and value. */
    static final long IMAGE = 184;

    /** Bytes per history event, excluding its {@code NodeImage} objects. */
    static final long EVENT = 96;

    private KeyFootprint() {}

    /** Returns the size of a subtree, including its name. */
    static long of(Bytes name, TreeNode node) {
        return name.length() + node.bytes();
    }

    static long of(ExpiringKey expiring) {
        return EXPIRING_KEY + of(expiring.key());
    }

    static long of(V2Event event) {
        return EVENT + of(event.node()) + event.prevNode().map(KeyFootprint::of).orElse(0L);
    }

    private static long of(NodeImage image) {
        return IMAGE + of(image.key()) + image.value().map(Bytes::length).orElse(0);
    }

    private static long of(KeyPath key) {
        return NAME * key.depth() + key.textLength();
    }
}
