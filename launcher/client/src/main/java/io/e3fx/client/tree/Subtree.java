package io.e3fx.client.tree;

import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import java.util.List;
import java.util.stream.Stream;

/**
 * The entries at and below a path, in memory. Pass the object itself to a plan rather than only its keys, because a v2
 * subtree also holds directories. Immutable.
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

    /** The ranges that the user may not read, which may contain more keys. */
    default List<KeyRange> unreadable() {
        return List.of();
    }

    /** Whether the store omits some keys from its listings, as v2 does for hidden keys. */
    default boolean omitsHiddenKeys() {
        return false;
    }

    /** Returns the directories above the keys, in any order, with duplicates. */
    default Stream<TreePath> prefixes() {
        return keys().stream().flatMap(key -> key.path().ancestors().stream());
    }

    /** Counts the distinct directories at and below {@code top}, the root of this subtree. */
    default int prefixCount(TreePath top) {
        return (int)
                prefixes().filter(prefix -> prefix.isAtOrBelow(top)).distinct().count();
    }

    /** Returns the number of keys plus prefixes. The plan and undo limits apply to this number. */
    default int size(TreePath top) {
        return keys().size() + prefixCount(top);
    }

    default long valueBytes() {
        return keys().stream().mapToLong(KeyRow::valueBytes).sum();
    }
}
