package io.e3fx.app.keys.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import javafx.geometry.Point2D;
import org.junit.jupiter.api.Test;

class DragExitDetectorTest {
    private static final Point2D INSIDE = new Point2D(100, 100);
    private static final Point2D BESIDE = new Point2D(104, 100);

    private final DragExitDetector detector = new DragExitDetector();

    @Test
    void detectsDragOntoAnotherWindowQuickly() {
        detector.over(INSIDE);
        assertThat(leavesWithin(Duration.ofMinutes(1))).isFalse();
        detector.exited(BESIDE);
        assertThat(detector.restsInside()).isFalse();
        assertThat(leavesWithin(Duration.ofMillis(100))).isTrue();
    }

    @Test
    void waitsForCancelAnimationBeforeReportingThatDragLeftWindow() {
        detector.over(INSIDE);
        detector.exited(INSIDE);
        assertThat(detector.restsInside()).isTrue();
        assertThat(leavesWithin(Duration.ofMillis(600))).isFalse();
        assertThat(leavesWithin(Duration.ofMillis(600))).isTrue();
    }

    @Test
    void dragThatReentersWindowDoesNotCountAsOutside() {
        detector.exited(BESIDE);
        detector.over(INSIDE);
        assertThat(leavesWithin(Duration.ofMinutes(1))).isFalse();
    }

    private boolean leavesWithin(Duration time) {
        for (long polls = time.dividedBy(DragExitDetector.INTERVAL); polls > 0; polls--) {
            if (detector.poll()) {
                return true;
            }
        }
        return false;
    }
}
