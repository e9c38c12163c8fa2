package io.e3fx.app.ui.text;

import java.util.OptionalInt;

/** The commands that fold and unfold the blocks of a buffer. Confined to the FX thread. */
final class Folding {

    private final TextBuffer buffer;

    Folding(TextBuffer buffer) {
        this.buffer = buffer;
    }

    /** Folds the block that the cursor's line starts, or else the one around it. */
    void fold() {
        String text = buffer.text();
        int line = CursorMovement.lineStart(text, caret());
        boolean isOpenHeader = Blocks.isHeader(text, line) && !isFolded(line);
        OptionalInt header = isOpenHeader ? OptionalInt.of(line) : Blocks.parent(text, line);
        header.ifPresent(this::fold);
    }

    void unfold() {
        unfold(caret());
    }

    void foldAll() {
        buffer.fold(Blocks.all(buffer.text()));
    }

    void unfoldAll() {
        buffer.fold(Folds.NONE);
    }

    /** Folds or unfolds the line at the offset. Returns false if it starts no block. */
    boolean toggle(int offset) {
        int line = CursorMovement.lineStart(buffer.text(), offset);
        if (isFolded(line)) {
            unfold(line);
        } else if (Blocks.isHeader(buffer.text(), line)) {
            fold(line);
        } else {
            return false;
        }
        return true;
    }

    private void fold(int header) {
        String text = buffer.text();
        buffer.fold(buffer.folds().with(CursorMovement.lineEnd(text, header), Blocks.end(text, header)));
    }

    private void unfold(int offset) {
        buffer.fold(buffer.folds().without(CursorMovement.lineEnd(buffer.text(), offset)));
    }

    private boolean isFolded(int line) {
        return buffer.folds().startsAt(CursorMovement.lineEnd(buffer.text(), line));
    }

    private int caret() {
        return buffer.folds().visibleBefore(buffer.stateProperty().get().caret());
    }
}
