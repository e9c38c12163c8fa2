package io.e3fx.app.keys.tree;

import io.e3fx.client.Key;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The expanded directories: those that the user expanded, and those expanded temporarily to show filter matches.
 * Confined to the FX thread.
 */
final class ExpandedDirectories {

    private final OpenDirectories open = new OpenDirectories();
    private final OpenDirectories forFilter = new OpenDirectories();

    /** Expands the directory; returns false if it was already expanded. */
    boolean open(Key directory) {
        return open.add(directory);
    }

    /** Collapses the directory, whether the user or the filter expanded it; returns false if it was not expanded. */
    boolean close(Key directory) {
        boolean wasOpen = open.remove(directory);
        return forFilter.remove(directory) || wasOpen;
    }

    /** Whether the user expanded the directory. */
    boolean isOpen(Key directory) {
        return open.contains(directory);
    }

    /** Whether the user or the filter expanded the directory. */
    boolean isShownOpen(Key directory) {
        return open.contains(directory) || forFilter.contains(directory);
    }

    /** Returns the expanded children of the directory, sorted. */
    List<Key> in(Key directory) {
        if (forFilter.in(directory).isEmpty()) {
            return List.copyOf(open.in(directory));
        }
        return Stream.concat(open.in(directory).stream(), forFilter.in(directory).stream())
                .distinct()
                .sorted(Comparator.naturalOrder())
                .toList();
    }

    /** Replaces the set of directories that the filter expands. */
    void openForFilter(Collection<Key> directories) {
        forFilter.removeAll();
        directories.forEach(forFilter::add);
    }

    /** Collapses the directory's descendants. */
    void closeBelow(Key directory) {
        for (Key child : List.copyOf(open.in(directory))) {
            open.remove(child);
            closeBelow(child);
        }
    }

    /** Collapses children that no longer exist. Hidden directories are exempt, because listings omit them. */
    void closeGone(Key directory, Children children, Predicate<Key> isHidden) {
        for (Key child : List.copyOf(open.in(directory))) {
            boolean isHere = children.find(child).filter(TreeEntry::isDirectory).isPresent();
            if (!isHere && !isHidden.test(child)) {
                open.remove(child);
                closeBelow(child);
            }
        }
    }
}
