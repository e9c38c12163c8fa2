package io.e3fx.app.keys.tabs;

import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.List;

/**
 * The keys that were selected, as in a browser's history. Immutable.
 *
 * @param keys oldest first, at most {@link #MAX_KEYS}
 * @param position the index of the current key; -1 before the first visit
 */
record VisitedKeys(List<TreePath> keys, int position) {

    static final int MAX_KEYS = 100;
    static final VisitedKeys NONE = new VisitedKeys(List.of(), -1);

    VisitedKeys {
        keys = List.copyOf(keys);
    }

    /**
     * Appends a key after the current key and discards the forward history. Visiting the current key changes nothing.
     */
    VisitedKeys visit(TreePath key) {
        if (position >= 0 && current().equals(key)) {
            return this;
        }
        List<TreePath> next = new ArrayList<>(keys.subList(Math.max(0, position + 2 - MAX_KEYS), position + 1));
        next.add(key);
        return new VisitedKeys(next, next.size() - 1);
    }

    boolean canMove(int steps) {
        return position + steps >= 0 && position + steps < keys.size();
    }

    /** Moves forward, or back if {@code steps} is negative. Requires {@link #canMove}. */
    VisitedKeys move(int steps) {
        return new VisitedKeys(keys, position + steps);
    }

    TreePath current() {
        return keys.get(position);
    }
}
