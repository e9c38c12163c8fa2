package io.e3fx.app.ui.diff;

import io.e3fx.app.format.ValueChange;
import io.e3fx.app.ui.diff.Difference.Row;
import io.e3fx.app.ui.text.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * One row on the screen: a whole row of a diff, or a part of a line that is too long for the view. Immutable.
 *
 * @param line the number of {@code row} in the diff
 * @param isFirst whether this row starts its line
 * @param text empty unless {@code row} is a line
 */
record WrappedRow(int line, Row row, boolean isFirst, String text, List<Marks.Span> marks) {

    /** A longer run of characters is shortened, because it would take more than a screen. */
    static final int MAX_RUN = 2_000;

    /** How many equal characters remain on each side of a change in a long line. */
    private static final int CONTEXT = 80;

    /**
     * Wraps the rows of a diff.
     *
     * @param omission the text that stands for a number of omitted characters
     */
    static List<WrappedRow> of(List<Row> rows, int columns, IntFunction<String> omission) {
        List<WrappedRow> wrapped = new ArrayList<>(rows.size());
        for (int number = 0; number < rows.size(); number++) {
            Row row = rows.get(number);
            WrappedRow whole = row instanceof Row.Line line
                    ? shortened(number, line, omission)
                    : new WrappedRow(number, row, true, "", List.of());
            whole.wrap(columns, wrapped);
        }
        return wrapped;
    }

    private static WrappedRow shortened(int number, Row.Line line, IntFunction<String> omission) {
        String whole = line.text();
        if (whole.length() <= Marks.MAX_SHORT_LINE) {
            return new WrappedRow(number, line, true, whole, line.marks());
        }
        int keptChars = line.marks().isEmpty() && line.sign() != Difference.Sign.SAME ? MAX_RUN / 2 : CONTEXT;
        StringBuilder text = new StringBuilder();
        List<Marks.Span> marks = new ArrayList<>();
        int done = 0;
        for (Marks.Span mark : line.marks()) {
            text.append(shortened(whole.substring(done, mark.from()), keptChars, omission));
            int from = text.length();
            text.append(shortened(whole.substring(mark.from(), mark.to()), MAX_RUN / 2, omission));
            marks.add(new Marks.Span(from, text.length()));
            done = mark.to();
        }
        text.append(shortened(whole.substring(done), keptChars, omission));
        return new WrappedRow(number, line, true, text.toString(), marks);
    }

    private static String shortened(String run, int keptChars, IntFunction<String> omission) {
        if (run.length() <= 2 * keptChars + CONTEXT) {
            return run;
        }
        int from = run.offsetByCodePoints(keptChars - 1, 1);
        int to = run.offsetByCodePoints(run.length() - keptChars + 1, -1);
        return run.substring(0, from) + omission.apply(to - from) + run.substring(to);
    }

    private void wrap(int columns, List<WrappedRow> wrapped) {
        // No character is wider than a tab, which has four columns.
        if (text.length() * 4 <= columns) {
            wrapped.add(this);
            return;
        }
        Rows parts = Rows.of(text, columns);
        int next = 0;
        for (int part = 0; part < parts.count(); part++) {
            int from = parts.start(part);
            int to = parts.end(part);
            boolean isLast = part == parts.count() - 1;
            List<Marks.Span> inside = new ArrayList<>();
            for (int i = next; i < marks.size() && (isLast || marks.get(i).from() < to); i++) {
                Marks.Span mark = marks.get(i);
                inside.add(new Marks.Span(Math.max(mark.from(), from) - from, Math.min(mark.to(), to) - from));
                next = mark.to() <= to ? i + 1 : i;
            }
            wrapped.add(new WrappedRow(line, row, part == 0, text.substring(from, to), inside));
        }
    }

    /** Returns the index of the first row of each run of rows in which something changes. */
    static List<Integer> changeStarts(List<WrappedRow> rows) {
        List<Integer> starts = new ArrayList<>();
        boolean wasChanged = false;
        for (int index = 0; index < rows.size(); index++) {
            WrappedRow next = rows.get(index);
            boolean isChanged = next.hasChange();
            if (isChanged && !wasChanged) {
                starts.add(index);
            }
            wasChanged = isChanged || (wasChanged && next.row instanceof Row.NoNewline);
        }
        return starts;
    }

    /** Whether the row is a field such as {@code "update_time": 1}. */
    boolean isBookkeeping() {
        int colon = text.indexOf(':');
        return isFirst
                && colon > 0
                && ValueChange.isBookkeeping(
                        text.substring(0, colon).replace("\"", "").strip());
    }

    boolean hasChange() {
        if (!(row instanceof Row.Line shown) || shown.sign() == Difference.Sign.SAME) {
            return false;
        }
        return shown.marks().isEmpty() || !marks.isEmpty();
    }
}
