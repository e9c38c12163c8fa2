package io.e3fx.app.ui.diff;

import io.e3fx.app.format.ValueLines.Hunk;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/**
 * Finds the unchanged lines that a diff may have paired with equal lines elsewhere. A merge would move the other side's
 * edit of such a line. This needs no parser, so it applies to any text. Immutable.
 */
final class AmbiguousLines {

    /** The base lines {@code [from, to)}: ambiguous lines, and the hunks that make them so. */
    record Span(int from, int to) {}

    private record Heading(int indent, long section) {}

    private final List<String> base;
    private final List<String> side;
    private final List<Long> baseSections;
    private final List<Long> sideSections;
    private final Set<Long> inBase;
    private final Set<Long> inSide;

    AmbiguousLines(List<String> base, List<String> side) {
        this.base = base;
        this.side = side;
        baseSections = sections(base);
        sideSections = sections(side);
        inBase = Set.copyOf(baseSections);
        inSide = Set.copyOf(sideSections);
    }

    /** Returns the spans around this side's hunks in which the other side has edited an ambiguous line. */
    List<Span> editedBy(List<Hunk> otherHunks, List<Hunk> hunks) {
        List<Span> edited = new ArrayList<>();
        Span span = new Span(0, 0);
        for (int i = 0; i < hunks.size(); i++) {
            Hunk hunk = hunks.get(i);
            int from = start(hunk, i == 0 ? 0 : hunks.get(i - 1).to());
            int to = end(
                    hunk, i + 1 == hunks.size() ? base.size() : hunks.get(i + 1).from());
            span = new Span(from <= span.to() ? span.from() : from, to);
            if (isEdited(from, hunk.from(), otherHunks, hunk) || isEdited(hunk.to(), to, otherHunks, hunk)) {
                edited.add(span);
            }
        }
        return edited;
    }

    /** Ignores a change that touches the hunk itself, because the merge compares those two anyway. */
    private static boolean isEdited(int from, int to, List<Hunk> otherHunks, Hunk hunk) {
        if (from == to) {
            return false;
        }
        for (Hunk other : otherHunks) {
            boolean isApart = other.to() < hunk.from() || other.from() > hunk.to();
            boolean overlaps = other.from() < to && other.to() > from;
            boolean insertsAtEdge = other.from() == other.to() && (other.from() == from || other.from() == to);
            if (isApart && (overlaps || insertsAtEdge)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the first line at which the same insertion or removal could have been made. */
    private int start(Hunk hunk, int limit) {
        int count = 0;
        while (hunk.from() - count > limit
                && base.get(hunk.to() - count - 1).equals(side.get(hunk.newTo() - count - 1))) {
            count++;
        }
        return hunk.from() - count;
    }

    /** Returns the end of the lines that could as well precede the hunk, or that it puts into another section. */
    private int end(Hunk hunk, int limit) {
        for (int count = 0; hunk.to() + count < limit; count++) {
            boolean couldPrecede = base.get(hunk.from() + count).equals(side.get(hunk.newFrom() + count));
            if (!couldPrecede && !changesSection(hunk.to() + count, hunk.newTo() + count)) {
                return hunk.to() + count;
            }
        }
        return limit;
    }

    private boolean changesSection(int baseLine, int sideLine) {
        long before = baseSections.get(baseLine);
        long after = sideSections.get(sideLine);
        boolean isRenamed = !inSide.contains(before) && !inBase.contains(after);
        return before != after && !isRenamed;
    }

    /** Returns for each line a hash of its headings: the {@code [section]} and the less indented lines above it. */
    private static List<Long> sections(List<String> lines) {
        List<Long> sections = new ArrayList<>();
        Deque<Heading> headings = new ArrayDeque<>(List.of(new Heading(Integer.MIN_VALUE, 0)));
        long section = 0;
        for (String line : lines) {
            String text = line.strip();
            if (!text.isEmpty() && !text.startsWith("#")) {
                int indent = line.startsWith("[") ? -1 : line.indexOf(text);
                while (headings.element().indent() >= indent) {
                    headings.pop();
                }
                section = headings.element().section();
                headings.push(new Heading(indent, 1_000_003 * section + text.hashCode()));
            }
            sections.add(section);
        }
        return sections;
    }
}
