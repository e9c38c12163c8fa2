package io.e3fx.app.ui;

import com.sun.javafx.scene.SceneEventDispatcher;
import javafx.event.Event;
import javafx.event.EventDispatchChain;
import javafx.event.EventDispatcher;
import javafx.event.EventTarget;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.CheckBox;
import javafx.scene.control.RadioButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;

/**
 * Corrects JavaFX's keyboard and mouse rules of macOS and Windows before a control receives an event.
 * Confined to the FX thread.
 *
 * <ul>
 *   <li>On macOS, Ctrl+click arrives as a secondary click.
 *   <li>On macOS, Enter presses the focused button if the window has no default button.
 *   <li>On Windows, a letter without Alt opens a menu only directly after a tap on Alt.
 * </ul>
 */
public final class SystemInput implements EventDispatcher {

    private static final KeyCombination ENTER = new KeyCodeCombination(KeyCode.ENTER);

    private enum Alt {
        UNUSED,
        HELD_ALONE,
        TAPPED
    }

    private final Scene scene;
    private final SceneEventDispatcher standard;
    private Alt alt = Alt.UNUSED;

    /** Whether the latest press was a Ctrl+click. The user may release Ctrl before the button. */
    private boolean isContextClick;

    private SystemInput(Scene scene) {
        this.scene = scene;
        standard = (SceneEventDispatcher) scene.getEventDispatcher();
    }

    /** Applies these rules and those of {@link TextInput} to a window's scene. */
    public static void install(Scene scene) {
        scene.setEventDispatcher(new SystemInput(scene));
        TextInput.install(scene);
    }

    @Override
    public @Nullable Event dispatchEvent(Event event, EventDispatchChain tail) {
        if (Shortcuts.IS_MAC) {
            // The end of the chain comes after all filters, so they see Enter as on the other systems.
            return standard.dispatchEvent(withContextClick(event), tail.append((last, _) -> withEnterAsSpace(last)));
        }
        followAlt(event);
        return standard.dispatchEvent(event, tail);
    }

    private Event withContextClick(Event event) {
        if (event instanceof MouseEvent mouse && mouse.getButton() == MouseButton.PRIMARY) {
            if (mouse.getEventType().equals(MouseEvent.MOUSE_PRESSED)) {
                isContextClick = mouse.isControlDown();
            }
            return isContextClick ? asSecondary(mouse) : mouse;
        }
        return event;
    }

    private Event withEnterAsSpace(Event event) {
        if (event instanceof KeyEvent key && ENTER.match(key) && isButton(key.getTarget())) {
            boolean hasDefaultButton = scene.getAccelerators().containsKey(ENTER);
            return hasDefaultButton
                    ? key
                    : new KeyEvent(
                            key.getSource(),
                            key.getTarget(),
                            key.getEventType(),
                            "",
                            "",
                            KeyCode.SPACE,
                            false,
                            false,
                            false,
                            false);
        }
        return event;
    }

    /** Enter must not change an option. */
    private static boolean isButton(EventTarget target) {
        return target instanceof ButtonBase && !(target instanceof CheckBox || target instanceof RadioButton);
    }

    private static MouseEvent asSecondary(MouseEvent mouse) {
        return new MouseEvent(
                mouse.getSource(),
                mouse.getTarget(),
                mouse.getEventType(),
                mouse.getSceneX(),
                mouse.getSceneY(),
                mouse.getScreenX(),
                mouse.getScreenY(),
                MouseButton.SECONDARY,
                mouse.getClickCount(),
                mouse.isShiftDown(),
                false,
                mouse.isAltDown(),
                mouse.isMetaDown(),
                false,
                mouse.isMiddleButtonDown(),
                mouse.isPrimaryButtonDown(),
                mouse.isSynthesized(),
                mouse.isPopupTrigger(),
                mouse.isStillSincePress(),
                mouse.getPickResult());
    }

    /** On Windows, JavaFX toggles its mnemonics for every key that is pressed with Alt, and only Escape resets them. */
    private void followAlt(Event event) {
        if (event.getEventType().equals(MouseEvent.MOUSE_PRESSED)) {
            alt = Alt.UNUSED;
            endMnemonics();
        } else if (event instanceof KeyEvent key && key.getEventType().equals(KeyEvent.KEY_PRESSED)) {
            pressed(key);
        } else if (event instanceof KeyEvent key && key.getEventType().equals(KeyEvent.KEY_RELEASED)) {
            released(key);
        }
    }

    private void pressed(KeyEvent press) {
        if (alt != Alt.TAPPED && !press.isAltDown()) {
            // An open menu may have consumed the last release.
            endMnemonics();
        }
        boolean movesInMenuBar =
                alt == Alt.TAPPED && (press.getCode() == KeyCode.LEFT || press.getCode() == KeyCode.RIGHT);
        if (press.getCode() == KeyCode.ALT && !press.isControlDown() && !press.isShiftDown()) {
            alt = Alt.HELD_ALONE;
        } else if (!movesInMenuBar) {
            alt = Alt.UNUSED;
        }
    }

    private void released(KeyEvent release) {
        if (alt == Alt.HELD_ALONE && release.getCode() == KeyCode.ALT) {
            alt = Alt.TAPPED;
        } else if (alt != Alt.TAPPED && !release.isAltDown()) {
            endMnemonics();
        }
    }

    private void endMnemonics() {
        standard.getKeyboardShortcutsHandler().setMnemonicsDisplayEnabled(false);
    }
}
