package io.e3fx.app.ui;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.InputMethodHighlight;
import javafx.scene.input.InputMethodTextRun;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination.ModifierValue;
import javafx.scene.input.KeyEvent;

/** The events of a keyboard and an input method, including those that the robot cannot cause. */
public final class Keystrokes {

    private Keystrokes() {}

    /** A key press such as {@code Shift+Cmd+Z}. {@code Shortcut} is this system's Ctrl or Cmd. */
    public static KeyEvent pressed(String keys) {
        String held = keys.replace("Shortcut", Shortcuts.IS_MAC ? "Cmd" : "Ctrl");
        KeyCode code = KeyCode.valueOf(keys.substring(keys.lastIndexOf('+') + 1));
        return new KeyEvent(
                KeyEvent.KEY_PRESSED,
                "",
                "",
                code,
                held.contains("Shift"),
                held.contains("Ctrl"),
                held.contains("Alt"),
                held.contains("Cmd"));
    }

    /** The press of an action's shortcut on this system. */
    public static KeyEvent pressed(TextAction action) {
        var keys = (KeyCodeCombination) action.shortcut();
        String modifiers = keys.getName().substring(0, keys.getName().lastIndexOf('+') + 1);
        return pressed(modifiers.replace("Meta", "Cmd") + keys.getCode().name());
    }

    /** The keys that a robot presses on this system for a Linux shortcut such as {@code Alt+1}. */
    public static KeyCode[] shortcut(String linuxKeys) {
        var combination = (KeyCodeCombination) Shortcuts.of(linuxKeys);
        Stream<KeyCode> modifiers = Stream.of(
                        Map.entry(KeyCode.SHORTCUT, combination.getShortcut()),
                        Map.entry(KeyCode.CONTROL, combination.getControl()),
                        Map.entry(KeyCode.ALT, combination.getAlt()),
                        Map.entry(KeyCode.SHIFT, combination.getShift()))
                .filter(modifier -> modifier.getValue() == ModifierValue.DOWN)
                .map(Map.Entry::getKey);
        return Stream.concat(modifiers, Stream.of(combination.getCode())).toArray(KeyCode[]::new);
    }

    public static KeyEvent typed(String character) {
        return new KeyEvent(KeyEvent.KEY_TYPED, character, "", KeyCode.UNDEFINED, false, false, false, false);
    }

    public static InputMethodEvent composed(String committed, String uncommitted) {
        List<InputMethodTextRun> runs = uncommitted.isEmpty()
                ? List.of()
                : List.of(new InputMethodTextRun(uncommitted, InputMethodHighlight.UNSELECTED_RAW));
        return new InputMethodEvent(InputMethodEvent.INPUT_METHOD_TEXT_CHANGED, runs, committed, uncommitted.length());
    }
}
