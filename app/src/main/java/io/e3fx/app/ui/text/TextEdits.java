package io.e3fx.app.ui.text;

import io.e3fx.app.ui.ClipboardText;
import io.e3fx.keyspace.syntax.Format;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The edits that keys make in a buffer. One that would change folded text opens the fold instead, unless that text is
 * selected. Confined to the FX thread.
 */
final class TextEdits {

    private final TextBuffer buffer;

    TextEdits(TextBuffer buffer) {
        this.buffer = buffer;
    }

    /** The format is requested only for a closing bracket, because guessing it may read the whole text. */
    void type(String typed, Supplier<Format> format) {
        boolean mayClose = !hasSelection() && (typed.equals("}") || typed.equals("]"));
        Optional<Change> closing =
                mayClose ? new AutoIndent(buffer.text(), format.get()).close(state().caret(), typed) : Optional.empty();
        closing.ifPresentOrElse(buffer::type, () -> buffer.type(typed));
    }

    void newLine(Format format) {
        buffer.type(new AutoIndent(buffer.text(), format).enter(state().from(), state().to(), buffer.lineEnd()));
    }

    /** Deletes the selection, or else the text between the cursor and the offset. */
    void delete(int offset) {
        int caret = state().caret();
        if (hasSelection() || isVisible(Math.min(caret, offset), Math.max(caret, offset))) {
            buffer.delete(offset);
        }
    }

    void indent(boolean isDeeper, Format format) {
        Indentation indentation = Indentation.of(buffer.text(), format != Format.YAML);
        if (isDeeper && !hasSelection()) {
            buffer.type(indentation.unit());
            return;
        }
        TextBuffer.State shifted = indentation.shift(state(), isDeeper);
        buffer.change(shifted.text());
        buffer.select(shifted.anchor(), shifted.caret());
    }

    /** Replaces the selection with the clipboard's text, converted to the buffer's line endings if any line of it stays. */
    void paste() {
        String pasted = ClipboardText.read();
        if (!pasted.isEmpty()) {
            boolean replacesAll = state().to() - state().from() == buffer.text().length();
            boolean hasLines = !replacesAll && buffer.text().contains("\n");
            replaceSelection(hasLines ? pasted.replace("\r\n", "\n").replace("\n", buffer.lineEnd()) : pasted);
        }
    }

    void replaceSelection(String text) {
        buffer.replace(state().from(), state().to(), text);
    }

    void toggleComment(List<CommentSign> signs) {
        applyToLines(lines().toggleComment(signs));
    }

    void duplicateLines() {
        applyToLines(lines().duplicate(buffer.lineEnd()));
    }

    void deleteLines() {
        applyToLines(lines().delete());
    }

    void moveLines(boolean isDown) {
        (isDown ? lines().moveDown() : lines().moveUp())
                .ifPresent(swap -> applyToLines(
                        swap, swap.edit().at() + swap.edit().removed().length()));
    }

    private void applyToLines(Change change) {
        applyToLines(change, lines().end());
    }

    /** The line that ends at {@code end} counts with its folded block, which would otherwise get another header unseen. */
    private void applyToLines(Change change, int end) {
        Edit edit = change.edit();
        int afterLine = Blocks.next(buffer.text(), end);
        if (isVisible(
                Math.min(lines().start(), edit.at()),
                afterLine < 0 ? buffer.text().length() : afterLine)) {
            buffer.change(change);
        }
    }

    /** Whether the user sees or has selected all of the range. If not, this opens its folds. */
    private boolean isVisible(int from, int to) {
        Folds before = buffer.folds();
        buffer.fold(before.showing(from, to, state()));
        return buffer.folds().count() == before.count();
    }

    private SelectedLines lines() {
        return SelectedLines.of(state());
    }

    private boolean hasSelection() {
        return state().from() < state().to();
    }

    private TextBuffer.State state() {
        return buffer.stateProperty().get();
    }
}
