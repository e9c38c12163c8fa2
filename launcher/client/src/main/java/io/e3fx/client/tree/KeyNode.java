package io.e3fx.client.tree;

import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Versioned;

/** A key or a directory at its place in the key tree. Immutable. */
public sealed interface KeyNode extends Versioned permits KeyRow, DirectoryNode {

    /**
     * Returns a tree node that shows the entry or directory at {@code path}. The node takes its key from the path. The
     * stored key may differ, because the v2 API resolves {@code .} and {@code ..} in keys.
     */
    static KeyNode of(TreePath path, Stored stored) {
        return stored instanceof DirectoryNode directory
                ? directory.withPath(path)
                : new KeyRow(path, ((KeyEntry) stored).withKey(path.key()));
    }

    TreePath path();

    /** Returns the entry or directory that this node shows. */
    Stored stored();

    KeyNode withPath(TreePath other);
}
