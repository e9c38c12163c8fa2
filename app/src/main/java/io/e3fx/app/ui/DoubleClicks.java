package io.e3fx.app.ui;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ListView;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;

/**
 * Drops the second half of a double click if it lands on another control than the first, such as the button below a
 * menu that has just closed. JavaFX's click count cannot reveal that, because each window has its own.
 */
final class DoubleClicks {

    private static final Duration MAX_INTERVAL = Duration.ofMillis(400);
    private static final double MAX_SLIP_PIXELS = 8;
    private static final Set<EventType<MouseEvent>> PARTS = Set.of(
            MouseEvent.MOUSE_PRESSED,
            MouseEvent.MOUSE_DRAGGED,
            MouseEvent.DRAG_DETECTED,
            MouseEvent.MOUSE_RELEASED,
            MouseEvent.MOUSE_CLICKED);

    /** A press, with its target and the target's ancestors. A button that has changed its label is another control. */
    private record Press(Point2D place, List<Node> nodes, List<String> labels) {

        static Press of(MouseEvent press) {
            List<Node> nodes = Stream.iterate(
                            press.getTarget() instanceof Node node ? node : null, Objects::nonNull, Node::getParent)
                    .toList();
            List<String> labels = nodes.stream()
                    .filter(Button.class::isInstance)
                    .map(button -> button.getAccessibleText() + "\n" + ((Button) button).getText())
                    .toList();
            return new Press(placeOf(press), nodes, labels);
        }

        boolean isOnSameControl(Press other) {
            return control().equals(other.control()) && labels.equals(other.labels);
        }

        private Optional<Node> control() {
            return nodes.stream().filter(DoubleClicks::isControl).findFirst();
        }
    }

    private final LongSupplier nanoTime;
    private @Nullable Press first;
    private long endNanos;
    private boolean isDropping;

    DoubleClicks(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Whether the app receives the event. */
    boolean admits(MouseEvent event) {
        boolean isPart = PARTS.contains(event.getEventType());
        boolean hasPlace = isPart || event.getEventType().equals(MouseEvent.MOUSE_MOVED);
        if (hasPlace && first != null && first.place().distance(placeOf(event)) > MAX_SLIP_PIXELS) {
            first = null;
        }
        if (!isPart) {
            return true;
        }
        if (event.getButton() != MouseButton.PRIMARY) {
            first = null;
            return true;
        }
        if (event.getEventType().equals(MouseEvent.MOUSE_PRESSED)) {
            Press press = Press.of(event);
            isDropping = first != null && nanoTime.getAsLong() - endNanos < 0 && !first.isOnSameControl(press);
            first = isDropping ? first : press;
        }
        return !isDropping && !isSlip(event);
    }

    /** Call this after the app has handled an event, so that a slow action does not end the double click. */
    void handled(MouseEvent event) {
        if (PARTS.contains(event.getEventType())) {
            endNanos = nanoTime.getAsLong() + MAX_INTERVAL.toNanos();
        }
    }

    /** Makes the next click a first one. */
    void interrupt() {
        first = null;
    }

    /** A text field would cut the word that a double click has selected at the pointer. */
    private static boolean isSlip(MouseEvent event) {
        return event.getEventType().equals(MouseEvent.MOUSE_DRAGGED)
                && event.getClickCount() > 1
                && event.isStillSincePress();
    }

    private static Point2D placeOf(MouseEvent event) {
        return new Point2D(event.getScreenX(), event.getScreenY());
    }

    private static boolean isControl(Node node) {
        boolean isButton = node instanceof ButtonBase || node.getAccessibleRole() == AccessibleRole.BUTTON;
        return isButton || node instanceof ListView || node.isFocusTraversable();
    }
}
