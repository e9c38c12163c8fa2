package io.e3fx.app.format;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.myers.MyersDiffWithLinearSpace;
import com.github.difflib.patch.AbstractDelta;
import java.util.ArrayList;
import java.util.List;

/** Splits values into lines and diffs them. Lines keep their terminators, so joining them restores the value. */
public final class ValueLines {

    /**
     * The maximum number of lines, old plus new, that are diffed exactly; an exact diff takes quadratic time. A longer
     * range is first split at lines that occur once in both the old and the new text. If there are no such lines, the
     * whole range is reported as changed.
     */
    public static final int MAX_LINES = 4_000;

    /** How many times a range that exceeds {@code MAX_LINES} may be split recursively. */
    private static final int MAX_ROUNDS = 20;

    private ValueLines() {}

    /** The lines, each with the line feed that ends it; an empty value has none. */
    public static List<String> of(String value) {
        List<String> lines = new ArrayList<>();
        int start = 0;
        while (start < value.length()) {
            int feed = value.indexOf('\n', start);
            int end = feed < 0 ? value.length() : feed + 1;
            lines.add(value.substring(start, end));
            start = end;
        }
        return lines;
    }

    public static String join(List<String> lines) {
        return String.join("", lines);
    }

    /** The line without its terminator. */
    public static String text(String line) {
        int end = line.length();
        while (end > 0 && (line.charAt(end - 1) == '\n' || line.charAt(end - 1) == '\r')) {
            end--;
        }
        return line.substring(0, end);
    }

    /**
     * A run of replaced, removed or added lines: {@code [from, to)} in the old value and {@code [newFrom, newTo)} in
     * the new one.
     */
    public record Hunk(int from, int to, int newFrom, int newTo) {

        public List<String> before(List<String> lines) {
            return lines.subList(from, to);
        }

        public List<String> after(List<String> lines) {
            return lines.subList(newFrom, newTo);
        }

        /** Whether {@code next} directly follows this hunk. */
        private boolean isBefore(Hunk next) {
            return to == next.from && newTo == next.newFrom;
        }

        private Hunk upTo(Hunk next) {
            return new Hunk(from, next.to, newFrom, next.newTo);
        }
    }

    /** Returns the changed ranges, in order. */
    public static List<Hunk> hunks(List<String> before, List<String> after) {
        return hunks(before, after, MAX_LINES);
    }

    /** Like {@link #hunks(List, List)}, with a lower limit for the exact diff, if one value needs many of them. */
    public static List<Hunk> hunks(List<String> before, List<String> after, int maxExact) {
        List<Hunk> hunks = new ArrayList<>();
        compare(before, after, new Hunk(0, before.size(), 0, after.size()), maxExact, MAX_ROUNDS, hunks);
        return hunks;
    }

    private static void compare(
            List<String> before, List<String> after, Hunk range, int maxExact, int rounds, List<Hunk> hunks) {
        Hunk rest = trimmed(before, after, range);
        List<String> left = rest.before(before);
        List<String> right = rest.after(after);
        if (left.isEmpty() && right.isEmpty()) {
            return;
        }
        if (left.isEmpty() || right.isEmpty()) {
            add(hunks, rest);
        } else if (left.size() + right.size() <= maxExact) {
            for (AbstractDelta<String> delta : DiffUtils.diff(left, right, new MyersDiffWithLinearSpace<>())
                    .getDeltas()) {
                add(hunks, hunk(rest, delta));
            }
        } else {
            compareAround(before, after, rest, maxExact, rounds, hunks);
        }
    }

    /**
     * Splits the range at lines that occur once in both the old and the new text, and compares each piece separately.
     */
    private static void compareAround(
            List<String> before, List<String> after, Hunk range, int maxExact, int rounds, List<Hunk> hunks) {
        List<int[]> anchors = rounds == 0 ? List.of() : Anchors.between(range.before(before), range.after(after));
        if (anchors.isEmpty()) {
            add(hunks, range);
            return;
        }
        int from = range.from();
        int newFrom = range.newFrom();
        for (int[] anchor : anchors) {
            int to = range.from() + anchor[0];
            int newTo = range.newFrom() + anchor[1];
            compare(before, after, new Hunk(from, to, newFrom, newTo), maxExact, rounds - 1, hunks);
            from = to + 1;
            newFrom = newTo + 1;
        }
        compare(before, after, new Hunk(from, range.to(), newFrom, range.newTo()), maxExact, rounds - 1, hunks);
    }

    /** Removes the common leading and trailing lines from the range. */
    private static Hunk trimmed(List<String> before, List<String> after, Hunk range) {
        int from = range.from();
        int newFrom = range.newFrom();
        int to = range.to();
        int newTo = range.newTo();
        while (from < to && newFrom < newTo && before.get(from).equals(after.get(newFrom))) {
            from++;
            newFrom++;
        }
        while (to > from && newTo > newFrom && before.get(to - 1).equals(after.get(newTo - 1))) {
            to--;
            newTo--;
        }
        return new Hunk(from, to, newFrom, newTo);
    }

    private static Hunk hunk(Hunk range, AbstractDelta<String> delta) {
        int from = range.from() + delta.getSource().getPosition();
        int newFrom = range.newFrom() + delta.getTarget().getPosition();
        return new Hunk(
                from,
                from + delta.getSource().size(),
                newFrom,
                newFrom + delta.getTarget().size());
    }

    private static void add(List<Hunk> hunks, Hunk hunk) {
        Hunk whole = !hunks.isEmpty() && hunks.getLast().isBefore(hunk)
                ? hunks.removeLast().upTo(hunk)
                : hunk;
        hunks.add(whole);
    }
}
