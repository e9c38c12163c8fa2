package io.e3fx.app.keys.browser;

import java.time.Duration;
import javafx.geometry.Point2D;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a drag has left the window. An exit event alone is not enough, because JavaFX also sends one when a
 * drag is cancelled or is released where nothing accepts it. The pointer's position is not enough either, because
 * another window may cover ours. Points are in screen coordinates. Not thread-safe.
 */
final class DragExitDetector {

    /** How often {@link #poll} is called. */
    static final Duration INTERVAL = Duration.ofMillis(40);

    /**
     * How many polls to wait after an exit event if the pointer has moved. The event may only mean that the drag has
     * ended. Two polls give {@code DRAG_DONE} at least one full poll interval to arrive.
     */
    private static final int POLLS_AFTER_MOVE = 2;

    /**
     * How many polls to wait after an exit event if the pointer has not moved. Such an event may mean that the drag was
     * cancelled, so the wait is longer than the cancellation animation.
     */
    private static final int POLLS_AFTER_REST = 20;

    private static final int INSIDE = Integer.MAX_VALUE;

    private @Nullable Point2D lastOver;
    private int pollsLeft = INSIDE;
    private boolean hasMoved;

    void over(Point2D pointer) {
        lastOver = pointer;
        hasMoved = false;
        pollsLeft = INSIDE;
    }

    /**
     * Records a {@code DRAG_EXITED} event. If the pointer has not moved, it cannot have entered another window, so the
     * detector waits longer before it reports the drag as outside.
     */
    void exited(Point2D pointer) {
        hasMoved = lastOver == null || lastOver.distance(pointer) >= 1;
        pollsLeft = hasMoved ? POLLS_AFTER_MOVE : POLLS_AFTER_REST;
    }

    /** Whether the pointer has stayed where it was last seen inside the window. */
    boolean restsInside() {
        return lastOver != null && !hasMoved;
    }

    /** Returns whether the drag, which is still in progress, is outside the window. */
    boolean poll() {
        return pollsLeft != INSIDE && --pollsLeft <= 0;
    }
}
