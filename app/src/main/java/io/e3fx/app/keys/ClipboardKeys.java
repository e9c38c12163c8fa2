package io.e3fx.app.keys;

import io.e3fx.launcher.client.Key;
import java.util.List;
import java.util.Optional;

/**
 * Keys and directories that are dragged, or wait to be pasted. Immutable.
 *
 * @param keys their paths, the root never
 * @param kind what shall be done with them
 */
record ClipboardKeys(List<Key> keys, TreeDrops.Kind kind) {

    ClipboardKeys {
        keys = keys.stream().filter(key -> !key.isRoot()).toList();
    }

    /** The directory that a line stands for as a target: itself, or the one that holds it. */
    static Key directoryOf(TreeLine line) {
        return line.isNode() && line.state() == TreeLine.State.LEAF
                ? line.key().parent()
                : line.row().path();
    }

    /** Where these land on that line; absent where they can't: in themselves, or where all of them are to be moved to. */
    Optional<Key> target(TreeLine line) {
        Key directory = directoryOf(line);
        boolean isInside = keys.stream().anyMatch(key -> directory.isAtOrBelow(key));
        boolean isHome = kind == TreeDrops.Kind.MOVE
                && keys.stream().allMatch(key -> key.parent().equals(directory));
        return keys.isEmpty() || isInside || isHome ? Optional.empty() : Optional.of(directory);
    }
}
