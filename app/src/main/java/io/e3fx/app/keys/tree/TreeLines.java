package io.e3fx.app.keys.tree;

import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * The visible lines of the tree: the top directory, and the children of each expanded directory. Lines are created on
 * demand, so only expanded directories use memory. Looking up a line or its index takes a binary search per level.
 * Immutable.
 */
public final class TreeLines {

    /**
     * The rows directly under a directory. A placeholder row follows the children if the directory is empty or
     * incompletely listed.
     */
    record Contents(Children children, Optional<TreeRow> placeholder) {
        static Contents of(Children children) {
            return new Contents(children, Optional.empty());
        }

        static Contents of(TreeRow placeholder) {
            return new Contents(Children.none(), Optional.of(placeholder));
        }
    }

    /**
     * The lines under one expanded directory.
     *
     * @param opened its expanded subdirectories, in order
     * @param size the number of lines, including those of the subdirectories
     */
    private record Section(Contents contents, List<Opened> opened, int size, int depth) {}

    /**
     * An expanded subdirectory and its position in its parent.
     *
     * @param index the subdirectory's index among the parent's children
     * @param start the index of the first line below the subdirectory, counted within the parent's {@code Section}
     */
    private record Opened(int index, int start, Section section) {
        int end() {
            return start + section.size();
        }
    }

    /**
     * The location of a line in the tree.
     *
     * @param section the innermost section that contains the line
     * @param entry the line's key or directory; absent for a placeholder line
     */
    private record Spot(Section section, Optional<TreeEntry> entry, Optional<Section> inner) {}

    private final TreePath top;
    private final Optional<Section> root;

    private TreeLines(TreePath top, Optional<Section> root) {

        this.top = top;
        this.root = root;
    }

    /** Returns a list with only the root line. */
    public static TreeLines none() {
        return new TreeLines(TreePath.ROOT, Optional.empty());
    }

    /**
     * Builds the lines for the expanded directories.
     *
     * @param top the directory in the first line
     * @param contents returns the rows under an expanded directory
     * @param openIn returns a directory's expanded children, sorted
     */
    static TreeLines of(
            TreePath top,
            boolean isTopOpen,
            Function<TreePath, Contents> contents,
            Function<TreePath, Collection<TreePath>> openIn) {
        return new TreeLines(top, isTopOpen ? Optional.of(section(top, 1, contents, openIn)) : Optional.empty());
    }

    public int size() {
        return 1 + root.map(Section::size).orElse(0);
    }

    public TreeLine get(int index) {
        if (index == 0) {
            return line(TreeEntry.directory(top, 0), 0, root);
        }
        Spot spot = spot(index);
        if (spot.entry().isEmpty()) {
            return new TreeLine(
                    spot.section().contents().placeholder().orElseThrow(),
                    spot.section().depth(),
                    TreeLine.State.LEAF);
        }
        return line(spot.entry().get(), spot.section().depth(), spot.inner());
    }

    /** Returns the path at this index without building its line; absent for a placeholder. */
    Optional<TreePath> keyAt(int index) {
        return index == 0 ? Optional.of(top) : spot(index).entry().map(TreeEntry::key);
    }

    /** Locates the line at this index, which must be positive. */
    private Spot spot(int index) {
        Section section = root.orElseThrow(() -> new IndexOutOfBoundsException(index));
        int remaining = index - 1;
        while (true) {
            int before = openedBefore(section, remaining);
            if (before >= 0) {
                int into = remaining - section.opened().get(before).start();
                Section inner = section.opened().get(before).section();
                if (into < inner.size()) {
                    section = inner;
                    remaining = into;
                    continue;
                }
            }
            return spotInSection(section, remaining, before);
        }
    }

    /** Returns the line's index, or a negative number if it is not visible. */
    public int indexOf(LineId id) {
        if (id.equals(LineId.of(top))) {
            return 0;
        }
        boolean isPlaceholder = id.isPlaceholder();
        TreePath path = id.key();
        if (!path.isAtOrBelow(top)) {
            return -1;
        }
        List<TreePath> directories = new ArrayList<>(path.ancestors());
        directories.removeIf(above -> !above.isAtOrBelow(top));
        if (isPlaceholder) {
            directories.add(path);
        }
        if (root.isEmpty()) {
            return -1;
        }
        Section section = root.get();
        int index = 1;
        for (TreePath directory : directories.subList(1, directories.size())) {
            int child = section.contents().children().indexOf(directory);
            int opened = child < 0 ? -1 : find(section, child);
            if (opened < 0) {
                return -1;
            }
            index += section.opened().get(opened).start();
            section = section.opened().get(opened).section();
        }
        if (isPlaceholder) {
            return section.contents().placeholder().isPresent() ? index + section.size() - 1 : -1;
        }
        int child = section.contents().children().indexOf(path);
        return child < 0 ? -1 : index + offset(section, child);
    }

