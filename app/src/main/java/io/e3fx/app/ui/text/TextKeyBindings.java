package io.e3fx.app.ui.text;

import io.e3fx.app.ui.ClipboardText;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.TextAction;
import io.e3fx.keyspace.syntax.Format;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.scene.TraversalDirection;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.InputMethodTextRun;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;

/** Keyboard handling for a text view. Keys without a {@link TextAction} reach the window. Confined to the FX thread. */
public final class TextKeyBindings {

    private enum LastInput {
        NONE,
        ESCAPE,
        OTHER
    }

    private final TextView view;
    private final TextBuffer buffer;
    private final TextEdits edits;
    private final Folding folding;

    private Supplier<Format> format;
    private Supplier<List<CommentSign>> commentSigns;
    private Runnable explainNoComments = () -> {};
    private Runnable loadText = () -> {};
    private boolean isFormField;

    /** The latest key or click since the view became the focus owner. */
    private LastInput lastInput = LastInput.NONE;

    /** Whether the user has clicked, moved or typed in this text since the view became the focus owner. */
    private boolean isInUse;

    /**
     * The column that the cursor tries to keep while it moves up or down across shorter lines; -1 if no such movement
     * is in progress.
     */
    private int goalColumn = -1;

    TextKeyBindings(TextView view, TextBuffer buffer) {
        this.view = view;
        this.buffer = buffer;
        edits = new TextEdits(buffer);
        folding = new Folding(buffer);
        format = () -> Format.guess(buffer.text());
        commentSigns = () -> CommentSign.of(format.get(), "", buffer.text(), "");
        view.addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
        view.addEventHandler(KeyEvent.KEY_TYPED, this::typed);
        view.focusedProperty().subscribe((_, _) -> {
            if (!view.isFocusOwner()) {
                lastInput = LastInput.NONE;
                isInUse = false;
            }
        });
        view.addEventHandler(MouseEvent.MOUSE_PRESSED, _ -> used());
        InputMethods.enable(view, view::caretOnScreen, this::composed);
    }

    /** Replaces the guess of the text's format, which decides how it is indented. */
    public void setFormat(Supplier<Format> format) {
        this.format = format;
    }

    /** Replaces the guess of the text's comment signs. {@code explainNone} runs instead of commenting if there is none. */
    public void setComments(Supplier<List<CommentSign>> signs, Runnable explainNone) {
        commentSigns = signs;
        explainNoComments = explainNone;
    }

    /** Sets whether the user has put the cursor where it is. Until then, the window gets the key that duplicates. */
    public void setInUse(boolean isInUse) {
        this.isInUse = isInUse;
    }

    private void used() {
        lastInput = LastInput.OTHER;
        isInUse = true;
    }

    /** Sets what completes a text that is still being prepared, so that no action applies to its placeholder. */
    public void setTextLoader(Runnable loader) {
        loadText = loader;
    }

    /** Lets Tab move to the next field of a form while the text has only one line. */
    public void useInForm() {
        isFormField = true;
    }

    /** Performs the action as if its key had been pressed. */
    public void perform(TextAction action) {
        perform(action, false);
    }

    private void perform(TextAction action, boolean extendsSelection) {
        if (view.isDisabled()) {
            // Its context menu may still be open.
            return;
        }
        used();
        loadText.run();
        switch (action.kind()) {
            case MOVE -> move(action, extendsSelection);
            case READ -> read(action);
            case EDIT -> requestEdit(action);
        }
    }

    private void pressed(KeyEvent press) {
        if (press.getCode() == KeyCode.ESCAPE) {
            if (isFormField && view.isEditable() && takesTab()) {
                // The user may only want to leave the field, so do not close the dialog yet.
                press.consume();
            }
            lastInput = LastInput.ESCAPE;
        }
        TextAction.of(press).filter(this::takes).ifPresent(action -> {
            press.consume();
            perform(action, press.isShiftDown());
        });
    }

    private boolean takes(TextAction action) {
        if (action == TextAction.DUPLICATE_LINES) {
            return isInUse || isFormField;
        }
        return !isTab(action) || takesTab();
    }

    private static boolean isTab(TextAction action) {
        return action == TextAction.INDENT || action == TextAction.OUTDENT;
    }

    /** Whether Tab indents. It moves the focus after Escape, and if the text was only opened or tabbed into. */
    private boolean takesTab() {
        if (isFormField && !buffer.text().contains("\n")) {
            return false;
        }
        return switch (lastInput) {
            case NONE -> !view.isFocusVisible() && (view.isEditable() || hasSelection());
            case ESCAPE -> false;
            case OTHER -> true;
        };
    }

    private void typed(KeyEvent typed) {
        if (Shortcuts.isText(typed)) {
            typed.consume();
            enter(() -> edits.type(typed.getCharacter(), format));
        }
    }

    private void composed(InputMethodEvent change) {
        String committed = change.getCommitted();
        String uncommitted =
                change.getComposed().stream().map(InputMethodTextRun::getText).collect(Collectors.joining());
        view.compose(Composition.NONE);
        if (!committed.isEmpty()) {
            enter(() -> edits.replaceSelection(committed));
        }
        if (!uncommitted.isEmpty()) {
            enter(() -> view.compose(new Composition(uncommitted, change.getCaretPosition())));
        }
    }

    private void enter(Runnable input) {
        used();
        goalColumn = -1;
        if (view.requestEditing()) {
            input.run();
        }
    }

