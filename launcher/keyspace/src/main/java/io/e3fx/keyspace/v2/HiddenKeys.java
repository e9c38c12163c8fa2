package io.e3fx.keyspace.v2;

import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.V2Names;

/** Identifies the hidden keys, which the v2 API omits from listings and watches. */
public final class HiddenKeys {

    private HiddenKeys() {}

    /**
     * Whether a recursive v2 listing of {@code directory} omits {@code key}, because the key or a directory between the
     * two is hidden. The key must lie below {@code directory}.
     */
    public static boolean isUnlisted(TreePath directory, TreePath key) {
        return !key.bytes().equals(directory.bytes()) && (V2Names.isHidden(key) || isUnlisted(directory, key.parent()));
    }

    /**
     * Whether a v2 watch of the root directory misses changes to this key because the key is hidden. Always false for
     * v3.
     */
    public static boolean isUnwatched(KeyValues keys, Key key) {
        return keys.revisions().isEmpty() && V2Names.isInHidden(V2Names.path(key));
    }
}
