package io.e3fx.app.ui.diff;

import io.e3fx.app.ui.text.Edit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The working text of a merge and the range of each conflict in it. The user can edit the text freely; choosing a side
 * replaces only that conflict's range. Immutable.
 *
 * @param text the whole value
 * @param ranges one for each conflict, in order
 */
public record MergeText(String text, List<ConflictRange> ranges) {

    /**
     * The character range of a conflict in the text.
     *
     * @param resolution absent while the conflict is unresolved
     * @param lead the text before the conflict that an edit replaced along with it; choosing a side restores it
     * @param trail the same for the text after the conflict
     */
    public record ConflictRange(
            Merge.Part.Conflict conflict,
            int from,
            int to,
            Optional<Resolution> resolution,
            String lead,
            String trail) {
        ConflictRange(Merge.Part.Conflict conflict, int from, int to, Optional<Resolution> resolution) {
            this(conflict, from, to, resolution, "", "");
        }

        private ConflictRange moved(int by) {
            return new ConflictRange(conflict, from + by, to + by, resolution, lead, trail);
        }

        /**
         * Clips this range to start no earlier than {@code previousEnd}, so that an edit spanning several conflicts
         * belongs to the first.
         */
        private ConflictRange notBefore(int previousEnd) {
            int start = Math.max(from, previousEnd);
            return new ConflictRange(conflict, start, Math.max(to, start), resolution, lead, trail);
        }
    }

    /** How a conflict was resolved. */
    public enum Resolution {
        MINE,
        THEIRS,
        /** The draft's lines, followed by the server's lines. */
        BOTH,
        /** Edited manually. */
        BY_HAND
    }

    public MergeText {
        ranges = List.copyOf(ranges);
    }

    /** Returns the initial text, in which every conflict is unresolved and contains the base's lines. */
    public static MergeText of(Merge merge) {
        StringBuilder text = new StringBuilder();
        List<ConflictRange> ranges = new ArrayList<>();
        for (Merge.Part part : merge.parts()) {
            String initial = switch (part) {
                case Merge.Part.Settled settled -> settled.text();
                case Merge.Part.Conflict conflict -> conflict.base();
            };
            if (!merge.isByField()) {
                endLine(text, initial);
            }
            if (part instanceof Merge.Part.Conflict conflict) {
                ranges.add(
                        new ConflictRange(conflict, text.length(), text.length() + initial.length(), Optional.empty()));
            }
            text.append(initial);
        }
        return new MergeText(text.toString(), ranges);
    }

    /** Terminates the last line if more text follows it. */
    private static void endLine(StringBuilder text, String next) {
        if (!next.isEmpty() && !text.isEmpty() && text.charAt(text.length() - 1) != '\n') {
            text.append('\n');
        }
    }

    public int unresolvedCount() {
        return (int)
                ranges.stream().filter(place -> place.resolution().isEmpty()).count();
    }

    /** Returns the next unresolved conflict after the given one, wrapping around. */
    public OptionalInt nextUnresolved(int after) {
        for (int step = 1; step <= ranges.size(); step++) {
            int place = Math.floorMod(after + step, ranges.size());
            if (ranges.get(place).resolution().isEmpty()) {
                return OptionalInt.of(place);
            }
        }
        return OptionalInt.empty();
    }

    /** Resolves a conflict. {@code BY_HAND} accepts its current lines. */
    public MergeText resolve(int number, Resolution resolution) {
        ConflictRange place = ranges.get(number);
        String lines = lines(place.conflict(), resolution, text.substring(place.from(), place.to()));
        if (resolution == Resolution.BY_HAND && place.resolution().equals(Optional.of(resolution))) {
            return this;
        }
        String before = text.substring(0, place.from()) + place.lead();
        String after = place.trail() + text.substring(place.to());
        String fitted = place.conflict().field().isPresent() ? lines : withLineBreaks(before, lines, after);
        List<ConflictRange> next = new ArrayList<>(ranges);
        next.set(
                number,
                new ConflictRange(
                        place.conflict(), before.length(), before.length() + fitted.length(), Optional.of(resolution)));
        int shift = before.length() + fitted.length() + after.length() - text.length();
        for (int later = number + 1; later < next.size(); later++) {
            next.set(later, next.get(later).moved(shift));
        }
        return new MergeText(before + fitted + after, next);
    }

    /** Resolves all remaining conflicts the same way. */
    public MergeText resolveRemaining(Resolution resolution) {
        MergeText next = this;
        for (int number = 0; number < ranges.size(); number++) {
            if (ranges.get(number).resolution().isEmpty()) {
                next = next.resolve(number, resolution);
            }
        }
        return next;
    }

