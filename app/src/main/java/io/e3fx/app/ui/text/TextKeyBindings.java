package io.e3fx.app.ui.text;

import static io.e3fx.app.ui.Shortcuts.IS_MAC;

import io.e3fx.app.ui.Shortcuts;
import java.util.function.IntUnaryOperator;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/** Keyboard handling for a text view. Unhandled keys propagate to the window. Confined to the FX thread. */
final class TextKeyBindings {

    private final TextView view;
    private final TextBuffer buffer;

    /**
     * The column that the cursor tries to keep while it moves up or down across shorter lines; -1 if no such movement
     * is in progress.
     */
    private int goalColumn = -1;

    TextKeyBindings(TextView view, TextBuffer buffer) {
        this.view = view;
        this.buffer = buffer;
        view.addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
        view.addEventHandler(KeyEvent.KEY_TYPED, this::typed);
    }

    private void pressed(KeyEvent press) {
        int previousGoalColumn = goalColumn;
        goalColumn = -1;
        boolean isHandled = handleNavigation(press, previousGoalColumn)
                || handleShortcut(press)
                || ((startsEditing(press) ? view.requestEditing() : view.isEditable()) && handleEdit(press));
        if (isHandled) {
            press.consume();
        }
    }

    /**
     * Whether this key press should ask a read-only view to become editable. Tab and the Undo shortcut do not, because
     * the window handles them.
     */
    private static boolean startsEditing(KeyEvent press) {
        return switch (press.getCode()) {
            case BACK_SPACE, DELETE -> true;
            case ENTER -> !press.isShortcutDown() && !press.isAltDown();
            case INSERT -> press.isShiftDown();
            case V, X -> press.isShortcutDown() && !press.isAltDown() && !press.isShiftDown();
            default -> false;
        };
    }

    private boolean handleNavigation(KeyEvent press, int previousGoalColumn) {
        KeyCode code = press.getCode();
        boolean byWord = IS_MAC ? press.isAltDown() : press.isControlDown();
        boolean toEnd = IS_MAC ? press.isMetaDown() : press.isControlDown();
        if (!IS_MAC && (press.isAltDown() || press.isMetaDown())) {
            return false;
        }
        return switch (code) {
            case LEFT, KP_LEFT -> left(press, byWord, IS_MAC && toEnd);
            case RIGHT, KP_RIGHT -> right(press, byWord, IS_MAC && toEnd);
            case UP, KP_UP -> up(press, toEnd, previousGoalColumn);
            case DOWN, KP_DOWN -> down(press, toEnd, previousGoalColumn);
            case PAGE_UP -> vertically(press, -view.pageRows(), previousGoalColumn);
            case PAGE_DOWN -> vertically(press, view.pageRows(), previousGoalColumn);
            case HOME -> move(press, toEnd ? _ -> 0 : this::rowStart);
            case END -> move(press, toEnd ? _ -> buffer.text().length() : this::rowEnd);
            default -> false;
        };
    }

    private boolean left(KeyEvent press, boolean byWord, boolean toRowStart) {
        TextBuffer.State now = buffer.stateProperty().get();
        if (toRowStart) {
            return move(press, this::rowStart);
        }
        if (byWord) {
            return move(press, offset -> CursorMovement.previousWord(buffer.text(), offset));
        }
        boolean leaves = now.from() < now.to() && !press.isShiftDown();
        return move(press, offset -> leaves ? now.from() : CursorMovement.previous(buffer.text(), offset));
    }

    private boolean right(KeyEvent press, boolean byWord, boolean toRowEnd) {
        TextBuffer.State now = buffer.stateProperty().get();
        if (toRowEnd) {
            return move(press, this::rowEnd);
        }
        if (byWord) {
            return move(press, offset -> CursorMovement.nextWord(buffer.text(), offset));
        }
        boolean leaves = now.from() < now.to() && !press.isShiftDown();
        return move(press, offset -> leaves ? now.to() : CursorMovement.next(buffer.text(), offset));
    }

    private boolean up(KeyEvent press, boolean toEnd, int previousGoalColumn) {
        if (!toEnd) {
            return vertically(press, -1, previousGoalColumn);
        }
        if (IS_MAC) {
            return move(press, _ -> 0);
        }
        view.scrollRows(-1);
        return true;
    }

    private boolean down(KeyEvent press, boolean toEnd, int previousGoalColumn) {
        if (!toEnd) {
            return vertically(press, 1, previousGoalColumn);
        }
        if (IS_MAC) {
            return move(press, _ -> buffer.text().length());
        }
        view.scrollRows(1);
        return true;
    }

