package io.e3fx.app.keys.tree;

import io.e3fx.client.tree.TreePath;

/**
 * Identifies a line of the key tree. The ID stays the same when the line's content changes.
 *
 * @param isPlaceholder whether the line is a placeholder that is shown instead of the children of the directory
 *     {@code key}
 */
public record LineId(TreePath key, boolean isPlaceholder) {

    /** The line of a key or directory. */
    public static LineId of(TreePath key) {
        return new LineId(key, false);
    }
}
