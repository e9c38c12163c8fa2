package io.e3fx.app.ui.text;

import java.util.function.Supplier;
import javafx.event.EventHandler;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.InputMethodRequests;

/** Connects a control to the input method, which composes text such as "é" or Chinese from several keystrokes. */
public final class InputMethods implements InputMethodRequests {

    private final Supplier<Point2D> cursor;

    private InputMethods(Supplier<Point2D> cursor) {
        this.cursor = cursor;
    }

    /**
     * Enables the input method while the control has the focus.
     *
     * @param cursor the screen position at which the input method shows its candidates
     */
    public static void enable(Node control, Supplier<Point2D> cursor, EventHandler<InputMethodEvent> onChange) {
        control.setInputMethodRequests(new InputMethods(cursor));
        control.setOnInputMethodTextChanged(onChange);
    }

    @Override
    public Point2D getTextLocation(int offset) {
        return cursor.get();
    }

    /** A click ends the composition, so no point leads into the uncommitted text. */
    @Override
    public int getLocationOffset(int x, int y) {
        return 0;
    }

    /** Committed text is never handed back to the input method. */
    @Override
    public void cancelLatestCommittedText() {}

    @Override
    public String getSelectedText() {
        return "";
    }
}
