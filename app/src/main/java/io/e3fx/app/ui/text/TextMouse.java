package io.e3fx.app.ui.text;

import io.e3fx.app.ui.Nodes;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;

/** Mouse handling and the context menu for a text view. Confined to the FX thread. */
final class TextMouse {

    private final TextView view;
    private final TextBuffer buffer;
    private final TextNames names;

    TextMouse(TextView view, TextBuffer buffer, TextNames names) {
        this.view = view;
        this.buffer = buffer;
        this.names = names;
        view.addEventHandler(MouseEvent.MOUSE_PRESSED, this::pressed);
        view.addEventHandler(MouseEvent.MOUSE_DRAGGED, this::dragged);
        view.addEventHandler(ContextMenuEvent.CONTEXT_MENU_REQUESTED, this::menu);
    }

    private void pressed(MouseEvent press) {
        view.requestFocus();
        int offset = view.offsetAt(press.getX(), press.getY());
        TextBuffer.State now = buffer.stateProperty().get();
        if (press.getButton() != MouseButton.PRIMARY) {
            if (offset < now.from() || offset > now.to()) {
                buffer.select(offset, offset);
            }
        } else if (press.getClickCount() == 2) {
            buffer.select(
                    CursorMovement.wordStart(buffer.text(), offset), CursorMovement.wordEnd(buffer.text(), offset));
        } else if (press.getClickCount() > 2) {
            selectLine(offset);
        } else {
            buffer.select(press.isShiftDown() ? now.anchor() : offset, offset);
        }
        press.consume();
    }

    private void selectLine(int offset) {
        String text = buffer.text();
        int from = text.lastIndexOf('\n', offset - 1) + 1;
        int feed = text.indexOf('\n', offset);
        buffer.select(from, feed < 0 ? text.length() : feed + 1);
    }

    private void dragged(MouseEvent drag) {
        if (!drag.isPrimaryButtonDown()) {
            return;
        }
        if (drag.getY() < 0) {
            view.scrollRows(-1);
        } else if (drag.getY() > view.getHeight()) {
            view.scrollRows(1);
        }
        int offset = view.offsetAt(drag.getX(), Math.clamp(drag.getY(), 0, view.getHeight()));
        buffer.select(buffer.stateProperty().get().anchor(), offset);
        drag.consume();
    }

    private void menu(ContextMenuEvent request) {
        boolean isEditable = view.isEditable();
        TextBuffer.State now = buffer.stateProperty().get();
        boolean hasSelection = now.from() < now.to();
        boolean canPaste = isEditable && Clipboard.getSystemClipboard().hasString();
        new ContextMenu(
                        item(names.undo(), isEditable, buffer::undo),
                        item(names.redo(), isEditable, buffer::redo),
                        new SeparatorMenuItem(),
                        item(names.cut(), isEditable && hasSelection, () -> TextKeyBindings.cut(buffer)),
                        item(names.copy(), hasSelection, () -> TextKeyBindings.copy(buffer)),
                        item(names.paste(), canPaste, () -> TextKeyBindings.paste(buffer)),
                        new SeparatorMenuItem(),
                        item(
                                names.selectAll(),
                                true,
                                () -> buffer.select(0, buffer.text().length())))
                .show(view.getScene().getWindow(), request.getScreenX(), request.getScreenY());
        request.consume();
    }

    private static MenuItem item(String text, boolean isPossible, Runnable action) {
        MenuItem item = Nodes.menuItem(text, action);
        item.setDisable(!isPossible);
        return item;
    }
}
