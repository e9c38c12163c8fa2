package io.e3fx.app.keys.operations;

import io.e3fx.app.keys.browser.CountTexts;
import io.e3fx.app.page.SelectedKeys;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.tree.Transfer;
import java.util.List;

/**
 * What an export, a comparison, a restore or a copy to another cluster reads: the selection, or the displayed directory
 * if nothing is selected. Immutable.
 *
 * @param paths at least one; they do not overlap
 * @param isDirectory whether it is exactly one directory
 */
public record KeyScope(SelectedKeys selection, List<TreePath> paths, boolean isDirectory) {
    private static final int MAX_NAMED = 3;

    /** Call it on the FX thread, when the command starts. */
    public static KeyScope of(SelectedKeys selection) {
        ShownCluster cluster = selection.cluster();
        if (selection.isEmpty()) {
            return new KeyScope(selection, List.of(cluster.displayedDirectory()), true);
        }
        List<TreePath> paths = Transfer.outermost(selection.paths());
        return new KeyScope(selection, paths, paths.size() == 1 && cluster.isDirectory(paths.getFirst()));
    }

    /** The innermost directory that holds all of the scope. */
    public TreePath directory() {
        return isDirectory ? paths.getFirst() : Transfer.commonAncestor(paths);
    }

    /** Names the first of some paths, and counts the others. */
    public static String names(List<TreePath> paths, Texts texts) {
        return texts.abridge(paths, MAX_NAMED);
    }

    /** States the scope as a sentence. */
    public String describe(Texts texts) {
        return isDirectory ? describe(directory(), texts) : texts.get("scope.selected", paths.size());
    }

    /** Names a task after the first of its {@code count} paths. */
    public static String subject(TreePath first, int count) {
        return count == 1 ? first.toString() : first + ", \u2026";
    }

    /** States that the scope is this directory, with the number of its current keys if the tree has counted them. */
    public static String describe(ShownCluster cluster, TreePath directory, Texts texts) {
        String scope = describe(directory, texts);
        if (cluster.source().isPast()) {
            return scope;
        }
        return cluster.countBelow(directory)
                .map(count -> texts.join(scope, texts.get("scope.count", CountTexts.keys(count, texts))))
                .orElse(scope);
    }

    private static String describe(TreePath directory, Texts texts) {
        return directory.isRoot() ? texts.get("scope.all") : texts.get("scope.directory", directory.toString());
    }
}
