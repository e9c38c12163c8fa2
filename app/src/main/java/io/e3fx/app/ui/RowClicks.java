package io.e3fx.app.ui;

import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Cell;
import javafx.scene.control.ListCell;
import javafx.scene.control.TableRow;
import javafx.scene.control.TreeTableRow;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;

/**
 * Makes a click in a tree, table or list act on the row that was pressed, and a double click on the row of its first
 * press. While the button is down, rows move, cells are reused, panes appear and the pointer slips, so JavaFX's own
 * click event may name another row or none. Confined to the FX thread.
 *
 * @param <R> identifies a row across updates
 */
public final class RowClicks<R> {

    private final Function<MouseEvent, Optional<R>> rowAt;
    private final BiConsumer<R, MouseEvent> onClick;
    private Optional<R> pressed = Optional.empty();

    private RowClicks(Function<MouseEvent, Optional<R>> rowAt, BiConsumer<R, MouseEvent> onClick) {
        this.rowAt = rowAt;
        this.onClick = onClick;
    }

    /**
     * Applies the rule to a view.
     *
     * @param rowAt returns the row that an event concerns now
     * @param onClick gets the row and the release of each click with the primary button and no modifier
     */
    public static <R> void install(
            Node view, Function<MouseEvent, Optional<R>> rowAt, BiConsumer<R, MouseEvent> onClick) {
        RowClicks<R> clicks = new RowClicks<>(rowAt, onClick);
        view.addEventFilter(MouseEvent.MOUSE_PRESSED, press -> clicks.pressed(view.getScene(), press));
    }

    /** Applies the rule to a JavaFX list or table, and opens the item of each double click. */
    public static <T> void onDoubleClick(Node view, Consumer<T> open) {
        RowClicks.<T>install(view, RowClicks::item, (item, click) -> {
            if (click.getClickCount() == 2) {
                open.accept(item);
            }
        });
    }

    /** Returns the item of the row that the event is aimed at, in a JavaFX list or table of such items. */
    @SuppressWarnings("unchecked")
    public static <T> Optional<T> item(MouseEvent event) {
        return Stream.iterate(event.getTarget() instanceof Node node ? node : null, Objects::nonNull, Node::getParent)
                .filter(node -> node instanceof ListCell || node instanceof TableRow || node instanceof TreeTableRow)
                .findFirst()
                .map(row -> ((Cell<T>) row).getItem());
    }

    private void pressed(Scene scene, MouseEvent press) {
        if (press.getButton() != MouseButton.PRIMARY) {
            return;
        }
        Optional<R> row = rowAt.apply(press);
        if (pressed.isEmpty()) {
            pressed = row;
        } else if (!row.equals(pressed)) {
            press.consume();
        }
        // The scene receives the release even if the view has been moved meanwhile.
        pressed.ifPresent(same -> scene.addEventFilter(MouseEvent.ANY, new Hold(scene, same)));
    }

    /** Follows the pointer until the next press. */
    private final class Hold implements EventHandler<MouseEvent> {
        private final Scene scene;
        private final R row;

        Hold(Scene scene, R row) {
            this.scene = scene;
            this.row = row;
        }

        @Override
        public void handle(MouseEvent event) {
            boolean isSlip = event.isStillSincePress() && !event.isDragDetect();
            if (event.getEventType().equals(MouseEvent.MOUSE_DRAGGED) && isSlip) {
                event.consume();
            } else if (event.getEventType().equals(MouseEvent.MOUSE_RELEASED) && event.isStillSincePress()) {
                released(event);
            } else if (event.getEventType().equals(MouseEvent.MOUSE_PRESSED)) {
                scene.removeEventFilter(MouseEvent.ANY, this);
                pressed = pressed.filter(_ -> event.getClickCount() > 1);
            }
        }

        private void released(MouseEvent release) {
            if (!rowAt.apply(release).equals(Optional.of(row))) {
                // A JavaFX cell that was selected already selects its current row on the release.
                release.consume();
            }
            if (!release.isShiftDown() && !release.isShortcutDown()) {
                onClick.accept(row, release);
            }
        }
    }
}
