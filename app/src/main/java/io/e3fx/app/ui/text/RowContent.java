package io.e3fx.app.ui.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The displayed content of a row. Immutable, so a row with equal content needs no update.
 *
 * @param number the line number; empty for the continuation of a wrapped line
 * @param offset the text offset at which the displayed part starts
 * @param column the column in which the displayed part starts
 * @param runs the displayed text, split where its style changes
 */
record RowContent(String number, int offset, int column, List<Run> runs) {

    /** For a row longer than this, only the visible part is laid out. */
    private static final int MAX_FULL_LAYOUT_CHARS = 300;

    private static final Optional<String> SYMBOL_STYLE = Optional.of("code-control");

    /** Text with a uniform style. */
    record Run(String text, Optional<String> pseudoClass) {}

    /** The text offset after the last run. */
    int end() {
        return offset + runs.stream().mapToInt(run -> run.text().length()).sum();
    }

    /**
     * Builds the content of a row.
     *
     * @param pseudoClasses the pseudo-class for each kind of span
     * @param firstColumn the first visible column
     * @param columnCount the number of visible columns
     */
    static RowContent of(
            Rows rows, int row, Spans spans, List<String> pseudoClasses, int firstColumn, int columnCount) {
        String text = rows.text();
        int offset = rows.start(row);
        int end = rows.end(row);
        int column = 0;
        if (end - offset > MAX_FULL_LAYOUT_CHARS) {
            int first = Math.max(0, firstColumn - Columns.TAB) / Columns.TAB * Columns.TAB;
            int start = Columns.offsetAt(text, offset, end, first);
            column = Columns.between(text, offset, start);
            end = Columns.offsetAt(text, offset, end, first + columnCount + 2 * Columns.TAB);
            offset = start;
        }
        String number = rows.beginsLine(row) ? Integer.toString(rows.line(row) + 1) : "";
        int spaces = Math.clamp(trailingSpaceStart(rows), offset, end);
        List<Run> runs = runs(text, offset, spaces, spans, pseudoClasses);
        if (spaces < end) {
            runs.add(new Run(VisibleCharacters.shownSpaces(text, spaces, end), SYMBOL_STYLE));
        }
        return new RowContent(number, offset, column, List.copyOf(runs));
    }

    /** Returns where the spaces at the end of a one-line text start, or the length of any other text. */
    private static int trailingSpaceStart(Rows rows) {
        String text = rows.text();
        int emptyLastLines = text.endsWith("\n") ? 1 : 0;
        if (rows.lineCount() - emptyLastLines > 1) {
            return text.length();
        }
        int lastRow = rows.count() - 1 - emptyLastLines;
        int start = rows.end(lastRow);
        while (start > 0 && VisibleCharacters.isSpace(text.charAt(start - 1))) {
            start--;
        }
        return start;
    }

    private static List<Run> runs(String text, int from, int to, Spans spans, List<String> pseudoClasses) {
        List<Run> runs = new ArrayList<>();
        int at = from;
        for (int number = spans.firstEndingAfter(from); number < spans.count(); number++) {
            if (spans.from(number) >= to) {
                break;
            }
            int start = Math.max(at, spans.from(number));
            int end = Math.min(to, spans.to(number));
            addWithSymbols(runs, text, at, start, Optional.empty());
            addWithSymbols(runs, text, start, end, Optional.of(pseudoClasses.get(spans.kind(number))));
            at = end;
        }
        addWithSymbols(runs, text, at, to, Optional.empty());
        return runs;
    }

    /** The same row without colours. */
    RowContent plain() {
        return new RowContent(number, offset, column, List.of(new Run(text(), Optional.empty())));
    }

    /** Whether the two rows are equal, ignoring colours. */
    boolean hasSameText(RowContent other) {
        return number.equals(other.number)
                && offset == other.offset
                && column == other.column
                && text().equals(other.text());
    }

    private String text() {
        StringBuilder text = new StringBuilder();
        runs.forEach(run -> text.append(run.text()));
        return text.toString();
    }

    /**
     * Appends a range of the text to {@code runs}. Control characters are shown as symbols in a separate style, so that
     * they look different from symbols that the text really contains.
     */
    private static void addWithSymbols(List<Run> runs, String text, int from, int to, Optional<String> pseudoClass) {
        int start = from;
        for (int at = from; at < to; at++) {
            if (VisibleCharacters.needsSymbol(text.charAt(at))) {
                add(runs, text, start, at, pseudoClass);
                int end = at;
                while (end < to && VisibleCharacters.needsSymbol(text.charAt(end))) {
                    end++;
                }
                add(runs, text, at, end, SYMBOL_STYLE);
                start = end;
                at = end - 1;
            }
        }
        add(runs, text, start, to, pseudoClass);
    }

    private static void add(List<Run> runs, String text, int from, int to, Optional<String> pseudoClass) {
        if (from == to) {
            return;
        }
        String shown = VisibleCharacters.shown(text, from, to);
        boolean needsNoStyle = shown.isBlank() && !pseudoClass.equals(SYMBOL_STYLE);
        if (!runs.isEmpty() && (needsNoStyle || runs.getLast().pseudoClass().equals(pseudoClass))) {
            Run last = runs.removeLast();
            runs.add(new Run(last.text() + shown, last.pseudoClass()));
        } else {
            runs.add(new Run(shown, pseudoClass));
        }
    }
}
