package io.e3fx.app.ui.text;

/** A text control in which Undo and Redo apply to typing. */
public interface UndoableText {

    boolean isEditable();

    void undo();

    void redo();
}
