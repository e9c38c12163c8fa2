package io.e3fx.launcher.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.AWTException;
import java.awt.Color;
import java.awt.Dimension;
import java.awt.GraphicsEnvironment;
import java.awt.Point;
import java.awt.Robot;
import java.awt.Toolkit;
import java.awt.event.InputEvent;
import java.time.Duration;

/**
 * Detects the app's state from its pixels, so that it can be timed without instrumentation. Requires an empty
 * screen that the window fills: {@code xvfb-run -a -s "-screen 0 1280x800x24"}.
 */
final class AppScreen {

    private static final Dimension SIZE = new Dimension(1280, 800);
    private static final Point START_BUTTON = new Point(245, 296);
    private static final Point NEW_KEY_BUTTON = new Point(554, 372);
    private static final Point LIVE_LIGHT = new Point(22, 781);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Robot robot;

    AppScreen() throws AWTException {
        robot = new Robot();
    }

    static boolean isAvailable() {
        return !GraphicsEnvironment.isHeadless()
                && Toolkit.getDefaultToolkit().getScreenSize().equals(SIZE);
    }

    void awaitStartButton() throws InterruptedException {
        awaitGreen(START_BUTTON);
    }

    void clickStart() {
        robot.mouseMove(START_BUTTON.x, START_BUTTON.y);
        robot.mousePress(InputEvent.BUTTON1_DOWN_MASK);
        robot.mouseRelease(InputEvent.BUTTON1_DOWN_MASK);
    }

    /** Waits until the empty cluster shows its button for creating a key, and the connection status is Live. */
    void awaitEditableKeys() throws InterruptedException {
        awaitGreen(NEW_KEY_BUTTON);
        awaitGreen(LIVE_LIGHT);
    }

    private void awaitGreen(Point point) throws InterruptedException {
        long start = System.nanoTime();
        while (!isGreen(robot.getPixelColor(point.x, point.y))) {
            assertThat(Duration.ofNanos(System.nanoTime() - start))
                    .as("the wait for a green pixel at %s", point)
                    .isLessThan(TIMEOUT);
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /** Accepts only a saturated green, which excludes the pale green of a disabled button. */
    private static boolean isGreen(Color color) {
        return color.getGreen() > 2 * color.getRed() + 30;
    }
}
