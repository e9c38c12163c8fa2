package io.e3fx.app.keys.browser;

import java.time.Duration;
import javafx.geometry.Point2D;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a drag has left the window. An exit event does not prove that: it is also sent when the drag is cancelled, or
 * is released where nothing accepts it. Nor does the pointer's position, because another window may cover ours. Points are in
 * screen coordinates. Not thread-safe.
 */
final class DragExitDetector {

    /** How often {@link #poll} is called. */
    static final Duration INTERVAL = Duration.ofMillis(40);

    /** Allows one full interval for the end event of a drag that is released while the pointer moves. */
    private static final int POLLS_AFTER_MOVE = 2;

    /** Longer than the system's animation of a cancelled drag. */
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

    /** The pointer enters another window only by moving. */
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
