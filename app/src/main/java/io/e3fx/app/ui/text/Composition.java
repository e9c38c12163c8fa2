package io.e3fx.app.ui.text;

import java.util.Optional;

/**
 * An input method's uncommitted text. It is only drawn, in place of the selection, and never enters the buffer.
 *
 * @param caret the cursor's offset in the uncommitted text
 */
record Composition(String text, int caret) {

    static final Composition NONE = new Composition("", 0);

    /** The difference between the buffer's text and the text on the screen. */
    Optional<Edit> editOf(TextBuffer.State state) {
        return text.isEmpty() ? Optional.empty() : Optional.of(new Edit(state.from(), state.selectedText(), text));
    }

    /** The text and the cursor to draw. */
    TextBuffer.State shownIn(TextBuffer.State state) {
        int offset = state.from() + Math.clamp(caret, 0, text.length());
        return editOf(state)
                .map(edit -> new TextBuffer.State(edit.applyTo(state.text()), offset, offset))
                .orElse(state);
    }
}
