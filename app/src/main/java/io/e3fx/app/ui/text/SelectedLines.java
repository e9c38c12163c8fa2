package io.e3fx.app.ui.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The lines that a selection touches, and the commands on them. A selection that ends at the start of a line does not
 * include that line. Immutable.
 *
 * @param start the start of the first line
 * @param end the end of the last line, before its terminator
 */
record SelectedLines(TextBuffer.State state, int start, int end) {

    static SelectedLines of(TextBuffer.State state) {
        String text = state.text();
        boolean endsAfterLine = state.from() < state.to() && text.charAt(state.to() - 1) == '\n';
        int start = CursorMovement.lineStart(text, state.from());
        int end = CursorMovement.lineEnd(text, endsAfterLine ? state.to() - 1 : state.to());
        return new SelectedLines(state, start, Math.max(start, end));
    }

    /** The start of the following line, or the end of the text. */
    int after() {
        int next = Blocks.next(text(), end);
        return next < 0 ? text().length() : next;
    }

    /** Inserts a copy below, and selects in it. {@code lineEnd} separates the two if the lines have no terminator. */
    Change duplicate(String lineEnd) {
        String lines = text().substring(start, after());
        String copy = after() == end ? lines + lineEnd : lines;
        return moving(new Edit(start, "", copy), copy.length());
    }

    /** The cursor keeps its column. The text ends with a line terminator only if it did before. */
    Change delete() {
        String text = text();
        int column = Columns.between(text, CursorMovement.lineStart(text, state.caret()), state.caret());
        int previous = Blocks.previous(text, start);
        if (after() == end && previous >= 0) {
            int previousEnd = CursorMovement.lineEnd(text, previous);
            return Change.of(text, previousEnd, end, "", Columns.offsetAt(text, previous, previousEnd, column));
        }
        int caret = Columns.offsetAt(text, after(), CursorMovement.lineEnd(text, after()), column);
        return Change.of(text, start, after(), "", caret - (after() - start));
    }

    /** Swaps the lines with the one above. The terminator between them stays between them. */
    Optional<Change> moveUp() {
        int previous = Blocks.previous(text(), start);
        if (previous < 0 || start == text().length()) {
            return Optional.empty();
        }
        Edit swap = swap(previous, CursorMovement.lineEnd(text(), previous), start, end);
        return Optional.of(selectingAt(swap, previous));
    }

    /** Swaps the lines with the one below. What follows the text's last terminator is no line. */
    Optional<Change> moveDown() {
        if (after() == text().length()) {
            return Optional.empty();
        }
        int nextEnd = CursorMovement.lineEnd(text(), after());
        return Optional.of(selectingAt(swap(start, end, after(), nextEnd), start + nextEnd - end));
    }

    private Edit swap(int first, int firstEnd, int second, int secondEnd) {
        String text = text();
        String swapped =
                text.substring(second, secondEnd) + text.substring(firstEnd, second) + text.substring(first, firstEnd);
        return new Edit(first, text.substring(first, secondEnd), swapped);
    }

    /** Selects the same text in the lines, which the edit moves to {@code newStart}. */
    private Change selectingAt(Edit swap, int newStart) {
        int newEnd = newStart + end - start;
        // The lines may have another terminator now, or none.
        String moved = swap.inserted().substring(newEnd - swap.at());
        String rest = moved.isEmpty() ? text() : moved;
        int restStart = moved.isEmpty() ? newEnd : 0;
        int terminator = Math.max(0, rest.indexOf('\n', restStart) + 1 - restStart);
        int anchor = state.anchor() > end ? newEnd + terminator : newStart + Math.max(0, state.anchor() - start);
        int caret = state.caret() > end ? newEnd + terminator : newStart + Math.max(0, state.caret() - start);
        return new Change(swap, anchor, caret);
    }

    private Change moving(Edit edit, int distance) {
        return new Change(edit, Math.max(start, state.anchor()) + distance, Math.max(start, state.caret()) + distance);
    }

