package io.e3fx.client.tree;

import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Versioned;
import java.util.List;
import java.util.stream.Stream;

/**
 * The entries at and below a path, in memory. Pass it to a plan as it is, because an adapter's implementation may hold
 * more than its keys. Immutable.
 */
public interface Subtree {
    /**
     * Limits on a read.
     *
     * @param maxNodes the maximum number of nodes that the store lists
     * @param maxValueBytes the maximum total size of the values
     */
    record Bounds(int maxNodes, long maxValueBytes) {
        public Bounds {
            if (maxNodes < 1 || maxValueBytes < 1) {
                throw new IllegalArgumentException("bounds must be positive");
            }
        }

        /** Throws if entries of this number and size exceed the bounds. */
        public void check(int nodes, long valueBytes) throws TooLargeException {
            if (nodes > maxNodes || valueBytes > maxValueBytes) {
                throw new TooLargeException(nodes);
            }
        }
    }

    record Flat(List<KeyRow> keys, List<KeyRange> unreadable) implements Subtree {
        public Flat {
            keys = List.copyOf(keys);
            unreadable = List.copyOf(unreadable);
        }
    }

    static Subtree of(List<KeyRow> keys) {
        return new Flat(keys, List.of());
    }

    List<KeyRow> keys();

    /** Returns the keys without their paths. */
    default List<KeyEntry> entries() {
        return keys().stream().map(KeyRow::entry).toList();
    }

    /** The ranges that the user may not read, which may contain more keys. */
    default List<KeyRange> unreadable() {
        return List.of();
    }

    /** Whether the store may have left keys out of its listings. */
    default boolean omitsHiddenKeys() {
        return false;
    }

    /** Returns the prefixes in any order, with duplicates. */
    default Stream<TreePath> prefixes() {
        return keys().stream().flatMap(key -> key.path().ancestors().stream());
    }

    /** Counts the distinct prefixes at and below the path that was read. */
    default int prefixCount(TreePath top) {
        return (int)
                prefixes().filter(prefix -> prefix.isAtOrBelow(top)).distinct().count();
    }

    /** Returns the number of keys plus prefixes. The plan and undo limits apply to this number. */
    default int size(TreePath top) {
        return keys().size() + prefixCount(top);
    }

    default long valueBytes() {
        return keys().stream().mapToLong(Subtree::valueBytes).sum();
    }

    /** Returns the size of the node's value; 0 if it has none. */
    static long valueBytes(Versioned node) {
        return node.value().map(value -> (long) value.size()).orElse(0L);
    }
}
