package io.e3fx.app.keys.tree;

import io.e3fx.client.Key;
import java.util.List;
import java.util.function.Predicate;

/** The expanded directories. Confined to the FX thread. */
final class ExpandedDirectories {

    private final OpenDirectories open = new OpenDirectories();

    /** Expands the directory; returns false if it was already expanded. */
    boolean open(Key directory) {
        return open.add(directory);
    }

    /** Collapses the directory; returns false if it was not expanded. */
    boolean close(Key directory) {
        return open.remove(directory);
    }

    /** Whether the user expanded the directory. */
    boolean isOpen(Key directory) {
        return open.contains(directory);
    }

    /** Returns the expanded children of the directory, sorted. */
    List<Key> in(Key directory) {
        return List.copyOf(open.in(directory));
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