    /**
     * Returns the index that the line of a missing key or directory would have, which is that of the line after it.
     * Absent if the path has a line, or is inside a collapsed directory.
     */
    public OptionalInt gapOf(TreePath path, boolean isDirectory) {
        if (root.isEmpty() || !path.isAtOrBelow(top) || indexOf(LineId.of(path)) >= 0) {
            return OptionalInt.empty();
        }
        Section section = root.get();
        int index = 1;
        for (TreePath above : path.ancestors()) {
            if (top.isAtOrBelow(above)) {
                continue;
            }
            Children children = section.contents().children();
            int child = children.countBefore(above, /* isDirectory= */ true);
            if (children.find(above).filter(TreeEntry::isDirectory).isEmpty()) {
                return OptionalInt.of(index + offset(section, child));
            }
            int opened = find(section, child);
            if (opened < 0) {
                return OptionalInt.empty();
            }
            index += section.opened().get(opened).start();
            section = section.opened().get(opened).section();
        }
        return OptionalInt.of(
                index + offset(section, section.contents().children().countBefore(path, isDirectory)));
    }

    private static Spot spotInSection(Section section, int remaining, int before) {
        if (section.contents().placeholder().isPresent() && remaining == section.size() - 1) {
            return new Spot(section, Optional.empty(), Optional.empty());
        }
        int index = remaining;
        if (before >= 0) {
            Opened last = section.opened().get(before);
            index = last.index() + 1 + remaining - last.end();
        }
        TreeEntry entry = section.contents().children().get(index);
        int opened = find(section, index);
        return new Spot(
                section,
                Optional.of(entry),
                opened < 0
                        ? Optional.empty()
                        : Optional.of(section.opened().get(opened).section()));
    }

    private static TreeLine line(TreeEntry entry, int depth, Optional<Section> inner) {
        Optional<TreeRow> status = inner.map(Section::contents)
                .filter(rows -> !rows.children().isEmpty())
                .flatMap(Contents::placeholder);
        TreeLine.State state = TreeLine.State.LEAF;
        if (entry.isDirectory()) {
            state = inner.isPresent() ? TreeLine.State.OPEN : TreeLine.State.CLOSED;
        }
        return new TreeLine(new TreeRow.Node(entry, status), depth, state);
    }

    /**
     * Returns the index in {@code section.opened()} of the last expanded subdirectory that starts at or before
     * {@code line}, or -1 if there is none.
     */
    private static int openedBefore(Section section, int line) {
        int low = -1;
        int high = section.opened().size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (section.opened().get(middle).start() <= line) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Returns the child's position among the expanded directories, or a negative number if it is not expanded. */
    private static int find(Section section, int index) {
        int low = 0;
        int high = section.opened().size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int found = section.opened().get(middle).index();
            if (found == index) {
                return middle;
            }
            if (found < index) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    /** Returns the number of lines before the child's line in its section. */
    private static int offset(Section section, int index) {
        int found = find(section, index);
        int before = found >= 0 ? found : -found - 1;
        if (before == 0) {
            return index;
        }
        Opened last = section.opened().get(before - 1);
        return last.end() + index - last.index() - 1;
    }

    private static Section section(
            TreePath directory,
            int depth,
            Function<TreePath, Contents> contents,
            Function<TreePath, Collection<TreePath>> openIn) {
        Contents own = contents.apply(directory);
        List<Opened> opened = new ArrayList<>();
        int inner = 0;
        for (TreePath child : openIn.apply(directory)) {
            int index = own.children().indexOf(child);
            if (index >= 0 && index < own.children().directoryCount()) {
                Section section = section(child, depth + 1, contents, openIn);
                opened.add(new Opened(index, index + 1 + inner, section));
                inner += section.size();
            }
        }
        return new Section(
                own,
                List.copyOf(opened),
                own.children().size() + inner + (own.placeholder().isPresent() ? 1 : 0),
                depth);
    }
}
