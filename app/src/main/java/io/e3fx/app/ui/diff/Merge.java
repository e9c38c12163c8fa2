package io.e3fx.app.ui.diff;

import io.e3fx.app.format.Insertions;
import io.e3fx.app.format.JsonMerge;
import io.e3fx.app.format.ValueLines;
import io.e3fx.app.ui.diff.Sections.Span;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A three-way merge, by field for JSON and otherwise by line. A change made on one side, or identically on both, is
 * applied once; different changes to the same field or lines are a conflict. Immutable.
 *
 * @param parts the parts of the merged value, in order
 * @param isByField whether the parts are pieces of JSON rather than whole lines
 */
public record Merge(List<Part> parts, boolean isByField) {

    /** A run of lines. */
    sealed interface Part {

        /** Lines without a conflict: unchanged, changed on one side, or changed identically on both. */
        record Settled(String text) implements Part {}

        /**
         * Lines that the two sides changed differently.
         *
         * @param base the original lines
         * @param mine the lines in the draft
         * @param theirs the lines on the server
         * @param field the path of the JSON field; an empty string for ambiguous lines
         * @param both the text with the changes of both sides, if they are insertions or do not overlap
         */
        record Conflict(String base, String mine, String theirs, Optional<String> field, Optional<String> both)
                implements Part {}
    }

    public Merge {
        parts = List.copyOf(parts);
    }

    static Merge of(String base, String mine, String theirs) {
        return JsonMerge.of(base, mine, theirs)
                .map(pieces -> new Merge(pieces.stream().map(Merge::part).toList(), true))
                .orElseGet(() -> byLine(base, mine, theirs));
    }

    /** Returns the value to store without a review, if all three are JSON and no field or array has changes of both. */
    public static Optional<String> ofDisjointFields(String base, String mine, String theirs) {
        if (!JsonMerge.areDisjoint(base, mine, theirs)) {
            return Optional.empty();
        }
        return JsonMerge.of(base, mine, theirs)
                .map(pieces ->
                        MergeText.of(new Merge(pieces.stream().map(Merge::part).toList(), true)))
                .filter(merged -> merged.ranges().isEmpty())
                .map(merged -> JsonMerge.stored(merged.text(), base, mine, theirs));
    }

    private static Part part(JsonMerge.Piece piece) {
        return switch (piece) {
            case JsonMerge.Piece.Settled(String text) -> new Part.Settled(text);
            case JsonMerge.Piece.Conflict field ->
                new Part.Conflict(field.base(), field.mine(), field.theirs(), Optional.of(field.path()), field.both());
        };
    }

    static Merge byLine(String base, String mine, String theirs) {
        return new Merger(ValueLines.of(base), ValueLines.of(mine), ValueLines.of(theirs)).merge();
    }

    /** Merges the hunks of both sides in one pass. Not thread-safe. */
    private static final class Merger {
        private final List<String> base;
        private final List<String> mine;
        private final List<String> theirs;
        private final List<ValueLines.Hunk> myHunks;
        private final List<ValueLines.Hunk> theirHunks;
        private final List<Part> parts = new ArrayList<>();
        private final Deque<Span> ambiguous;
        private int myNext;
        private int theirNext;

        Merger(List<String> base, List<String> mine, List<String> theirs) {
            this.base = base;
            this.mine = mine;
            this.theirs = theirs;
            this.myHunks = ValueLines.hunks(base, mine);
            this.theirHunks = ValueLines.hunks(base, theirs);
            List<Span> spans = new ArrayList<>(new AmbiguousLines(base, mine).editedBy(theirHunks, myHunks));
            spans.addAll(new AmbiguousLines(base, theirs).editedBy(myHunks, theirHunks));
            spans.sort(Comparator.comparingInt(Span::from));
            this.ambiguous = new ArrayDeque<>(spans);
        }

        Merge merge() {
            int done = 0;
            while (myNext < myHunks.size() || theirNext < theirHunks.size()) {
                int start = Math.min(start(myHunks, myNext), start(theirHunks, theirNext));
                if (!ambiguous.isEmpty()) {
                    start = Math.min(start, ambiguous.getFirst().from());
                }
                settle(base.subList(done, start));
                done = takeRegion(start);
            }
            settle(base.subList(done, base.size()));
            return new Merge(parts, false);
        }

        private static int start(List<ValueLines.Hunk> hunks, int next) {
            return next < hunks.size() ? hunks.get(next).from() : Integer.MAX_VALUE;
        }

        /**
         * Merges one region: a chain of overlapping or adjacent hunks and spans that begins at line {@code start} of
         * the base text. Returns the base line at which the region ends.
         */
        private int takeRegion(int start) {
            int myFirst = myNext;
            int theirFirst = theirNext;
            int end = start;
            int changeEnd = start;
            boolean isAmbiguous = false;
            while (true) {
                if (myNext < myHunks.size() && touches(myHunks.get(myNext), end, changeEnd)) {
                    changeEnd = Math.max(changeEnd, myHunks.get(myNext++).to());
                } else if (theirNext < theirHunks.size() && touches(theirHunks.get(theirNext), end, changeEnd)) {
                    changeEnd = Math.max(changeEnd, theirHunks.get(theirNext++).to());
                } else if (!ambiguous.isEmpty() && ambiguous.getFirst().from() <= end) {
                    isAmbiguous = true;
                    end = Math.clamp(ambiguous.removeFirst().to(), end, base.size());
                } else {
                    break;
                }
                end = Math.max(end, changeEnd);
            }
            List<String> myLines = side(mine, myHunks, myFirst, myNext, start, end);
            List<String> theirLines = side(theirs, theirHunks, theirFirst, theirNext, start, end);
            if (myLines.equals(theirLines)) {
                settle(myLines);
            } else if (theirFirst == theirNext) {
                settle(myLines);
            } else if (myFirst == myNext) {
                settle(theirLines);
            } else {
                parts.add(conflict(
                        ValueLines.join(base.subList(start, end)),
                        ValueLines.join(myLines),
                        ValueLines.join(theirLines),
                        isAmbiguous));
            }
            return end;
        }

        private static Part conflict(String base, String mine, String theirs, boolean isAmbiguous) {
            // Appending to a last line without a line break changes that line too, and Both must not repeat it.
            Optional<String> both = base.isEmpty() ? Optional.empty() : Insertions.ofBoth(base, mine, theirs);
            if (both.isEmpty() && !base.isEmpty() && !isAmbiguous) {
                both = AdjacentChanges.ofBoth(base, mine, theirs);
            }
            return new Part.Conflict(base, mine, theirs, isAmbiguous ? Optional.of("") : Optional.empty(), both);
        }

        /**
         * Whether the hunk belongs to the region that ends at {@code end}. As in other merge tools, so does a change
         * next to the region's last change, because they are often related.
         */
        private static boolean touches(ValueLines.Hunk hunk, int end, int changeEnd) {
            return hunk.from() < end || hunk.to() == end || hunk.from() == changeEnd;
        }

        /** Returns the lines that one side of the merge has in place of the base lines {@code [start, end)}. */
        private static List<String> side(
                List<String> lines, List<ValueLines.Hunk> hunks, int first, int next, int start, int end) {
            int before = first > 0
                    ? hunks.get(first - 1).newTo() - hunks.get(first - 1).to()
                    : 0;
            int after =
                    next > 0 ? hunks.get(next - 1).newTo() - hunks.get(next - 1).to() : 0;
            return lines.subList(start + before, end + after);
        }

        private void settle(List<String> lines) {
            if (!lines.isEmpty()) {
                parts.add(new Part.Settled(ValueLines.join(lines)));
            }
        }
    }
}