    /** A line, with the range between its leading and trailing whitespace. */
    private record Line(int start, int from, int to) {}

    /** Uncomments the lines if all are comments, and otherwise comments them. Blank lines among others stay. */
    Change toggleComment(List<CommentSign> signs) {
        List<Line> lines = filledLines();
        List<Edit> edits = new ArrayList<>();
        if (lines.isEmpty()) {
            edits.addAll(comment(new Line(end, end, end), 0, signs.getFirst()));
        } else if (lines.stream().allMatch(line -> signOf(line, signs).isPresent())) {
            lines.forEach(
                    line -> edits.addAll(uncomment(line, signOf(line, signs).orElseThrow())));
        } else {
            int indent = lines.stream()
                    .mapToInt(line -> line.from() - line.start())
                    .min()
                    .orElseThrow();
            lines.forEach(line -> edits.addAll(comment(line, indent, signs.getFirst())));
        }
        return joined(edits);
    }

    private List<Line> filledLines() {
        String text = text();
        List<Line> lines = new ArrayList<>();
        for (int line = start; line >= 0 && line <= end; line = Blocks.next(text, line)) {
            int to = CursorMovement.lineEnd(text, line);
            int from = Indentation.blanksEnd(text, line, to, true);
            while (to > from && Character.isWhitespace(text.charAt(to - 1))) {
                to--;
            }
            if (from < to) {
                lines.add(new Line(line, from, to));
            }
        }
        return lines;
    }

    private Optional<CommentSign> signOf(Line line, List<CommentSign> signs) {
        for (CommentSign sign : signs) {
            int close = line.to() - sign.close().length();
            boolean fits = close >= line.from() + sign.open().length();
            if (fits && text().startsWith(sign.open(), line.from()) && text().startsWith(sign.close(), close)) {
                return Optional.of(sign);
            }
        }
        return Optional.empty();
    }

    private static List<Edit> comment(Line line, int indent, CommentSign sign) {
        Edit open = new Edit(line.start() + indent, "", sign.open() + " ");
        return sign.close().isEmpty() ? List.of(open) : List.of(open, new Edit(line.to(), "", " " + sign.close()));
    }

    private List<Edit> uncomment(Line line, CommentSign sign) {
        String text = text();
        int inside = line.from() + sign.open().length();
        inside += text.startsWith(" ", inside) ? 1 : 0;
        Edit open = new Edit(line.from(), text.substring(line.from(), inside), "");
        if (sign.close().isEmpty()) {
            return List.of(open);
        }
        int close = line.to() - sign.close().length();
        close -= close > inside && text.charAt(close - 1) == ' ' ? 1 : 0;
        return List.of(open, new Edit(close, text.substring(close, line.to()), ""));
    }

    /** Makes one change of edits that are in order. */
    private Change joined(List<Edit> edits) {
        int first = edits.getFirst().at();
        StringBuilder result = new StringBuilder();
        int copied = first;
        int anchor = state.anchor();
        int caret = state.caret();
        for (Edit edit : edits) {
            result.append(text(), copied, edit.at()).append(edit.inserted());
            copied = edit.at() + edit.removed().length();
            anchor += movement(state.anchor(), edit);
            caret += movement(state.caret(), edit);
        }
        return new Change(new Edit(first, text().substring(first, copied), result.toString()), anchor, caret);
    }

    /** A selection grows around a sign at its start. A cursor stays between the opening and the closing sign. */
    private int movement(int offset, Edit edit) {
        if (offset == edit.at()) {
            boolean isOpening = !edit.inserted().startsWith(" ");
            return isOpening && state.from() == state.to() ? edit.inserted().length() : 0;
        }
        int distance = offset - edit.at();
        return distance < 0
                ? 0
                : edit.inserted().length() - Math.min(distance, edit.removed().length());
    }

    private String text() {
        return state.text();
    }
}
