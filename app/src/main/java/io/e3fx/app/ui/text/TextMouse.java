package io.e3fx.app.ui.text;

import io.e3fx.app.ui.DragSelection;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.TextAction;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;

/** Mouse handling and the context menu for a text view. Confined to the FX thread. */
final class TextMouse {

    private final TextView view;
    private final TextBuffer buffer;
    private final TextNames names;

    /** A range that a click selects: a position, a word or a line. */
    private record Unit(int from, int to) {}

    /** What the last press selected, and its click count. Dragging extends it by units of the same kind. */
    private Unit pressedUnit = new Unit(0, 0);

    private int clickCount;

    /** False after a press on a fold, so that a slip of the pointer selects nothing. */
    private boolean isSelecting;

    private Supplier<List<MenuItem>> moreItems = List::of;

    TextMouse(TextView view, TextBuffer buffer, TextNames names) {
        this.view = view;
        this.buffer = buffer;
        this.names = names;
        view.addEventHandler(MouseEvent.MOUSE_PRESSED, this::pressed);
        DragSelection.install(view, this::dragged);
        view.addEventHandler(ContextMenuEvent.CONTEXT_MENU_REQUESTED, this::menu);
    }

    void setMenuItems(Supplier<List<MenuItem>> items) {
        moreItems = items;
    }

    private void pressed(MouseEvent press) {
        view.requestFocus();
        view.cancelComposition();
        int offset = view.offsetAt(press.getX(), press.getY());
        TextBuffer.State now = buffer.stateProperty().get();
        if (press.getButton() != MouseButton.PRIMARY) {
            if (offset < now.from() || offset > now.to()) {
                buffer.select(offset, offset);
            }
        } else if (view.isOnFold(press.getX(), press.getY()) && new Folding(buffer).toggle(offset)) {
            isSelecting = false;
        } else {
            isSelecting = true;
            clickCount = press.getClickCount();
            pressedUnit =
                    clickCount <= 1 && press.isShiftDown() ? new Unit(now.anchor(), now.anchor()) : unitAt(offset);
            extendTo(offset);
        }
        press.consume();
    }

    private Unit unitAt(int offset) {
        String text = buffer.text();
        if (clickCount <= 1) {
            return new Unit(offset, offset);
        }
        if (clickCount == 2) {
            return new Unit(CursorMovement.wordStart(text, offset), CursorMovement.wordEnd(text, offset));
        }
        int feed = text.indexOf('\n', offset);
        int end = feed < 0 ? text.length() : buffer.folds().visibleAfter(text, feed + 1);
        return new Unit(text.lastIndexOf('\n', offset - 1) + 1, end);
    }

    private void extendTo(int offset) {
        if (offset < pressedUnit.from()) {
            buffer.select(pressedUnit.to(), unitAt(offset).from());
        } else {
            buffer.select(
                    pressedUnit.from(),
                    offset <= pressedUnit.to()
                            ? pressedUnit.to()
                            : unitAt(offset).to());
        }
    }

    private void dragged(MouseEvent drag) {
        if (!isSelecting) {
            return;
        }
        if (drag.getY() < 0) {
            view.scrollRows(-1);
        } else if (drag.getY() > view.getHeight()) {
            view.scrollRows(1);
        }
        int offset = view.offsetAt(drag.getX(), Math.clamp(drag.getY(), 0, view.getHeight()));
        extendTo(offset);
        drag.consume();
    }

    private void menu(ContextMenuEvent request) {
        ContextMenu menu = new ContextMenu(
                item("text.undo", TextAction.UNDO),
                item("text.redo", TextAction.REDO),
                new SeparatorMenuItem(),
                item("text.cut", TextAction.CUT),
                item("text.copy", TextAction.COPY),
                item("text.paste", TextAction.PASTE),
                new SeparatorMenuItem(),
                item("text.selectAll", TextAction.SELECT_ALL),
                new SeparatorMenuItem(),
                submenu(
                        "menu.lines",
                        item("menu.commentLines", TextAction.COMMENT_LINES),
                        item("menu.duplicateLines", TextAction.DUPLICATE_LINES),
                        item("menu.deleteLines", TextAction.DELETE_LINES),
                        item("menu.moveLinesUp", TextAction.MOVE_LINES_UP),
                        item("menu.moveLinesDown", TextAction.MOVE_LINES_DOWN)),
                submenu(
                        "menu.folding",
                        item("menu.fold", TextAction.FOLD),
                        item("menu.unfold", TextAction.UNFOLD),
                        item("menu.foldAll", TextAction.FOLD_ALL),
                        item("menu.unfoldAll", TextAction.UNFOLD_ALL)));
        menu.getItems().addAll(moreItems.get());
        menu.show(view.getScene().getWindow(), request.getScreenX(), request.getScreenY());
        request.consume();
    }

    private Menu submenu(String textKey, MenuItem... items) {
        return new Menu(names.texts().apply(textKey), null, items);
    }

    private MenuItem item(String textKey, TextAction action) {
        MenuItem item =
                Nodes.menuItem(names.texts().apply(textKey), () -> view.keys().perform(action));
        item.setAccelerator(action.shortcut());
        boolean isAllowed = action.kind() != TextAction.Kind.EDIT || view.mayBecomeEditable();
        item.setDisable(!isAllowed || !view.keys().isPossible(action));
        return item;
    }
}
