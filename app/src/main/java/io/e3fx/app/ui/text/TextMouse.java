package io.e3fx.app.ui.text;

import io.e3fx.app.ui.DragSelection;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.TextAction;
import javafx.scene.control.ContextMenu;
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

    TextMouse(TextView view, TextBuffer buffer, TextNames names) {
        this.view = view;
        this.buffer = buffer;
        this.names = names;
        view.addEventHandler(MouseEvent.MOUSE_PRESSED, this::pressed);
        DragSelection.install(view, this::dragged);
        view.addEventHandler(ContextMenuEvent.CONTEXT_MENU_REQUESTED, this::menu);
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
        } else {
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
        return new Unit(text.lastIndexOf('\n', offset - 1) + 1, feed < 0 ? text.length() : feed + 1);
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
        new ContextMenu(
                        item(names.undo(), TextAction.UNDO),
                        item(names.redo(), TextAction.REDO),
                        new SeparatorMenuItem(),
                        item(names.cut(), TextAction.CUT),
                        item(names.copy(), TextAction.COPY),
                        item(names.paste(), TextAction.PASTE),
                        new SeparatorMenuItem(),
                        item(names.selectAll(), TextAction.SELECT_ALL))
                .show(view.getScene().getWindow(), request.getScreenX(), request.getScreenY());
        request.consume();
    }

    private MenuItem item(String text, TextAction action) {
        MenuItem item = Nodes.menuItem(text, () -> view.keys().perform(action));
        boolean isAllowed = action.kind() != TextAction.Kind.EDIT || view.mayBecomeEditable();
        item.setDisable(!isAllowed || !view.keys().isPossible(action));
        return item;
    }
}
