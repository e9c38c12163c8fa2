package io.e3fx.app.ui.diff;

import io.e3fx.app.format.ValueLines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Combines the sides of a conflict whose changes are next to each other. Stateless. */
final class AdjacentChanges {

    /** The lines that replace the base lines {@code [from, to)}. */
    private record Change(int from, int to, List<String> lines) {}

    private AdjacentChanges() {}

    /** Applies the changes of both sides to the base; empty if they overlap. */
    static Optional<String> ofBoth(String base, String mine, String theirs) {
        String lineBreak = Stream.of(base, mine, theirs).anyMatch(text -> text.contains("\r\n")) ? "\r\n" : "\n";
        List<String> original = endedLines(base, lineBreak);
        List<Change> changes = Stream.of(mine, theirs)
                .flatMap(side -> changes(original, endedLines(side, lineBreak)))
                .distinct()
                .sorted(Comparator.comparingInt(Change::from).thenComparingInt(Change::to))
                .toList();
        List<String> result = new ArrayList<>();
        int done = 0;
        for (Change change : changes) {
            if (change.from() < done) {
                return Optional.empty();
            }
            result.addAll(original.subList(done, change.from()));
            result.addAll(change.lines());
            done = change.to();
        }
        result.addAll(original.subList(done, original.size()));
        boolean hasMyEnding = lacksFinalBreak(mine) != lacksFinalBreak(base);
        if (!result.isEmpty() && lacksFinalBreak(hasMyEnding ? mine : theirs)) {
            result.add(ValueLines.text(result.removeLast()));
        }
        return Optional.of(ValueLines.join(result));
    }

    private static Stream<Change> changes(List<String> base, List<String> side) {
        return ValueLines.hunks(base, side).stream().map(hunk -> new Change(hunk.from(), hunk.to(), hunk.after(side)));
    }

    /** Ends the last line too, so that appending a line does not count as changing it. */
    private static List<String> endedLines(String text, String lineBreak) {
        return ValueLines.of(lacksFinalBreak(text) ? text + lineBreak : text);
    }

    private static boolean lacksFinalBreak(String text) {
        return !text.isEmpty() && !text.endsWith("\n");
    }
}
