package io.e3fx.app.ui.text;

import io.e3fx.app.format.ValueLines;
import java.util.List;

/**
 * What is marked in a text, apart from its colours. A span may end one character after the text. Immutable.
 *
 * @param changes the lines that differ from the stored text
 * @param errors the place of a syntax error
 */
public record Marks(Spans changes, Spans errors) {

    public static final Marks NONE = new Marks(Spans.none(), Spans.none());

    /** The kind of a span of changed or added lines. */
    static final int CHANGED = 0;

    /** The kind of a span at the start of the line that follows removed ones. */
    static final int REMOVED = 1;

    /** Compares two texts by line. May be slow. */
    public static Spans changes(String stored, String text) {
        List<String> lines = ValueLines.of(text);
        int[] starts = new int[lines.size() + 1];
        for (int line = 0; line < lines.size(); line++) {
            starts[line + 1] = starts[line] + lines.get(line).length();
        }
        Spans.Builder spans = new Spans.Builder(0);
        for (ValueLines.Hunk hunk : ValueLines.hunks(ValueLines.of(stored), lines)) {
            int from = starts[hunk.newFrom()];
            boolean isRemoval = hunk.newFrom() == hunk.newTo();
            spans.add(from, isRemoval ? from + 1 : starts[hunk.newTo()], isRemoval ? REMOVED : CHANGED);
        }
        return spans.build();
    }

    /** Marks the character at a 0-based line and column, or the nearest one. */
    public static Spans error(String text, int line, int column) {
        int offset = CursorMovement.offsetOf(text, line, column);
        return new Spans.Builder(1).add(offset, offset + 1, 0).build();
    }

    Marks after(Edit edit) {
        return new Marks(changes.stretchedBy(edit), errors.stretchedBy(edit));
    }
}
