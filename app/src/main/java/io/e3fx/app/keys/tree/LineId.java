package io.e3fx.app.keys.tree;

import io.e3fx.client.tree.TreePath;

/**
 * The identity of a tree line, which is stable when the line's content changes.
 *
 * @param isPlaceholder whether the line is the placeholder for the children of the directory {@code key}
 */
public record LineId(TreePath key, boolean isPlaceholder) {

    /** The line of a key or directory. */
    public static LineId of(TreePath key) {
        return new LineId(key, false);
    }
}
