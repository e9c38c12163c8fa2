package io.e3fx.app.keys.tree;

import io.e3fx.client.tree.TreePath;

/**
 * One visible line of the tree. Immutable.
 *
 * @param depth the nesting level; 0 for the root
 */
public record TreeLine(TreeRow row, int depth, State state) {

    public enum State {
        LEAF,
        CLOSED,
        OPEN
    }

    /** The line's identity, which is stable when its content changes. */
    public LineId id() {
        return row.id();
    }

    /** The path of the key or directory. For a placeholder row, the directory that it belongs to. */
    public TreePath key() {
        return row.path();
    }

    /** Whether the line is a key or directory rather than a placeholder. */
    public boolean isNode() {
        return row instanceof TreeRow.Node;
    }
}
