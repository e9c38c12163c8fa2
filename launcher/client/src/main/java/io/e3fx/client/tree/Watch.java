package io.e3fx.client.tree;

import io.e3fx.client.kv.KeyRange;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The parameters of a watch. Immutable.
 *
 * @param key the key or directory, which need not exist
 * @param waitIndex the index of the first event to report; absent to start now. It may be in the future or in the past,
 *     but v2 retains only the last 1,000 events.
 */
public record Watch(TreePath key, Scope scope, OptionalLong waitIndex) {

    public enum Scope {
        /** Changes to the key itself, including the deletion of one of its ancestor directories. */
        KEY,
        /** The key and all its descendants, except hidden v2 keys. */
        SUBTREE
    }

    public Watch {
        if (waitIndex.isPresent() && waitIndex.getAsLong() < 0) {
            throw new IllegalArgumentException("waitIndex must not be negative: " + waitIndex.getAsLong());
        }
    }

    /** Watches one key, starting now. */
    public static Watch key(TreePath key) {
        return new Watch(key, Scope.KEY, OptionalLong.empty());
    }

    /** Watches a directory recursively, starting now. */
    public static Watch subtree(TreePath key) {
        return new Watch(key, Scope.SUBTREE, OptionalLong.empty());
    }

    /** Returns the range of the key's descendants if the watch is recursive, and otherwise empty. */
    public Optional<KeyRange> below() {
        return scope == Scope.KEY ? Optional.empty() : Optional.of(key.range());
    }

    /** Returns a copy that starts at the given index. */
    public Watch from(long waitIndex) {
        return new Watch(key, scope, OptionalLong.of(waitIndex));
    }
}
