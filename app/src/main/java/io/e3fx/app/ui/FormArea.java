package io.e3fx.app.ui;

import javafx.scene.TraversalDirection;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/** A multi-line form field in which Tab moves to the next field. Tab characters can still be pasted. */
public final class FormArea extends TextArea {

    public FormArea() {
        addEventFilter(KeyEvent.KEY_PRESSED, press -> {
            if (press.getCode() == KeyCode.TAB && !press.isShortcutDown()) {
                requestFocusTraversal(press.isShiftDown() ? TraversalDirection.PREVIOUS : TraversalDirection.NEXT);
                press.consume();
            }
        });
    }

    /** A wrapping area for text that can be selected but not edited. */
    public static FormArea readOnly(String text) {
        FormArea area = new FormArea();
        area.setText(text);
        area.setEditable(false);
        area.setWrapText(true);
        return area;
    }
}
