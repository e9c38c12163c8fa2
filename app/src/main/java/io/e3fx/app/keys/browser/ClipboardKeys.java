package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;

/**
 * Keys and directories that are being dragged or are waiting to be pasted. Immutable.
 *
 * @param keys their paths, never including the root
 */
record ClipboardKeys(List<TreePath> keys, TreeDrops.Kind kind) {

    ClipboardKeys {
        keys = keys.stream().filter(key -> !key.isRoot()).toList();
    }

    /** The directory that a drop on this line targets: the line's own directory, or a key's parent. */
    static TreePath directoryOf(TreeLine line) {
        return line.isNode() && line.state() == TreeLine.State.LEAF
                ? line.key().parent()
                : line.row().path();
    }

    /**
     * Returns the directory that would receive the keys if they were dropped on this line. Returns empty if a directory
     * would end up inside itself, or if the keys to move are already there.
     */
    Optional<TreePath> target(TreeLine line) {
        TreePath directory = directoryOf(line);
        boolean isInside = keys.stream().anyMatch(key -> directory.isAtOrBelow(key));
        boolean isAlreadyThere = kind == TreeDrops.Kind.MOVE
                && keys.stream().allMatch(key -> key.parent().equals(directory));
        return keys.isEmpty() || isInside || isAlreadyThere ? Optional.empty() : Optional.of(directory);
    }
}
