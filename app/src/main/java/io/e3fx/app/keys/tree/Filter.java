package io.e3fx.app.keys.tree;

import io.e3fx.client.Key;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A case-insensitive substring filter on names, or on paths if it contains a slash. Immutable.
 *
 * @param text the substring, in lower case
 */
public record Filter(String text) {

    /**
     * The result of filtering the loaded directories.
     *
     * @param children the visible children of each directory
     * @param leading the directories that have a match below them
     * @param matches the number of matching keys and directories
     * @param unread the number of directories that were not searched because they are not loaded
     */
    record Matches(Map<Key, Children> children, Set<Key> leading, int matches, int unread) {}

    public Filter {
        text = text.strip().toLowerCase(Locale.ROOT);
    }

    boolean isEmpty() {
        return text.isEmpty();
    }

    /** Returns the matching range of the name. */
    public Optional<Span> in(String name) {
        String part = text.substring(text.lastIndexOf('/') + 1);
        int place = part.isEmpty() ? -1 : find(name, part);
        return place < 0 ? Optional.empty() : Optional.of(new Span(place, place + part.length()));
    }

    /** A half-open range of characters. */
    public record Span(int from, int to) {}

    /** Retains the matches, their descendants and their ancestors. Slow for a large tree. */
    Matches apply(KeyTree tree) {
        Map<Key, Children> left = new HashMap<>();
        Set<Key> leading = new HashSet<>();
        int[] matches = new int[1];
        int[] unread = new int[1];
        // In reverse order, so that children are processed before their parent.
        for (Key directory : List.copyOf(tree.loadedDirectories()).reversed()) {
            Children all =
                    tree.directory(directory).map(KeyTree.Directory::children).orElse(Children.none());
            boolean isInside = isInsideMatch(directory);
            Children shown = all.filter(entry -> {
                boolean isMatch = isMatch(entry.key());
                matches[0] += isMatch ? 1 : 0;
                boolean isUnread =
                        entry.isDirectory() && tree.directory(entry.key()).isEmpty();
                unread[0] += isUnread ? 1 : 0;
                return isMatch || isInside || leading.contains(entry.key());
            });
            left.put(directory, shown);
            if (!isInside && !shown.isEmpty()) {
                leading.add(directory);
            }
        }
        return new Matches(left, leading, matches[0], unread[0]);
    }

    private boolean isInsideMatch(Key directory) {
        return !directory.isRoot()
                && (isMatch(directory) || directory.ancestors().stream().skip(1).anyMatch(this::isMatch));
    }

    private boolean isMatch(Key key) {
        return find((text.indexOf('/') >= 0 ? key.bytes() : key.name()).text(), text) >= 0;
    }

    private static int find(String name, String part) {
        for (int place = 0; place <= name.length() - part.length(); place++) {
            if (name.regionMatches(true, place, part, 0, part.length())) {
                return place;
            }
        }
        return -1;
    }
}
