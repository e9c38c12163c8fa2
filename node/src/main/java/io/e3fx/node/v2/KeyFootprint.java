package io.e3fx.node.v2;

/**
 * What the things of the keyspace take in memory: their content and a constant for the objects around it. Counted, not looked
 * up, so that all members come to the same number; the constants were measured on a 64-bit Java with compressed references
 * and are rounded up. They are part of what members agree on (docs/decisions.md): changing one changes the state.
 */
final class KeyFootprint {
    /** A file or a directory in its parent's map, beside its name and value. */
    static final long NODE = 168;

    /** A node's expiration: the time and its place among what is due. */
    static final long DUE = 168;

    /** Each name in the key of a {@link ExpiringKey} or {@link NodeImage}, beside its bytes. */
    static final long NAME = 40;

    /** A {@link NodeImage}, beside its key and value. */
    static final long IMAGE = 184;

    /** An event in the history, beside its images. */
    static final long EVENT = 96;

    private KeyFootprint() {}

    /** A node and all below it, under this name in its parent. */
    static long of(Bytes name, TreeNode node) {
        return name.length() + node.bytes();
    }

    static long of(ExpiringKey due) {
        return DUE + of(due.key());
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
