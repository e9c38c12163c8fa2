package io.e3fx.app.keys.events;

import io.e3fx.app.page.Link;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RowClicks;
import io.e3fx.app.ui.Table;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;

/** The menu of an event's row. It keeps that event while newer ones move the rows. Confined to the FX thread. */
final class EventMenu {
    private final Table<ObservedEvent> table;
    private final String label;
    private final Function<ObservedEvent, Link> target;
    private final Consumer<Link> follow;
    private final ContextMenu menu = new ContextMenu();
    private boolean isPressOnRow;

    EventMenu(Table<ObservedEvent> table, String label, Function<ObservedEvent, Link> target, Consumer<Link> follow) {
        this.table = table;
        this.label = label;
        this.target = target;
        this.follow = follow;
    }

    /** Listens on the whole pane, because the press opens the diff, which may then be under the pointer. */
    void install(Node pane) {
        pane.addEventFilter(ContextMenuEvent.CONTEXT_MENU_REQUESTED, this::requested);
        // JavaFX does not turn these keys into a request on every system.
        table.addEventFilter(KeyEvent.KEY_PRESSED, press -> {
            boolean isShiftF10 = press.getCode() == KeyCode.F10 && press.isShiftDown();
            if (isShiftF10 || press.getCode() == KeyCode.CONTEXT_MENU) {
                press.consume();
                showAtSelection();
            }
        });
        pane.addEventFilter(MouseEvent.MOUSE_PRESSED, press -> {
            menu.hide();
            isPressOnRow = RowClicks.item(press).isPresent();
        });
    }

    private void requested(ContextMenuEvent request) {
        if (request.isKeyboardTrigger() && table.isFocused()) {
            request.consume();
            showAtSelection();
        } else if (!request.isKeyboardTrigger() && isPressOnRow) {
            request.consume();
            show(request.getScreenX(), request.getScreenY());
        }
    }

    private void showAtSelection() {
        Bounds area = table.localToScreen(table.getLayoutBounds());
        double y = area.getMinY();
        for (Node row : table.lookupAll(".table-row-cell:selected")) {
            y = Math.clamp(row.localToScreen(row.getLayoutBounds()).getMaxY(), area.getMinY(), area.getMaxY());
        }
        show(area.getCenterX(), y);
    }

    /** The press has selected the row, and the selection follows it as it moves. */
    private void show(double screenX, double screenY) {
        table.selected().map(target).ifPresent(link -> {
            menu.getItems().setAll(Nodes.menuItem(label, () -> follow.accept(link)));
            menu.show(table, screenX, screenY);
        });
    }
}
