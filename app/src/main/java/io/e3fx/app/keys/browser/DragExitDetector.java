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
     * The number of polls between an exit event and reporting the drag as outside, if the pointer has moved. The exit
     * event may instead mean that the drag has ended, so {@code DRAG_DONE} gets one full interval to arrive.
     */
    private static final int POLLS_AFTER_MOVE = 2;

    /**
     * The number of polls between an exit event and reporting the drag as outside, if the pointer has not moved. The
     * drag may have been cancelled, so the wait outlasts the cancellation animation.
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

    /** Whether the pointer was last seen at rest in the window. */
    boolean restsInside() {
        return lastOver != null && !hasMoved;
    }

    /** Returns whether the drag, which is still in progress, is outside the window. */
    boolean poll() {
        return pollsLeft != INSIDE && --pollsLeft <= 0;
    }
}
