package io.e3fx.app.keys.browser;

import io.e3fx.app.ui.Ticker;
import io.e3fx.client.transport.Scheduler;
import javafx.event.EventHandler;
import javafx.geometry.Point2D;
import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.scene.input.DragEvent;
import javafx.scene.robot.Robot;
import javafx.stage.Window;

/**
 * Tracks a drag that offers keys as files. The files are written only when the drag leaves the window, so a drag inside
 * the window puts no value on disk. Confined to the FX thread.
 */
final class OutgoingDrag {

    private final Scene scene;
    private final TreeDrops drops;
    private final Robot robot = new Robot();
    private final DragExitDetector exitDetector = new DragExitDetector();
    private final Ticker ticking = new Ticker(Scheduler.SYSTEM, DragExitDetector.INTERVAL, this::poll);
    private final EventHandler<DragEvent> filter = this::observe;
    private boolean isDroppedInside;

    private OutgoingDrag(Scene scene, TreeDrops drops) {
        this.scene = scene;
        this.drops = drops;
    }

    /** Tracks a drag until it ends. Call this when the drag starts in the scene. */
    static void follow(Scene scene, TreeDrops drops) {
        OutgoingDrag drag = new OutgoingDrag(scene, drops);
        scene.addEventFilter(DragEvent.ANY, drag.filter);
        drag.ticking.play();
    }

    private void observe(DragEvent event) {
        var type = event.getEventType();
        if (type == DragEvent.DRAG_OVER) {
            exitDetector.over(new Point2D(event.getScreenX(), event.getScreenY()));
        } else if (type == DragEvent.DRAG_EXITED) {
            exitDetector.exited(robot.getMousePosition());
        } else if (type == DragEvent.DRAG_DROPPED) {
            isDroppedInside = true;
            ticking.stop();
        } else if (type == DragEvent.DRAG_DONE) {
            ticking.stop();
            scene.removeEventFilter(DragEvent.ANY, filter);
            if (!isDroppedInside && event.getTransferMode() != null) {
                drops.writeFiles(); // The drop may have happened before poll() saw the drag leave the window.
            }
            // A missing transfer mode normally means that the drag was cancelled. On Windows, it can also be missing
            // after a drop in Explorer. So assume cancellation only if the pointer is inside the window.
            drops.releaseFiles(isDroppedInside || (event.getTransferMode() == null && exitDetector.restsInside()));
        }
    }

    private void poll() {
        Window window = scene.getWindow();
        Rectangle2D bounds = new Rectangle2D(window.getX(), window.getY(), window.getWidth(), window.getHeight());
        if (exitDetector.poll() || !bounds.contains(robot.getMousePosition())) {
            ticking.stop();
            drops.writeFiles();
        }
    }
}
