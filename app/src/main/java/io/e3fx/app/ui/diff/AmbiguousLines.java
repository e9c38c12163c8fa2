package io.e3fx.app.ui.diff;

import io.e3fx.app.format.ValueLines.Hunk;
import io.e3fx.app.ui.diff.Sections.SectionList;
import io.e3fx.app.ui.diff.Sections.Span;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the unchanged lines that a diff may have paired with equal lines elsewhere. A merge would move the other side's
 * edit of such a line. This needs no parser, so it applies to any text. Immutable.
 */
final class AmbiguousLines {

    private final List<String> base;
    private final List<String> side;
    private final Sections baseSections;
    private final Sections sideSections;

    AmbiguousLines(List<String> base, List<String> side) {
        this.base = base;
        this.side = side;
        baseSections = new Sections(base);
        sideSections = new Sections(side);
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
        for (SectionList list : baseSections.lists(sideSections)) {
            List<Hunk> inList =
                    hunks.stream().filter(hunk -> changes(hunk, list.lines())).toList();
            if (inList.stream().anyMatch(this::rearranges) && changeSameElement(list, inList, otherHunks)) {
                edited.add(list.lines());
            }
        }
        return edited;
    }

    /** An element that this side has left whole is not ambiguous, whatever has happened around it. */
    private boolean changeSameElement(SectionList list, List<Hunk> hunks, List<Hunk> otherHunks) {
        for (Span element : baseSections.elements(list)) {
            boolean isEditedOrExtended =
                    otherHunks.stream().anyMatch(other -> other.from() <= element.to() && other.to() > element.from());
            if (isEditedOrExtended && hunks.stream().anyMatch(hunk -> changes(hunk, element))) {
                return true;
            }
        }
        return false;
    }

    private static boolean changes(Hunk hunk, Span lines) {
        return hunk.from() < lines.to() && hunk.to() > lines.from();
    }

    /** Whether the hunk may insert, remove or move an element of a list. */
    private boolean rearranges(Hunk hunk) {
        return baseSections.hasBoundaryOrMove(hunk.from(), hunk.to(), sideSections)
                || sideSections.hasBoundaryOrMove(hunk.newFrom(), hunk.newTo(), baseSections);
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
        long before = baseSections.sectionOf(baseLine);
        long after = sideSections.sectionOf(sideLine);
        boolean isRenamed = !sideSections.has(before) && !baseSections.has(after);
        return before != after && !isRenamed;
    }
}
