package io.e3fx.app.ui;

import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.Window;

/** Keeps windows on screen. */
public final class Screens {

    /** On GTK, the frame may be added to a minimum size that was set before the window was shown. */
    private static final double MAX_FRAME_PIXELS = 60;

    private Screens() {}

    /** Shrinks and moves a window until it lies within its screen, frame included. */
    public static void keepInside(Window window) {
        Rectangle2D screen = boundsOf(window);
        window.setWidth(Math.min(window.getWidth(), screen.getWidth()));
        window.setHeight(Math.min(window.getHeight(), screen.getHeight()));
        window.setX(Math.max(screen.getMinX(), Math.min(window.getX(), screen.getMaxX() - window.getWidth())));
        window.setY(Math.max(screen.getMinY(), Math.min(window.getY(), screen.getMaxY() - window.getHeight())));
    }

    /** Lowers a window's minimum size to fit its screen. At 200%, a screen of 1920x1080 has only 960x540. */
    public static void limitMinimumSize(Stage window) {
        Rectangle2D screen = boundsOf(window);
        window.setMinWidth(Math.min(window.getMinWidth(), screen.getWidth() - MAX_FRAME_PIXELS));
        window.setMinHeight(Math.min(window.getMinHeight(), screen.getHeight() - MAX_FRAME_PIXELS));
    }

    static Rectangle2D boundsOf(Window window) {
        return Screen.getScreensForRectangle(
                        window.getX() + window.getWidth() / 2, window.getY() + window.getHeight() / 2, 1, 1)
                .stream()
                .findFirst()
                .orElseGet(Screen::getPrimary)
                .getVisualBounds();
    }
}
