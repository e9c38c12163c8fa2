package io.e3fx.app.ui;

import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;

/** Sends mouse events to a node. JavaFX's headless robot omits the pressed button and the modifiers from them. */
public final class MouseDrag {
    private MouseDrag() {}

    /** Drags the node this many pixels to the right. Call on the FX thread. */
    public static void horizontally(Node node, double distance) {
        Point2D from = node.localToScene(0, 0);
        node.fireEvent(mouse(MouseEvent.MOUSE_PRESSED, from, 0, false));
        node.fireEvent(mouse(MouseEvent.MOUSE_DRAGGED, from, distance, false));
        node.fireEvent(mouse(MouseEvent.MOUSE_RELEASED, from, distance, false));
    }

    /** Call on the FX thread. */
    static void shiftClick(Node node) {
        Point2D at = node.localToScene(5, 5);
        node.fireEvent(mouse(MouseEvent.MOUSE_PRESSED, at, 0, true));
        node.fireEvent(mouse(MouseEvent.MOUSE_RELEASED, at, 0, true));
    }

    /** Creates a primary-button event {@code distance} pixels to the right of a point in scene coordinates. */
    private static MouseEvent mouse(EventType<MouseEvent> type, Point2D from, double distance, boolean isShiftDown) {
        return new MouseEvent(
                type,
                from.getX() + distance,
                from.getY(),
                from.getX() + distance,
                from.getY(),
                MouseButton.PRIMARY,
                1,
                isShiftDown,
                false,
                false,
                false,
                true,
                false,
                false,
                false,
                false,
                distance == 0,
                null);
    }
}
