package io.e3fx.app.ui.text;

import javafx.geometry.Point2D;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.InputMethodRequests;
import javafx.scene.input.InputMethodTextRun;

/**
 * Supports input methods, which compose text such as Chinese or Japanese from several keystrokes. Confined to the FX
 * thread.
 */
final class InputMethods implements InputMethodRequests {

    private final TextView view;
    private final TextBuffer buffer;

    /** The length of the text that the input method is still composing, which ends at the cursor. */
    private int composedLength;

    InputMethods(TextView view, TextBuffer buffer) {
        this.view = view;
        this.buffer = buffer;
        view.setInputMethodRequests(this);
        view.setOnInputMethodTextChanged(this::changed);
    }

    private void changed(InputMethodEvent change) {
        boolean isEmpty =
                change.getCommitted().isEmpty() && change.getComposed().isEmpty();
        if (!(isEmpty ? view.isEditable() : view.requestEditing())) {
            return;
        }
        TextBuffer.State now = buffer.stateProperty().get();
        int from = Math.max(0, now.caret() - composedLength);
        int start = composedLength > 0 ? from : now.from();
        StringBuilder composed = new StringBuilder();
        for (InputMethodTextRun run : change.getComposed()) {
            composed.append(run.getText());
        }
        buffer.replace(start, composedLength > 0 ? now.caret() : now.to(), change.getCommitted() + composed);
        composedLength = composed.length();
    }

    @Override
    public Point2D getTextLocation(int offset) {
        return view.caretOnScreen();
    }

    @Override
    public int getLocationOffset(int x, int y) {
        Point2D point = view.screenToLocal(x, y);
        return point == null ? 0 : view.offsetAt(point.getX(), point.getY());
    }

    @Override
    public void cancelLatestCommittedText() {
        composedLength = 0;
    }

    @Override
    public String getSelectedText() {
        return buffer.stateProperty().get().selectedText();
    }
}
