package io.e3fx.app.keys.tree;

import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The expanded directories. Confined to the FX thread. */
final class ExpandedDirectories {

    /** The expanded directories, grouped by parent. The root is stored as its own child. */
    private final Map<TreePath, Set<TreePath>> byParent = new HashMap<>();

    /** Expands the directory; returns false if it was already expanded. */
    boolean expand(TreePath directory) {
        return byParent.computeIfAbsent(directory.parent(), _ -> new TreeSet<>())
                .add(directory);
    }

    /** Collapses the directory; returns false if it was not expanded. */
    boolean collapse(TreePath directory) {
        Set<TreePath> siblings = byParent.get(directory.parent());
        return siblings != null && siblings.remove(directory);
    }

    /** Whether the directory is expanded. */
    boolean isExpanded(TreePath directory) {
        return byParent.getOrDefault(directory.parent(), Set.of()).contains(directory);
    }

    /** Returns the expanded children of the directory, sorted. */
    List<TreePath> expandedChildren(TreePath directory) {
        return byParent.getOrDefault(directory, Set.of()).stream()
                .filter(child -> !child.isRoot())
                .toList();
    }

    /** Returns the expanded directories that can be reached from {@code top}, the outer ones first. */
    List<TreePath> below(TreePath top, int maxCount) {
        List<TreePath> found = new ArrayList<>(expandedChildren(top));
        for (int i = 0; i < Math.min(found.size(), maxCount); i++) {
            found.addAll(expandedChildren(found.get(i)));
        }
        return List.copyOf(found.subList(0, Math.min(found.size(), maxCount)));
    }

    /** Collapses the directory's descendants. */
    void collapseDescendants(TreePath directory) {
        for (TreePath child : expandedChildren(directory)) {
            collapse(child);
            collapseDescendants(child);
        }
    }

    /**
     * Collapses each expanded subdirectory that is missing from {@code children}.
     *
     * @param stays selects those that stay expanded anyway, such as hidden v2 directories, which listings omit
     */
    void collapseMissing(TreePath directory, Children children, Predicate<TreePath> stays) {
        for (TreePath child : expandedChildren(directory)) {
            boolean isPresent =
                    children.find(child).filter(TreeEntry::isDirectory).isPresent();
            if (!isPresent && !stays.test(child)) {
                collapse(child);
                collapseDescendants(child);
            }
        }
    }
}
