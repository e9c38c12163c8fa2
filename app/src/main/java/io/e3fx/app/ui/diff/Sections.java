package io.e3fx.app.ui.diff;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The sections of a text in any format. A line's headings are the {@code [section]} and the less indented lines above
 * it. Its path is a hash of those and its own text, and a section is identified by its heading's path. Immutable.
 */
final class Sections {

    /** The lines {@code [from, to)}. */
    record Span(int from, int to) {
        Span union(Span other) {
            return new Span(Math.min(from, other.from), Math.max(to, other.to));
        }
    }

    /** Sections with equal headings. Their lines do not show which of them they belong to. */
    record SectionList(long heading, Span lines) {}

    private record Heading(int line, int indent, long path) {}

    /** The section of top-level lines, which each YAML document repeats. Comments and blank lines have the path 0. */
    private static final long ROOT = 1;

    private final long[] sections;
    private final long[] paths;
    private final Map<Long, Integer> occurrences = new HashMap<>(Map.of(ROOT, 1));

    /** For each heading, the lines from its first occurrence to the end of its last section. */
    private final Map<Long, Span> extents = new HashMap<>();

    Sections(List<String> lines) {
        sections = new long[lines.size()];
        paths = new long[lines.size()];
        Deque<Heading> headings = new ArrayDeque<>(List.of(new Heading(0, Integer.MIN_VALUE, ROOT)));
        long section = ROOT;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            String text = line.strip();
            if (line.stripTrailing().equals("---") && has(ROOT)) {
                paths[i] = ROOT;
                occurrences.merge(ROOT, 1, Integer::sum);
            } else if (!text.isEmpty() && !text.startsWith("#")) {
                // A [section] ranks between its own indentation and the next smaller one.
                int indent = 2 * line.indexOf(text) - (text.startsWith("[") ? 1 : 0);
                while (headings.element().indent() >= indent) {
                    headings.pop();
                }
                for (Heading heading : headings) {
                    extents.merge(heading.path(), new Span(heading.line(), i + 1), Span::union);
                }
                section = headings.element().path();
                paths[i] = 1_000_003 * section + text.hashCode();
                occurrences.merge(paths[i], 1, Integer::sum);
                headings.push(new Heading(i, indent, paths[i]));
            }
            sections[i] = section;
        }
    }

    long sectionOf(int line) {
        return sections[line];
    }

    boolean has(long section) {
        return extents.containsKey(section);
    }

    /** Returns the lists of the headings that are repeated in either text. Those that overlap or touch are joined. */
    List<SectionList> lists(Sections other) {
        List<SectionList> repeated = extents.entrySet().stream()
                .filter(extent -> isRepeatedHeading(extent.getKey(), other))
                .map(extent -> new SectionList(extent.getKey(), extent.getValue()))
                .sorted(Comparator.comparingInt(
                        list -> list.heading() == ROOT ? -1 : list.lines().from()))
                .toList();
        List<SectionList> lists = new ArrayList<>();
        for (SectionList next : repeated) {
            if (lists.isEmpty() || next.lines().from() > lists.getLast().lines().to()) {
                lists.add(next);
            } else {
                SectionList last = lists.removeLast();
                lists.add(new SectionList(last.heading(), last.lines().union(next.lines())));
            }
        }
        return lists;
    }

    /** Splits the list before each occurrence of its heading, so that a TOML table includes its subtables. */
    List<Span> elements(SectionList list) {
        List<Span> elements = new ArrayList<>();
        int from = list.lines().from();
        for (int i = from + 1; i <= list.lines().to(); i++) {
            if (i == list.lines().to() || paths[i] == list.heading()) {
                elements.add(new Span(from, i));
                from = i;
            }
        }
        return elements;
    }

    /**
     * Whether the changed lines {@code [from, to)} include a repeated heading, or a line that each text has once. A diff
     * shows a swap of similar sections only as a move of such lines, typically their names.
     */
    boolean hasBoundaryOrMove(int from, int to, Sections other) {
        for (int i = from; i < to; i++) {
            boolean isMoved = count(paths[i]) == 1 && other.count(paths[i]) == 1;
            if (isMoved || isRepeatedHeading(paths[i], other)) {
                return true;
            }
        }
        return false;
    }

    private boolean isRepeatedHeading(long path, Sections other) {
        return has(path) && Math.max(count(path), other.count(path)) > 1;
    }

    private int count(long path) {
        return occurrences.getOrDefault(path, 0);
    }
}
