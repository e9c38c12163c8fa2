package io.e3fx.app.fx;

import javafx.scene.TraversalDirection;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/** A field of several lines in a form: Tab goes to the next field, as from any other. A tab can be pasted. */
public final class FormArea extends TextArea {

    /** An empty field. */
    public FormArea() {
        addEventFilter(KeyEvent.KEY_PRESSED, press -> {
            if (press.getCode() == KeyCode.TAB && !press.isShortcutDown()) {
                requestFocusTraversal(press.isShiftDown() ? TraversalDirection.PREVIOUS : TraversalDirection.NEXT);
                press.consume();
            }
        });
    }
}
