package io.e3fx.app.ui;

import io.e3fx.os.OperatingSystem;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/** What a key does in text, with its keys on Linux and Windows, and then those on macOS. */
public enum TextAction {
    LEFT(Kind.MOVE, "LEFT", "LEFT Ctrl+B"),
    RIGHT(Kind.MOVE, "RIGHT", "RIGHT Ctrl+F"),
    UP(Kind.MOVE, "UP", "UP Ctrl+P"),
    DOWN(Kind.MOVE, "DOWN", "DOWN Ctrl+N"),
    PAGE_UP(Kind.MOVE, "PAGE_UP", "PAGE_UP"),
    PAGE_DOWN(Kind.MOVE, "PAGE_DOWN", "PAGE_DOWN"),
    PREVIOUS_WORD(Kind.MOVE, "Ctrl+LEFT", "Alt+LEFT"),
    NEXT_WORD(Kind.MOVE, "Ctrl+RIGHT", "Alt+RIGHT"),
    ROW_START(Kind.MOVE, "HOME", "HOME Cmd+LEFT"),
    ROW_END(Kind.MOVE, "END", "END Cmd+RIGHT"),
    LINE_START(Kind.MOVE, "", "Ctrl+A"),
    LINE_END(Kind.MOVE, "", "Ctrl+E"),
    TEXT_START(Kind.MOVE, "Ctrl+HOME", "Cmd+HOME Cmd+UP"),
    TEXT_END(Kind.MOVE, "Ctrl+END", "Cmd+END Cmd+DOWN"),
    SCROLL_UP(Kind.READ, "Ctrl+UP", ""),
    SCROLL_DOWN(Kind.READ, "Ctrl+DOWN", ""),
    SELECT_ALL(Kind.READ, "Ctrl+A", "Cmd+A"),
    COPY(Kind.READ, "Ctrl+C Ctrl+INSERT COPY", "Cmd+C COPY"),
    NEXT_CONTROL(Kind.READ, "Ctrl+TAB", "Ctrl+TAB"),
    PREVIOUS_CONTROL(Kind.READ, "Shift+Ctrl+TAB", "Shift+Ctrl+TAB"),
    FOLD(Kind.READ, "Shift+Ctrl+OPEN_BRACKET", "Alt+Cmd+OPEN_BRACKET"),
    UNFOLD(Kind.READ, "Shift+Ctrl+CLOSE_BRACKET", "Alt+Cmd+CLOSE_BRACKET"),
    FOLD_ALL(Kind.READ, "Shift+Alt+OPEN_BRACKET", "Shift+Alt+Cmd+OPEN_BRACKET"),
    UNFOLD_ALL(Kind.READ, "Shift+Alt+CLOSE_BRACKET", "Shift+Alt+Cmd+CLOSE_BRACKET"),
    CUT(Kind.EDIT, "Ctrl+X Shift+DELETE", "Cmd+X"),
    PASTE(Kind.EDIT, "Ctrl+V Shift+Ctrl+V Shift+INSERT", "Cmd+V Shift+Cmd+V"),
    UNDO(Kind.EDIT, "Ctrl+Z", "Cmd+Z"),
    REDO(Kind.EDIT, "Ctrl+Y Shift+Ctrl+Z", "Shift+Cmd+Z Cmd+Y"),
    NEW_LINE(Kind.EDIT, "ENTER Shift+ENTER", "ENTER Shift+ENTER"),
    INDENT(Kind.EDIT, "TAB", "TAB"),
    OUTDENT(Kind.EDIT, "Shift+TAB", "Shift+TAB"),
    COMMENT_LINES(Kind.EDIT, "Ctrl+SLASH Ctrl+DIVIDE", "Cmd+SLASH Cmd+DIVIDE"),
    DUPLICATE_LINES(Kind.EDIT, "Ctrl+D", "Cmd+D"),
    DELETE_LINES(Kind.EDIT, "Shift+Ctrl+K", "Shift+Cmd+K"),
    MOVE_LINES_UP(Kind.EDIT, "Alt+UP", "Alt+UP"),
    MOVE_LINES_DOWN(Kind.EDIT, "Alt+DOWN", "Alt+DOWN"),
    DELETE_PREVIOUS(Kind.EDIT, "BACK_SPACE Shift+BACK_SPACE", "BACK_SPACE Shift+BACK_SPACE Ctrl+H"),
    DELETE_NEXT(Kind.EDIT, "DELETE", "DELETE Ctrl+D"),
    DELETE_PREVIOUS_WORD(Kind.EDIT, "Ctrl+BACK_SPACE", "Alt+BACK_SPACE"),
    DELETE_NEXT_WORD(Kind.EDIT, "Ctrl+DELETE", "Alt+DELETE"),
    DELETE_TO_ROW_START(Kind.EDIT, "", "Cmd+BACK_SPACE");

    /** What an action changes. */
    public enum Kind {
        /** Moves the cursor. With Shift, the same key extends the selection. */
        MOVE,
        /** Leaves the text unchanged. */
        READ,
        EDIT
    }

    private final Kind kind;
    private final String keys;
    private final String macKeys;

    TextAction(Kind kind, String keys, String macKeys) {
        this.kind = kind;
        this.keys = keys;
        this.macKeys = macKeys;
    }

    public Kind kind() {
        return kind;
    }

    /** Whether it changes whole lines. Outside a value's text, its keys mean something else or nothing. */
    public boolean isLineCommand() {
        return Set.of(COMMENT_LINES, DUPLICATE_LINES, DELETE_LINES, MOVE_LINES_UP, MOVE_LINES_DOWN)
                .contains(this);
    }

    /** The keys that a menu shows on this system. The action must have some there. */
    public KeyCombination shortcut() {
        String first = (OperatingSystem.current() == OperatingSystem.MAC ? macKeys : keys).split(" ", 2)[0];
        int keyStart = first.lastIndexOf('+') + 1;
        String modifiers = first.substring(0, keyStart).replace("Cmd", "Meta");
        return KeyCombination.valueOf(
                modifiers + KeyCode.valueOf(first.substring(keyStart)).getName());
    }

    /** The action of a key press on this system. */
    public static Optional<TextAction> of(KeyEvent press) {
        return of(press, OperatingSystem.current());
    }

    static Optional<TextAction> of(KeyEvent press, OperatingSystem os) {
        String unshifted = (press.isControlDown() ? "Ctrl+" : "")
                + (press.isAltDown() ? "Alt+" : "")
                + (press.isMetaDown() ? "Cmd+" : "")
                + press.getCode().name().replace("KP_", "");
        String pressed = (press.isShiftDown() ? "Shift+" : "") + unshifted;
        return Stream.of(values())
                .filter(action -> action.keys(os).contains(action.kind == Kind.MOVE ? unshifted : pressed))
                .findFirst();
    }

    private Set<String> keys(OperatingSystem os) {
        return Set.of((os == OperatingSystem.MAC ? macKeys : keys).split(" "));
    }
}
