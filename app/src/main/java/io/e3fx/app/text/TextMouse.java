package io.e3fx.app.text;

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
        int place = view.placeAt(press.getX(), press.getY());
        TextBuffer.State now = buffer.stateProperty().get();
        if (press.getButton() != MouseButton.PRIMARY) {
            if (place < now.from() || place > now.to()) {
                buffer.select(place, place);
            }
        } else if (press.getClickCount() == 2) {
            buffer.select(CursorMovement.wordStart(buffer.text(), place), CursorMovement.wordEnd(buffer.text(), place));
        } else if (press.getClickCount() > 2) {
            chooseLine(place);
        } else {
            buffer.select(press.isShiftDown() ? now.anchor() : place, place);
        }
        press.consume();
    }

    private void chooseLine(int place) {
        String text = buffer.text();
        int from = text.lastIndexOf('\n', place - 1) + 1;
        int feed = text.indexOf('\n', place);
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
        int place = view.placeAt(drag.getX(), Math.clamp(drag.getY(), 0, view.getHeight()));
        buffer.select(buffer.stateProperty().get().anchor(), place);
        drag.consume();
    }

    private void menu(ContextMenuEvent wish) {
        boolean isEditable = view.isEditable();
        TextBuffer.State now = buffer.stateProperty().get();
        boolean isChosen = now.from() < now.to();
        boolean canPaste = isEditable && Clipboard.getSystemClipboard().hasString();
        new ContextMenu(
                        item(names.undo(), isEditable, buffer::undo),
                        item(names.redo(), isEditable, buffer::redo),
                        new SeparatorMenuItem(),
                        item(names.cut(), isEditable && isChosen, () -> TextKeys.cut(buffer)),
                        item(names.copy(), isChosen, () -> TextKeys.copy(buffer)),
                        item(names.paste(), canPaste, () -> TextKeys.paste(buffer)),
                        new SeparatorMenuItem(),
                        item(
                                names.selectAll(),
                                true,
                                () -> buffer.select(0, buffer.text().length())))
                .show(view.getScene().getWindow(), wish.getScreenX(), wish.getScreenY());
        wish.consume();
    }

    private static MenuItem item(String text, boolean isPossible, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setDisable(!isPossible);
        item.setOnAction(_ -> action.run());
        return item;
    }
}
