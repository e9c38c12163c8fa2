package io.e3fx.app.ui;

import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.Window;

/** Keeps windows on screen. */
public final class Screens {

    /** On GTK, the frame may be added to a minimum size that was set before the window was shown. */
    private static final double MAX_FRAME_PIXELS = 60;

    private Screens() {}

    /**
     * Shrinks and moves a window until it lies within its screen, frame included. A window that is inside is not placed
     * again, because GTK briefly reports the screen's corner for a window that is opening.
     */
    public static void keepInside(Window window) {
        Rectangle2D screen = boundsOf(window);
        if (screen.contains(window.getX(), window.getY(), window.getWidth(), window.getHeight())) {
            return;
        }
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

    /** Returns a window to its earlier bounds after it was maximized. GTK may take the maximized size for the normal one. */
    static void restoreAfterMaximizing(Stage window) {
        ObjectProperty<Rectangle2D> normal = new SimpleObjectProperty<>();
        Runnable remember = () -> {
            boolean hasSize = window.getWidth() > 0 && window.getHeight() > 0;
            if (hasSize
                    && !window.isMaximized()
                    && window.getWidth() < boundsOf(window).getWidth()) {
                normal.set(new Rectangle2D(window.getX(), window.getY(), window.getWidth(), window.getHeight()));
            }
        };
        List.of(window.xProperty(), window.yProperty(), window.widthProperty(), window.heightProperty())
                .forEach(edge -> edge.subscribe((_, _) -> remember.run()));
        window.maximizedProperty().subscribe((_, isMaximized) -> {
            Rectangle2D bounds = normal.get();
            if (!isMaximized && bounds != null) {
                window.setX(bounds.getMinX());
                window.setY(bounds.getMinY());
                window.setWidth(bounds.getWidth());
                window.setHeight(bounds.getHeight());
            }
        });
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