    private boolean vertically(KeyEvent press, int rowCount, int previousGoalColumn) {
        Rows rows = view.currentRows();
        String text = buffer.text();
        int offset = buffer.stateProperty().get().caret();
        int row = rows.rowAt(offset);
        int column = previousGoalColumn >= 0 ? previousGoalColumn : Columns.between(text, rows.start(row), offset);
        int next = Math.clamp(row + rowCount, 0, rows.count() - 1);
        int target = next == row ? (rowCount < 0 ? 0 : text.length()) : offset(rows, next, column);
        move(press, _ -> target);
        goalColumn = column;
        return true;
    }

    /**
     * Returns the text offset at the given row and column. The end of a wrapped row has the same offset as the start of
     * the next row. To keep the cursor in the given row, the preceding character's offset is returned in that case.
     */
    private static int offset(Rows rows, int row, int column) {
        int offset = Columns.offsetAt(rows.text(), rows.start(row), rows.end(row), column);
        return rows.continues(row) && offset == rows.end(row) ? CursorMovement.previous(rows.text(), offset) : offset;
    }

    private boolean move(KeyEvent press, IntUnaryOperator step) {
        TextBuffer.State now = buffer.stateProperty().get();
        int target = step.applyAsInt(now.caret());
        buffer.select(press.isShiftDown() ? now.anchor() : target, target);
        return true;
    }

    private int rowStart(int offset) {
        Rows rows = view.currentRows();
        return rows.start(rows.rowAt(offset));
    }

    private int rowEnd(int offset) {
        Rows rows = view.currentRows();
        int row = rows.rowAt(offset);
        int end = rows.end(row);
        return rows.continues(row) ? CursorMovement.previous(buffer.text(), end) : end;
    }

    private boolean handleShortcut(KeyEvent press) {
        boolean isInsert = press.getCode() == KeyCode.INSERT && press.isShortcutDown();
        if (isInsert || press.getCode() == KeyCode.COPY) {
            return copy();
        }
        if (!press.isShortcutDown() || press.isAltDown() || press.isShiftDown()) {
            return false;
        }
        return switch (press.getCode()) {
            case A -> {
                buffer.select(0, buffer.text().length());
                yield true;
            }
            case C -> copy();
            default -> false;
        };
    }

    private boolean handleEdit(KeyEvent press) {
        String text = buffer.text();
        int offset = buffer.stateProperty().get().caret();
        boolean byWord = IS_MAC ? press.isAltDown() : press.isControlDown();
        switch (press.getCode()) {
            case BACK_SPACE ->
                buffer.delete(
                        byWord ? CursorMovement.previousWord(text, offset) : CursorMovement.previous(text, offset));
            case DELETE -> {
                if (press.isShiftDown()) {
                    cut();
                } else {
                    buffer.delete(byWord ? CursorMovement.nextWord(text, offset) : CursorMovement.next(text, offset));
                }
            }
            case ENTER -> {
                if (press.isShortcutDown() || press.isAltDown()) {
                    return false;
                }
                buffer.type(buffer.lineEnd());
            }
            case TAB -> {
                if (press.isShiftDown() || press.isControlDown() || press.isAltDown()) {
                    return false;
                }
                buffer.type("\t");
            }
            case INSERT -> {
                if (!press.isShiftDown()) {
                    return false;
                }
                paste();
            }
            default -> {
                return press.isShortcutDown() && !press.isAltDown() && handleEditShortcut(press);
            }
        }
        return true;
    }

    private boolean handleEditShortcut(KeyEvent press) {
        switch (press.getCode()) {
            case X -> cut();
            case V -> paste();
            case Z -> {
                if (press.isShiftDown()) {
                    buffer.redo();
                } else {
                    buffer.undo();
                }
            }
            case Y -> buffer.redo();
            default -> {
                return false;
            }
        }
        return true;
    }

    private boolean copy() {
        copy(buffer);
        return true;
    }

    private void cut() {
        cut(buffer);
    }

    private void paste() {
        paste(buffer);
    }

    static void copy(TextBuffer buffer) {
        String selected = buffer.stateProperty().get().selectedText();
        if (!selected.isEmpty()) {
            ClipboardContent content = new ClipboardContent();
            content.putString(selected);
            Clipboard.getSystemClipboard().setContent(content);
        }
    }

    static void cut(TextBuffer buffer) {
        copy(buffer);
        buffer.type("");
    }

    /** Replaces the selection with the clipboard's text, converted to the buffer's line endings. */
    static void paste(TextBuffer buffer) {
        Clipboard clipboard = Clipboard.getSystemClipboard();
        if (clipboard.hasString()) {
            TextBuffer.State now = buffer.stateProperty().get();
            String pasted = clipboard.getString().replace("\r\n", "\n").replace("\n", buffer.lineEnd());
            buffer.replace(now.from(), now.to(), pasted);
        }
    }

    private void typed(KeyEvent typed) {
        if (Shortcuts.isText(typed) && view.requestEditing()) {
            goalColumn = -1;
            buffer.type(typed.getCharacter());
            typed.consume();
        }
    }
}