    private void move(TextAction action, boolean extendsSelection) {
        TextBuffer.State now = state();
        int column = goalColumn;
        goalColumn = -1;
        boolean leavesSelection = hasSelection() && !extendsSelection;
        int target = switch (action) {
            case LEFT -> leavesSelection ? now.from() : buffer.folds().visibleBefore(target(action));
            case RIGHT -> leavesSelection ? now.to() : buffer.folds().visibleAfter(now.text(), target(action));
            case PREVIOUS_WORD -> buffer.folds().visibleBefore(target(action));
            case NEXT_WORD -> buffer.folds().visibleAfter(now.text(), target(action));
            case UP -> vertically(-1, column);
            case DOWN -> vertically(1, column);
            case PAGE_UP -> vertically(-view.pageRows(), column);
            case PAGE_DOWN -> vertically(view.pageRows(), column);
            default -> target(action);
        };
        buffer.select(extendsSelection ? now.anchor() : target, target);
    }

    /** The offset up to which a horizontal movement or a deletion goes. */
    private int target(TextAction action) {
        String text = buffer.text();
        int offset = state().caret();
        return switch (action) {
            case LEFT, DELETE_PREVIOUS -> CursorMovement.previous(text, offset);
            case RIGHT, DELETE_NEXT -> CursorMovement.next(text, offset);
            case PREVIOUS_WORD, DELETE_PREVIOUS_WORD -> CursorMovement.previousWord(text, offset);
            case NEXT_WORD, DELETE_NEXT_WORD -> CursorMovement.nextWord(text, offset);
            case ROW_START, DELETE_TO_ROW_START -> rowStart(offset);
            case ROW_END -> rowEnd(offset);
            case LINE_START -> CursorMovement.lineStart(text, offset);
            case LINE_END -> CursorMovement.lineEnd(text, offset);
            case TEXT_START -> 0;
            case TEXT_END -> text.length();
            default -> throw new IllegalArgumentException(action.name());
        };
    }

    private int vertically(int rowCount, int previousGoalColumn) {
        Rows rows = view.currentRows();
        String text = buffer.text();
        int offset = state().caret();
        int row = rows.rowAt(offset);
        goalColumn = previousGoalColumn >= 0 ? previousGoalColumn : Columns.between(text, rows.start(row), offset);
        int next = Math.clamp(row + rowCount, 0, rows.count() - 1);
        return next == row ? (rowCount < 0 ? 0 : Math.max(offset, rows.end(row))) : offset(rows, next, goalColumn);
    }

    /**
     * Returns the text offset at the given row and column. The end of a wrapped row has the same offset as the start of
     * the next row. To keep the cursor in the given row, the preceding character's offset is returned in that case.
     */
    private static int offset(Rows rows, int row, int column) {
        int offset = Columns.offsetAt(rows.text(), rows.start(row), rows.end(row), column);
        return rows.continues(row) && offset == rows.end(row) ? CursorMovement.previous(rows.text(), offset) : offset;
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

    private void read(TextAction action) {
        switch (action) {
            case SCROLL_UP -> view.scrollRows(-1);
            case SCROLL_DOWN -> view.scrollRows(1);
            case SELECT_ALL -> buffer.select(0, buffer.text().length());
            case COPY -> copy();
            case FOLD -> fold(folding::fold);
            case UNFOLD -> fold(folding::unfold);
            case FOLD_ALL -> fold(folding::foldAll);
            case UNFOLD_ALL -> fold(folding::unfoldAll);
            case NEXT_CONTROL -> view.requestFocusTraversal(TraversalDirection.NEXT);
            case PREVIOUS_CONTROL -> view.requestFocusTraversal(TraversalDirection.PREVIOUS);
            default -> throw new IllegalArgumentException(action.name());
        }
    }

    private void fold(Runnable command) {
        command.run();
        view.showCursor();
    }

    private void comment() {
        List<CommentSign> signs = commentSigns.get();
        if (signs.isEmpty()) {
            explainNoComments.run();
        } else if (view.requestEditing()) {
            edits.toggleComment(signs);
        }
    }

    private void requestEdit(TextAction action) {
        goalColumn = -1;
        if (action == TextAction.COMMENT_LINES) {
            comment();
        } else if (isPossible(action) && view.requestEditing()) {
            edit(action);
        } else if (isTab(action)) {
            read(action == TextAction.INDENT ? TextAction.NEXT_CONTROL : TextAction.PREVIOUS_CONTROL);
        }
    }

    /** Whether the action has anything to work on. */
    boolean isPossible(TextAction action) {
        return switch (action) {
            case UNDO -> buffer.canUndo();
            case REDO -> buffer.canRedo();
            case CUT, COPY -> hasSelection();
            case PASTE -> ClipboardText.isPresent();
            default -> true;
        };
    }

    private void edit(TextAction action) {
        switch (action) {
            case UNDO -> buffer.undo();
            case REDO -> buffer.redo();
            case CUT -> {
                copy();
                edits.replaceSelection("");
            }
            case PASTE -> edits.paste();
            case NEW_LINE -> edits.newLine(format.get());
            case INDENT, OUTDENT -> edits.indent(action == TextAction.INDENT, format.get());
            case DUPLICATE_LINES -> edits.duplicateLines();
            case DELETE_LINES -> edits.deleteLines();
            case MOVE_LINES_UP, MOVE_LINES_DOWN -> edits.moveLines(action == TextAction.MOVE_LINES_DOWN);
            default -> edits.delete(target(action));
        }
    }

    private void copy() {
        if (hasSelection()) {
            ClipboardText.copy(state().selectedText());
        }
    }

    private boolean hasSelection() {
        return state().from() < state().to();
    }

    private TextBuffer.State state() {
        return buffer.stateProperty().get();
    }
}
