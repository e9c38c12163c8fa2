package io.e3fx.app.ui;

import java.util.List;
import java.util.Optional;
import javafx.event.Event;
import javafx.event.EventTarget;
import javafx.scene.Scene;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.InputEvent;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/**
 * The keyboard rules that all text in a window shares. Confined to the FX thread.
 *
 * <p>Undoing a key change has no menu accelerator: only the lists of keys and changes bind Ctrl+Z to it.
 */
public final class TextInput {

    /** The control in which an input method has uncommitted text. */
    private Optional<EventTarget> composing = Optional.empty();

    private TextInput() {}

    /** Applies the rules to a window's scene. */
    static void install(Scene scene) {
        TextInput input = new TextInput();
        scene.addEventFilter(InputMethodEvent.INPUT_METHOD_TEXT_CHANGED, input::follow);
        scene.addEventFilter(KeyEvent.KEY_PRESSED, input::pressed);
        scene.addEventFilter(KeyEvent.KEY_TYPED, typed -> {
            if (Shortcuts.isText(typed)) {
                input.interrupt();
            }
        });
        scene.focusOwnerProperty().subscribe((_, _) -> input.interrupt());
    }

    /** Removes a control's uncommitted text. An input method may not do so when its composition is interrupted. */
    public static void dropUncommitted(EventTarget control) {
        Event.fireEvent(control, new InputMethodEvent(InputMethodEvent.INPUT_METHOD_TEXT_CHANGED, List.of(), "", 0));
    }

    /** Whether the event enters text, or erases it with Backspace. */
    public static boolean isTyping(InputEvent event) {
        if (event instanceof KeyEvent key) {
            boolean erases = key.getCode() == KeyCode.BACK_SPACE && !key.isShortcutDown();
            return key.getEventType().equals(KeyEvent.KEY_TYPED) ? Shortcuts.isText(key) : erases;
        }
        return event instanceof InputMethodEvent;
    }

    private void follow(InputMethodEvent change) {
        boolean hasText =
                change.getComposed().stream().anyMatch(run -> !run.getText().isEmpty());
        composing = hasText ? Optional.of(change.getTarget()) : Optional.empty();
    }

    private void interrupt() {
        composing.ifPresent(TextInput::dropUncommitted);
        composing = Optional.empty();
    }

    private void pressed(KeyEvent press) {
        boolean endsComposition = press.getCode() == KeyCode.ENTER || press.getCode() == KeyCode.ESCAPE;
        if (composing.isPresent() && endsComposition) {
            press.consume();
        } else if (press.getTarget() instanceof TextInputControl field) {
            TextAction.of(press).ifPresent(action -> perform(action, field, press));
        }
    }

    /** Adds the keys that JavaFX's fields lack on some systems, and keeps Undo and Redo inside the field. */
    static void perform(TextAction action, TextInputControl field, KeyEvent press) {
        switch (action) {
            case UNDO -> field.undo();
            case REDO -> field.redo();
            case LINE_START -> move(field, field.getText().lastIndexOf('\n', field.getCaretPosition() - 1) + 1, press);
            case LINE_END -> move(field, (field.getText() + "\n").indexOf('\n', field.getCaretPosition()), press);
            default -> {
                return;
            }
        }
        press.consume();
    }

    private static void move(TextInputControl field, int offset, KeyEvent press) {
        field.selectRange(press.isShiftDown() ? field.getAnchor() : offset, offset);
    }
}
