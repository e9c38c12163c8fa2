package io.e3fx.app.ui.text;

import java.util.Arrays;
import java.util.OptionalInt;

/**
 * Finds what can be folded: a header line, and the lines below it that are indented more. A list item counts as
 * indented, because YAML may align it with its parent. A line is named by the offset of its start. Stateless.
 */
final class Blocks {

    private static final int BLANK = -1;

    private Blocks() {}

    static boolean isHeader(String text, int line) {
        int depth = depth(text, line);
        if (depth == BLANK) {
            return false;
        }
        int next = next(text, line);
        while (next >= 0 && depth(text, next) == BLANK) {
            next = next(text, next);
        }
        return next >= 0 && depth(text, next) > depth;
    }

    /** Returns the end of the last line in a header's block that is not blank. */
    static int end(String text, int header) {
        int depth = depth(text, header);
        int last = header;
        for (int line = next(text, header); line >= 0; line = next(text, line)) {
            int own = depth(text, line);
            if (own > depth) {
                last = line;
            } else if (own != BLANK) {
                break;
            }
        }
        return CursorMovement.lineEnd(text, last);
    }

    /** Returns the header of the innermost block that contains the line. */
    static OptionalInt parent(String text, int line) {
        int depth = BLANK;
        for (int at = line; at >= 0 && depth == BLANK; at = next(text, at)) {
            depth = depth(text, at);
        }
        for (int at = previous(text, line); at >= 0 && depth > 0; at = previous(text, at)) {
            int own = depth(text, at);
            if (own != BLANK && own < depth) {
                return OptionalInt.of(at);
            }
        }
        return OptionalInt.empty();
    }

    /** Folds every block. A single one around all others stays open, because it would leave nothing to read. */
    static Folds all(String text) {
        int[] from = new int[16];
        int[] to = new int[16];
        int[] depths = new int[16];
        int[] open = new int[16];
        int count = 0;
        int openCount = 0;
        int lastDepth = Integer.MAX_VALUE;
        int lastEnd = 0;
        for (int line = 0; line >= 0; line = next(text, line)) {
            int depth = depth(text, line);
            if (depth == BLANK) {
                continue;
            }
            if (count == from.length) {
                from = Arrays.copyOf(from, 2 * count);
                to = Arrays.copyOf(to, 2 * count);
                depths = Arrays.copyOf(depths, 2 * count);
                open = Arrays.copyOf(open, 2 * count);
            }
            if (depth > lastDepth) {
                from[count] = lastEnd;
                depths[count] = lastDepth;
                open[openCount++] = count++;
            }
            while (openCount > 0 && depths[open[openCount - 1]] >= depth) {
                to[open[--openCount]] = lastEnd;
            }
            lastDepth = depth;
            lastEnd = CursorMovement.lineEnd(text, line);
        }
        while (openCount > 0) {
            to[open[--openCount]] = lastEnd;
        }
        int first = count > 1 && to[0] >= to[count - 1] ? 1 : 0;
        return new Folds(Arrays.copyOfRange(from, first, count), Arrays.copyOfRange(to, first, count));
    }

    /** Returns the start of the next line, or -1. */
    static int next(String text, int line) {
        int feed = text.indexOf('\n', line);
        return feed < 0 ? -1 : feed + 1;
    }

    /** Returns the start of the previous line, or -1. */
    static int previous(String text, int line) {
        boolean isFirst = line == 0 || text.charAt(line - 1) != '\n';
        return isFirst ? -1 : CursorMovement.lineStart(text, line - 1);
    }

    /** Twice the indentation in columns, and one more for a list item. */
    private static int depth(String text, int line) {
        int columns = 0;
        for (int at = line; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == ' ' || c == '\t') {
                columns += Columns.of(c, columns);
            } else if (c == '\n' || text.startsWith("\r\n", at)) {
                return BLANK;
            } else {
                boolean isItem = c == '-' && (at + 1 == text.length() || Character.isWhitespace(text.charAt(at + 1)));
                return 2 * columns + (isItem ? 1 : 0);
            }
        }
        return BLANK;
    }
}
