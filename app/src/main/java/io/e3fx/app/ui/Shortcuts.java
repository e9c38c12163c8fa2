package io.e3fx.app.ui;

import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/** Key combinations that differ between platforms. */
public final class Shortcuts {

    /** Whether the keyboard conventions are those of macOS. */
    public static final boolean IS_MAC = System.getProperty("os.name", "").startsWith("Mac");

    private static final KeyCombination DELETE_KEY = new KeyCodeCombination(KeyCode.DELETE);
    private static final KeyCombination COMMAND_BACKSPACE =
            new KeyCodeCombination(KeyCode.BACK_SPACE, KeyCombination.META_DOWN);

    /** The combination that menus show for deleting the selection. Most Mac keyboards have no Delete key. */
    public static final KeyCombination DELETE = IS_MAC ? COMMAND_BACKSPACE : DELETE_KEY;

    private Shortcuts() {}

    /** Whether the event is Delete or Command+Backspace. */
    public static boolean isDelete(KeyEvent press) {
        return DELETE_KEY.match(press) || COMMAND_BACKSPACE.match(press);
    }
}
