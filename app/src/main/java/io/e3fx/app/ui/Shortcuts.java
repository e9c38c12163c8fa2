package io.e3fx.app.ui;

import io.e3fx.os.OperatingSystem;
import java.util.Optional;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/** Key combinations that differ between platforms. */
public final class Shortcuts {

    /** The system whose keyboard and mouse conventions apply. */
    public static final OperatingSystem OS = OperatingSystem.current();

    /** Whether the keyboard conventions are those of macOS. */
    public static final boolean IS_MAC = OS == OperatingSystem.MAC;

    private static final KeyCombination DELETE_KEY = new KeyCodeCombination(KeyCode.DELETE);
    private static final KeyCombination COMMAND_BACKSPACE =
            new KeyCodeCombination(KeyCode.BACK_SPACE, KeyCombination.META_DOWN);
    private static final KeyCombination COMMAND_W = new KeyCodeCombination(KeyCode.W, KeyCombination.META_DOWN);
    private static final KeyCombination COMMAND_UP = new KeyCodeCombination(KeyCode.UP, KeyCombination.META_DOWN);
    private static final KeyCombination COMMAND_DOWN = new KeyCodeCombination(KeyCode.DOWN, KeyCombination.META_DOWN);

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
                    case WINDOWS -> forWindows(keys);
                });
    }

    /** Returns the second shortcut that a command has on this system. The menus show only the first. */
    public static Optional<KeyCombination> second(String keys) {
        return second(keys, OS);
    }

    public static Optional<KeyCombination> second(String keys, OperatingSystem os) {
        boolean keepsLinuxKeys = switch (os) {
            case LINUX -> false;
            case MAC -> keys.startsWith("Ctrl+Page ");
            case WINDOWS -> keys.equals("Shortcut+Shift+F");
        };
        return keepsLinuxKeys ? Optional.of(KeyCombination.valueOf(keys)) : Optional.empty();
    }

    /** Appends this system's equivalent of a Linux shortcut to a label, as in {@code Next (F3)}. */
    public static String label(Texts texts, String label, String keys) {
        return texts.get("withShortcut", label, of(keys).getDisplayText());
    }

    private static String forWindows(String keys) {
        // Microsoft Pinyin takes Ctrl+Shift+F for itself.
        return keys.equals("Shortcut+Shift+F") ? "Shortcut+E" : keys.replace("Shortcut+Alt+", "Shift+Alt+");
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
            // JavaFX's native menus show Page Down and Page Up as punctuation marks.
            case "Ctrl+Page Down" -> "Shortcut+Alt+Right";
            case "Ctrl+Page Up" -> "Shortcut+Alt+Left";
            // The default case would map Alt+Z to Command+Option+Z, which the Revert command already uses.
            case "Alt+Z" -> "Shortcut+Alt+L";
            // These are the keys of VS Code. With an arrow key, Option types no character.
            case "Alt+Up", "Alt+Down" -> keys;
            case "Shortcut+Shift+Open Bracket", "Shortcut+Shift+Close Bracket" -> keys.replace("Shift", "Alt");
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

    /** Whether the event is Command+W on macOS. */
    static boolean closesDialog(KeyEvent press) {
        return IS_MAC && COMMAND_W.match(press);
    }

    /** Whether the event is Command+Up on macOS, which goes to the enclosing directory, as in Finder. */
    public static boolean goesToParent(KeyEvent press) {
        return IS_MAC && COMMAND_UP.match(press);
    }

    /** Whether the event is Command+Down on macOS, which opens the selected row, as in Finder. */
    public static boolean opensRow(KeyEvent press) {
        return IS_MAC && COMMAND_DOWN.match(press);
    }

    /** Whether the event is Delete or Command+Backspace. */
    public static boolean isDelete(KeyEvent press) {
        return DELETE_KEY.match(press) || COMMAND_BACKSPACE.match(press);
    }
}
