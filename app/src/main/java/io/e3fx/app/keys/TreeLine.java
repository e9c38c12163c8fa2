package io.e3fx.app.keys;

import io.e3fx.launcher.client.Key;

/**
 * One visible line of the tree. Immutable.
 *
 * @param depth how far it is from the root, which has 0
 * @param state whether it can be opened, and is
 */
public record TreeLine(TreeRow row, int depth, State state) {

    /** Whether there is something below. */
    public enum State {
        LEAF,
        CLOSED,
        OPEN
    }

    /** What stays the same while the content changes. */
    public LineId id() {
        return row.id();
    }

    /** The key or directory, or the directory that a remark is about. */
    public Key key() {
        return row.path();
    }

    /** Whether it stands for a key or directory. */
    public boolean isNode() {
        return row instanceof TreeRow.Node;
    }
}
