package io.e3fx.app.ui.text;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The row offsets of a text wrapped to a given number of columns. Wrapping does not modify the text. A line ends with
 * LF or CRLF; a lone CR is an ordinary character. Folded lines have no rows. Immutable.
 */
public final class Rows {

    /**
     * The maximum row width, which applies even if wrapping is disabled. It keeps each row short enough to lay out and
     * scan as a whole.
     */
    static final int MAX_COLUMNS = 2_000;

    private final String text;
    private final int columns;
    private final int[] starts;
    private final int[] lines;
    private final int count;
    private final int widest;
    private final Folds folds;
    private final int lineCount;

    private Rows(Scan scan, int lineCount) {
        text = scan.text;
        columns = scan.columns;
        starts = scan.starts;
        lines = scan.lines;
        count = scan.count;
        widest = scan.widest;
        folds = scan.folds;
        this.lineCount = lineCount;
    }

    public static Rows of(String text, int columns) {
        return of(text, columns, Folds.NONE);
    }

    static Rows of(String text, int columns, Folds folds) {
        return new Scan(text, Math.clamp(columns, 2, MAX_COLUMNS), folds).rows();
    }

    /** Whether these rows were computed for the given text, width and folds. */
    boolean matches(String otherText, int otherColumns, Folds otherFolds) {
        return text.equals(otherText)
                && columns == Math.clamp(otherColumns, 2, MAX_COLUMNS)
                && folds.equals(otherFolds);
    }

    String text() {
        return text;
    }

    /** The number of rows; at least one. */
    public int count() {
        return count;
    }

    int lineCount() {
        return lineCount;
    }

    /** The width of the widest row, in columns. */
    int widest() {
        return widest;
    }

    /** The offset of the row's first character. */
    public int start(int row) {
        return starts[row];
    }

    /** The offset after the row's last character, excluding the line terminator. */
    public int end(int row) {
        if (hidesLinesAfter(row)) {
            return Math.max(starts[row], CursorMovement.lineEnd(text, starts[row]));
        }
        if (row + 1 == count) {
            return text.length();
        }
        int next = starts[row + 1];
        if (lines[row + 1] == lines[row]) {
            return next;
        }
        boolean isPair = next - 2 >= starts[row] && text.charAt(next - 2) == '\r';
        return next - (isPair ? 2 : 1);
    }

    /** The 0-based line that the row belongs to. */
    int line(int row) {
        return lines[row];
    }

    /** Whether this is the first row of its line. */
    boolean beginsLine(int row) {
        return row == 0 || lines[row - 1] != lines[row];
    }

    /** Whether the row's line continues in the next row. */
    boolean continues(int row) {
        return row + 1 < count && lines[row + 1] == lines[row];
    }

    /** Whether this is the last row of a folded line. */
    boolean hidesLinesAfter(int row) {
        return (row + 1 < count ? lines[row + 1] : lineCount) > lines[row] + 1;
    }

    boolean isLineFolded(int row) {
        int last = row;
        while (continues(last)) {
            last++;
        }
        return hidesLinesAfter(last);
    }

    /** Returns the row that contains or hides the offset. An offset at a wrap point belongs to the later row. */
    int rowAt(int offset) {
        int found = Arrays.binarySearch(starts, 0, count, offset);
        return found >= 0 ? found : -found - 2;
    }

    /** Computes the rows in a single pass over the text. */
    private static final class Scan {
        private final String text;
        private final int columns;
        private final Folds folds;
        private final boolean isAscii;
        private int[] starts;
        private int[] lines;
        private int count;
        private int widest;
        private int nextTab;
        private int nextFold;
        private int hiddenUntil = -1;

        Scan(String text, int columns, Folds folds) {
            this.folds = folds;
            this.text = text;
            this.columns = columns;
            int guess = 16 + text.length() / 32;
            starts = new int[guess];
            lines = new int[guess];
            nextTab = text.indexOf('\t');
            isAscii = text.getBytes(StandardCharsets.UTF_8).length == text.length();
        }

        Rows rows() {
            int line = 0;
            int from = 0;
            for (int feed = text.indexOf('\n'); feed >= 0; feed = text.indexOf('\n', from)) {
                addLine(from, feed, line);
                from = feed + 1;
                line++;
            }
            addLine(from, text.length(), line);
            return new Rows(this, line + 1);
        }

        private void addLine(int from, int to, int line) {
            while (nextFold < folds.count() && folds.from(nextFold) < from) {
                hiddenUntil = Math.max(hiddenUntil, folds.to(nextFold++));
            }
            if (from > hiddenUntil) {
                add(from, line);
                wrapLine(from, to, line);
            }
        }

        /**
         * Splits a line into rows. A row breaks after its last whitespace. If the second half of the row has no
         * whitespace, the row breaks at the last column instead.
         */
        private void wrapLine(int from, int to, int line) {
            if (nextTab >= 0 && nextTab < to) {
                nextTab = text.indexOf('\t', to);
                wrapByWidth(from, to, line);
            } else if (isAscii) {
                wrapByLength(from, to, line);
            } else {
                wrapByWidth(from, to, line);
            }
        }

        /** Wraps a line in which every character takes one column, without visiting each of them. */
        private void wrapByLength(int from, int to, int line) {
            int at = from;
            while (to - at > columns && !isCrOfCrLf(at + columns, to)) {
                int end = at + columns;
                boolean hasBlank = text.indexOf(' ', at + columns / 2, end) >= 0;
                at = hasBlank ? text.lastIndexOf(' ', end - 1) + 1 : end;
                widest = Math.max(widest, columns);
                add(at, line);
            }
            widest = Math.max(widest, to - at);
        }

        private void wrapByWidth(int from, int to, int line) {
            int column = 0;
            int blank = -1;
            int blankColumn = 0;
            int at = from;
            while (at < to) {
                int codePoint = text.codePointAt(at);
                int width = Columns.of(codePoint, column);
                if (column + width > columns && !isCrOfCrLf(at, to)) {
                    widest = Math.max(widest, column);
                    boolean isNear = blank > 0 && blankColumn > columns / 2;
                    at = isNear ? blank : at;
                    add(at, line);
                    column = 0;
                    blank = -1;
                    continue;
                }
                column += width;
                at += Character.charCount(codePoint);
                if (codePoint == ' ' || codePoint == '\t') {
                    blank = at;
                    blankColumn = column;
                }
            }
            widest = Math.max(widest, column);
        }

        /** Whether this is the CR of a CRLF, which has no width. */
        private boolean isCrOfCrLf(int at, int to) {
            return at + 1 == to && to < text.length() && text.charAt(at) == '\r';
        }

        private void add(int start, int line) {
            if (count == starts.length) {
                starts = Arrays.copyOf(starts, count * 2);
                lines = Arrays.copyOf(lines, count * 2);
            }
            starts[count] = start;
            lines[count] = line;
            count++;
        }
    }
}
