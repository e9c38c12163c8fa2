package io.e3fx.app.keys.tree;

import io.e3fx.client.tree.TreePath;
import java.util.Map;

/** The rows that the user has selected, and the list that they are in. Immutable. */
sealed interface Chosen {

    Selection rows();

    record Tree(Selection rows) implements Chosen {}

    /** Rows of the shown directory's table. */
    record Table(Selection rows) implements Chosen {}

    /**
     * Search results, which the tree may not have loaded.
     *
     * @param entries those of the rows that have not been deleted
     */
    record Results(Selection rows, Map<TreePath, TreeEntry> entries) implements Chosen {}

    default Chosen with(Selection next) {
        return switch (this) {
            case Tree _ -> new Tree(next);
            case Table _ -> new Table(next);
            case Results results -> new Results(next, results.entries());
        };
    }
}
