package io.e3fx.app.ui.diff;

import io.e3fx.app.format.ValueLines;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** A line diff: the added and removed lines, with a few lines of context. Immutable. */
public record Difference(List<Row> rows, int addedCount, int removedCount) {

    /** The number of unchanged lines shown before and after a change. */
    private static final int CONTEXT = 3;

    sealed interface Row {

        /**
         * A line of one value or of both.
         *
         * @param oldLine the 1-based line number in the old value
         * @param newLine the 1-based line number in the new value
         * @param text the line without its terminator
         * @param marks the parts of a changed line that differ from its counterpart
         */
        record Line(Sign sign, OptionalInt oldLine, OptionalInt newLine, String text, List<Marks.Span> marks)
                implements Row {
            public Line {
                marks = List.copyOf(marks);
            }
        }

        /** Unchanged lines that are omitted. */
        record Gap(int lineCount) implements Row {}

        /** Lines at the end that are not shown. */
        record Rest(int lineCount) implements Row {}

        /** Marks the preceding line as lacking a final line break that the other value has. */
        record NoNewline(Sign sign) implements Row {}
    }

    enum Sign {
        SAME,
        ADDED,
        REMOVED
    }

    public Difference {
        rows = List.copyOf(rows);
    }

    /** Truncates the diff to {@code count} rows, followed by a row that counts the rest. */
    Difference first(int count) {
        if (rows.size() <= count) {
            return this;
        }
        List<Row> kept = new ArrayList<>(rows.subList(0, count));
        kept.add(new Row.Rest(rows.size() - count));
        return new Difference(kept, addedCount, removedCount);
    }

    /** Whether the two values are equal. */
    public boolean isEmpty() {
        return addedCount == 0 && removedCount == 0;
    }

    public static Difference between(String before, String after) {
        // If neither value ends with a line break, add one to both. This keeps the "no newline" marker out of the diff
        // in the usual case.
        boolean bothLackNewline = !before.endsWith("\n") && !after.endsWith("\n");
        List<String> old = ValueLines.of(bothLackNewline ? terminated(before) : before);
        List<String> now = ValueLines.of(bothLackNewline ? terminated(after) : after);
        List<Row> rows = new ArrayList<>();
        int done = 0;
        int shift = 0;
        int added = 0;
        int removed = 0;
        for (ValueLines.Hunk hunk : ValueLines.hunks(old, now)) {
            addUnchanged(rows, old, done, hunk.from(), shift, rows.isEmpty(), false);
            List<Marks> marks = Marks.of(hunk.before(old), hunk.after(now));
            for (int line = hunk.from(); line < hunk.to(); line++) {
                int place = line - hunk.from();
                add(
                        rows,
                        Sign.REMOVED,
                        OptionalInt.of(line + 1),
                        OptionalInt.empty(),
                        old.get(line),
                        place < marks.size() ? marks.get(place).before() : List.of());
                removed++;
            }
            for (int line = hunk.newFrom(); line < hunk.newTo(); line++) {
                int place = line - hunk.newFrom();
                add(
                        rows,
                        Sign.ADDED,
                        OptionalInt.empty(),
                        OptionalInt.of(line + 1),
                        now.get(line),
                        place < marks.size() ? marks.get(place).after() : List.of());
                added++;
            }
            done = hunk.to();
            shift = hunk.newTo() - hunk.to();
        }
        addUnchanged(rows, old, done, old.size(), shift, rows.isEmpty(), true);
        return new Difference(rows, added, removed);
    }

    private static String terminated(String value) {
        return value.isEmpty() ? value : value + "\n";
    }

    private static void add(
            List<Row> rows, Sign sign, OptionalInt oldLine, OptionalInt newLine, String line, List<Marks.Span> marks) {
        rows.add(new Row.Line(sign, oldLine, newLine, ValueLines.text(line), marks));
        if (sign != Sign.SAME && !line.endsWith("\n")) {
            rows.add(new Row.NoNewline(sign));
        }
    }

    private static void addUnchanged(
            List<Row> rows, List<String> old, int from, int to, int shift, boolean isFirst, boolean isLast) {
        int head = isFirst ? from : Math.min(to, from + CONTEXT);
        int end = isLast ? to : Math.max(head, to - CONTEXT);
        int tail = end - head > 1 ? end : head;
        for (int line = from; line < to; line++) {
            if (line < head || line >= tail) {
                add(
                        rows,
                        Sign.SAME,
                        OptionalInt.of(line + 1),
                        OptionalInt.of(line + 1 + shift),
                        old.get(line),
                        List.of());
            } else if (line == head) {
                rows.add(new Row.Gap(tail - head));
            }
        }
    }
}
