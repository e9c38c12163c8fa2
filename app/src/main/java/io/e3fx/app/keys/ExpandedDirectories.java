package io.e3fx.app.keys;

import io.e3fx.launcher.client.Key;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The directories that are open: by a person, and for as long as a filter shows something in them. Confined to the FX thread. */
final class ExpandedDirectories {

    private final OpenDirectories open = new OpenDirectories();
    private final OpenDirectories forFilter = new OpenDirectories();

    /** Opens it; false if it was open. */
    boolean open(Key directory) {
        return open.add(directory);
    }

    /** Closes it, whatever has opened it; false if it was not open. */
    boolean close(Key directory) {
        boolean wasOpen = open.remove(directory);
        return forFilter.remove(directory) || wasOpen;
    }

    /** Whether a person has opened it. */
    boolean isOpen(Key directory) {
        return open.contains(directory);
    }

    /** Whether what is in it is visible. */
    boolean isShownOpen(Key directory) {
        return open.contains(directory) || forFilter.contains(directory);
    }

    /** Those that are children of this one, sorted. */
    List<Key> in(Key directory) {
        if (forFilter.in(directory).isEmpty()) {
            return List.copyOf(open.in(directory));
        }
        return Stream.concat(open.in(directory).stream(), forFilter.in(directory).stream())
                .distinct()
                .sorted(Comparator.naturalOrder())
                .toList();
    }

    /** What the filter opens from now on. */
    void openForFilter(Collection<Key> directories) {
        forFilter.removeAll();
        directories.forEach(forFilter::add);
    }

    /** Closes what is below it. */
    void closeBelow(Key directory) {
        for (Key child : List.copyOf(open.in(directory))) {
            open.remove(child);
            closeBelow(child);
        }
    }

    /** Closes what is in the directory no longer; a hidden one may be there although no listing has it. */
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
