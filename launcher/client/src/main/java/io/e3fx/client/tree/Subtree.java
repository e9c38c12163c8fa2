package io.e3fx.client.tree;

import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import java.util.List;
import java.util.stream.Stream;

/**
 * An in-memory copy of the entries at and below a path. A v2 subtree holds directories as well as keys, so give a plan
 * the whole subtree, not just its keys. Immutable.
 */
public interface Subtree {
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

    /** Returns the ranges that the user has no permission to read. Any keys in them are missing from this subtree. */
    default List<KeyRange> unreadable() {
        return List.of();
    }

    /** Whether the store omits some keys from its listings, as v2 does for hidden keys. */
    default boolean omitsHiddenKeys() {
        return false;
    }

    /** Returns the ancestor directories of all keys. The stream is unordered and may contain duplicates. */
    default Stream<TreePath> prefixes() {
        return keys().stream().flatMap(key -> key.path().ancestors().stream());
    }

    /** Counts the distinct directories at and below {@code top}, the root of this subtree. */
    default int prefixCount(TreePath top) {
        return (int)
                prefixes().filter(prefix -> prefix.isAtOrBelow(top)).distinct().count();
    }

    /**
     * Returns the number of keys plus the number of directories. The size limits for plans and undo are compared with
     * this sum.
     */
    default int size(TreePath top) {
        return keys().size() + prefixCount(top);
    }

    default long valueBytes() {
        return keys().stream().mapToLong(KeyRow::valueBytes).sum();
    }
}