    private static String lines(Merge.Part.Conflict conflict, Resolution resolution, String current) {
        return switch (resolution) {
            case MINE -> conflict.mine();
            case THEIRS -> conflict.theirs();
            case BOTH -> conflict.both().orElseGet(() -> both(conflict));
            case BY_HAND -> current;
        };
    }

    private static String both(Merge.Part.Conflict conflict) {
        StringBuilder both = new StringBuilder(conflict.mine());
        endLine(both, conflict.theirs());
        return both.append(conflict.theirs()).toString();
    }

    /** Adds line breaks as needed to separate {@code lines} from the surrounding text. */
    private static String withLineBreaks(String before, String lines, String after) {
        StringBuilder fitted = new StringBuilder();
        if (!lines.isEmpty() && !before.isEmpty() && !before.endsWith("\n")) {
            fitted.append('\n');
        }
        fitted.append(lines);
        if (!lines.isEmpty() && !after.isEmpty() && !lines.endsWith("\n")) {
            fitted.append('\n');
        }
        return fitted.toString();
    }

    /**
     * Restores the saved text and conflict resolutions. Another release may have found other conflicts. Its text then
     * becomes one unresolved conflict, so that it is neither lost nor taken for a finished merge.
     */
    MergeText resumed(MergeProgress saved) {
        if (!hasConflictsOf(saved)) {
            Merge.Part.Conflict whole = new Merge.Part.Conflict(
                    text,
                    resolveRemaining(Resolution.MINE).text(),
                    resolveRemaining(Resolution.THEIRS).text(),
                    Optional.of(""),
                    Optional.empty());
            return new MergeText(
                    saved.text(),
                    List.of(new ConflictRange(whole, 0, saved.text().length(), Optional.empty())));
        }
        List<ConflictRange> next = new ArrayList<>();
        for (int number = 0; number < ranges.size(); number++) {
            MergeProgress.ConflictRange place = saved.ranges().get(number);
            next.add(new ConflictRange(ranges.get(number).conflict(), place.from(), place.to(), place.resolution()));
        }
        return new MergeText(saved.text(), next);
    }

    private boolean hasConflictsOf(MergeProgress saved) {
        if (saved.ranges().size() != ranges.size()) {
            return false;
        }
        if (saved.isByField()) {
            boolean mayHaveArrays = text.contains("[");
            return !mayHaveArrays
                    || saved.settledTexts().equals(MergeProgress.of(this, true).settledTexts());
        }
        for (int number = 0; number < ranges.size(); number++) {
            Merge.Part.Conflict conflict = ranges.get(number).conflict();
            MergeProgress.ConflictRange place = saved.ranges().get(number);
            String actual = saved.text().substring(place.from(), place.to());
            String expected =
                    place.resolution().map(how -> lines(conflict, how, actual)).orElse(conflict.base());
            if (!actual.strip().equals(expected.strip())) {
                return false;
            }
        }
        return true;
    }

    /** Applies a manual edit. Conflicts that the edit touches count as resolved by hand; later ones are shifted. */
    public MergeText withEditedText(String now) {
        return withEditedText(now, Edit.between(text, now));
    }

    /** Applies an edit whose position is known. The two texts do not show which of two line breaks is the new one. */
    MergeText withEditedText(String now, Edit edit) {
        if (now.equals(text)) {
            return this;
        }
        int end = edit.at() + edit.removed().length();
        int shift = now.length() - text.length();
        List<ConflictRange> next = new ArrayList<>();
        int previousEnd = 0;
        for (int number = 0; number < ranges.size(); number++) {
            ConflictRange moved = afterTyping(number, edit.at(), end, shift).notBefore(previousEnd);
            next.add(moved);
            previousEnd = moved.to();
        }
        return new MergeText(now, next);
    }

    private ConflictRange afterTyping(int number, int from, int end, int shift) {
        ConflictRange place = ranges.get(number);
        boolean isEmpty = place.from() == place.to();
        boolean extendsConflict = isEmpty || (from == end && text.charAt(place.to() - 1) != '\n');
        boolean isBefore = end < place.from() || (end == place.from() && from < end);
        boolean isAfter = from > place.to() || (from == place.to() && !extendsConflict);
        if (isBefore) {
            return place.moved(shift);
        }
        if (isAfter) {
            return place;
        }
        int previousEnd = number == 0 ? 0 : ranges.get(number - 1).to();
        boolean reachesNext =
                number + 1 < ranges.size() && end > ranges.get(number + 1).from();
        String lead = text.substring(Math.clamp(from, previousEnd, place.from()), place.from());
        String trail = reachesNext ? "" : text.substring(place.to(), Math.max(place.to(), end));
        return new ConflictRange(
                place.conflict(),
                Math.min(place.from(), from),
                Math.max(place.to(), end) + shift,
                Optional.of(Resolution.BY_HAND),
                lead + place.lead(),
                place.trail() + trail);
    }
}
