package io.e3fx.app.keys.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import javafx.geometry.Point2D;
import org.junit.jupiter.api.Test;

class DragExitDetectorTest {
    private static final Point2D INSIDE = new Point2D(100, 100);
    private static final Point2D BESIDE = new Point2D(104, 100);

    private final DragExitDetector departure = new DragExitDetector();

    @Test
    void detectsDragOntoAnotherWindowQuickly() {
        departure.over(INSIDE);
        assertThat(leavesWithin(Duration.ofMinutes(1))).isFalse();
        departure.exited(BESIDE);
        assertThat(departure.restsInside()).isFalse();
        assertThat(leavesWithin(Duration.ofMillis(100))).isTrue();
    }

    @Test
    void waitsForTheAnimationOfCancelledDrag() {
        departure.over(INSIDE);
        departure.exited(INSIDE);
        assertThat(departure.restsInside()).isTrue();
        assertThat(leavesWithin(Duration.ofMillis(600))).isFalse();
        assertThat(leavesWithin(Duration.ofMillis(600))).isTrue();
    }

    @Test
    void dragThatReentersWindowDoesNotCountAsOutside() {
        departure.exited(BESIDE);
        departure.over(INSIDE);
        assertThat(leavesWithin(Duration.ofMinutes(1))).isFalse();
    }

    private boolean leavesWithin(Duration time) {
        for (long polls = time.dividedBy(DragExitDetector.INTERVAL); polls > 0; polls--) {
            if (departure.poll()) {
                return true;
            }
        }
        return false;
    }
}
