package io.e3fx.app.ui.text;

/** An edit, and the selection after it. Immutable. */
record Change(Edit edit, int anchor, int caret) {

    /** Replaces a range, and leaves the cursor at {@code caret}. */
    static Change of(String text, int from, int to, String inserted, int caret) {
        return new Change(new Edit(from, text.substring(from, to), inserted), caret, caret);
    }
}
