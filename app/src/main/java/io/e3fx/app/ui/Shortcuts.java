package io.e3fx.app.ui;

import io.e3fx.os.OperatingSystem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/** Key combinations that differ between platforms. */
public final class Shortcuts {

    private static final OperatingSystem OS = OperatingSystem.current();

    /** Whether the keyboard conventions are those of macOS. */
    public static final boolean IS_MAC = OS == OperatingSystem.MAC;

    private static final KeyCombination DELETE_KEY = new KeyCodeCombination(KeyCode.DELETE);
    private static final KeyCombination COMMAND_BACKSPACE =
            new KeyCodeCombination(KeyCode.BACK_SPACE, KeyCombination.META_DOWN);

    /** The combination that menus show for deleting the selection. Most Mac keyboards have no Delete key. */
    public static final KeyCombination DELETE = IS_MAC ? COMMAND_BACKSPACE : DELETE_KEY;

    private Shortcuts() {}

    /** Returns this system's equivalent of a Linux shortcut. */
    public static KeyCombination of(String keys) {
        return of(keys, OS);
    }

    /**
     * Translates a Linux shortcut for the given operating system. The result avoids modifiers that are used to type
     * characters. On macOS, that is Option without Command. On Windows, it is Ctrl+Alt, which equals AltGr.
     */
    public static KeyCombination of(String keys, OperatingSystem os) {
        return KeyCombination.valueOf(
                switch (os) {
                    case LINUX -> keys;
                    case MAC -> forMac(keys);
                    case WINDOWS -> keys.replace("Shortcut+Alt+", "Shift+Alt+");
                });
    }

    private static String forMac(String keys) {
        return switch (keys) {
            case "Shortcut+Y" -> "Shortcut+Shift+Z";
            case "F3" -> "Shortcut+G";
            case "Shift+F3" -> "Shortcut+Shift+G";
            case "Shortcut+G" -> "Ctrl+G";
            // macOS reserves Command+H for hiding the window.
            case "Shortcut+H" -> "Shortcut+Alt+F";
            // macOS reserves Option+arrow for moving the cursor by words.
            case "Alt+Left" -> "Shortcut+Open Bracket";
            case "Alt+Right" -> "Shortcut+Close Bracket";
            // The default case would map Alt+Z to Command+Option+Z, which the Revert command already uses.
            case "Alt+Z" -> "Shortcut+Alt+L";
            default -> keys.contains("Alt+") && !keys.contains("Shortcut+") ? "Shortcut+" + keys : keys;
        };
    }

    /** Whether a key-typed event enters text, which includes characters typed with AltGr or Option. */
    public static boolean isText(KeyEvent typed) {
        return isText(typed, OS);
    }

    static boolean isText(KeyEvent typed, OperatingSystem os) {
        String text = typed.getCharacter();
        boolean isPlain = !typed.isControlDown() && !typed.isAltDown();
        boolean isThirdLevel = typed.isAltDown() && (typed.isControlDown() || os == OperatingSystem.MAC);
        return (isPlain || isThirdLevel)
                && !typed.isMetaDown()
                && !text.isEmpty()
                && !Character.isISOControl(text.charAt(0));
    }

    /** Whether the event is Delete or Command+Backspace. */
    public static boolean isDelete(KeyEvent press) {
        return DELETE_KEY.match(press) || COMMAND_BACKSPACE.match(press);
    }
}
