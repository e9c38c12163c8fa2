package io.e3fx.app.shell.settings;

import io.e3fx.app.shell.settings.Settings.Bounds;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Rectangle2D;

/**
 * Decides which bounds the main window opens with, and which it stores. Its normal size never fills a screen, because
 * mutter takes that size as a request for full screen, which the user then cannot leave.
 *
 * @param screens the visual bounds of the screens, the primary one first
 */
record WindowPlacement(List<Rectangle2D> screens) {

    private static final double MIN_VISIBLE_PIXELS = 80;

    /** Scaling can change a size by less than this. */
    private static final double ROUNDING_PIXELS = 2;

    Bounds opening(Optional<Bounds> stored) {
        if (stored.isEmpty()) {
            return defaultOn(screens.getFirst(), false);
        }
        Bounds known = stored.get();
        if (fillsScreen(known)) {
            // The screen has shrunk, or these are the maximized bounds that releases up to 1.4.0 stored.
            return defaultOn(screenOf(known), true);
        }
        boolean isReachable = screens.stream()
                .anyMatch(
                        screen -> screen.contains(known.x() + MIN_VISIBLE_PIXELS, known.y() + MIN_VISIBLE_PIXELS / 2));
        return isReachable ? known : defaultOn(screens.getFirst(), known.isMaximized());
    }

    /** Returns the bounds to store for a window that is at {@code now}, and was last stored as {@code before}. */
    Bounds toStore(Bounds before, Bounds now) {
        if (!now.isMaximized() && !fillsScreen(now)) {
            return now;
        }
        if (screenOf(now).equals(screenOf(before))) {
            return new Bounds(before.x(), before.y(), before.width(), before.height(), true);
        }
        return centred(screenOf(now), before.width(), before.height(), true);
    }

    /** Whether more than the window's frame lies on a second screen. */
    boolean spansScreens(Bounds bounds) {
        double margin = MIN_VISIBLE_PIXELS / 2;
        return screens.stream()
                        .filter(screen -> screen.intersects(
                                bounds.x() + margin,
                                bounds.y() + margin,
                                bounds.width() - 2 * margin,
                                bounds.height() - 2 * margin))
                        .count()
                > 1;
    }

    boolean fillsScreen(Bounds bounds) {
        Rectangle2D screen = screenOf(bounds);
        boolean isAsLarge = bounds.width() > screen.getWidth() - ROUNDING_PIXELS
                && bounds.height() > screen.getHeight() - ROUNDING_PIXELS;
        return isAsLarge && !spansScreens(bounds);
    }

    private Rectangle2D screenOf(Bounds bounds) {
        return screens.stream()
                .filter(screen -> screen.contains(bounds.x() + bounds.width() / 2, bounds.y() + bounds.height() / 2))
                .findFirst()
                .orElseGet(screens::getFirst);
    }

    private Bounds defaultOn(Rectangle2D screen, boolean isMaximized) {
        Bounds usual = centred(screen, SettingsStore.WIDTH, SettingsStore.HEIGHT, isMaximized);
        if (fillsScreen(usual)) {
            return centred(screen, screen.getWidth(), Math.floor(screen.getHeight() - ROUNDING_PIXELS), true);
        }
        return usual;
    }

    private static Bounds centred(Rectangle2D screen, double maxWidth, double maxHeight, boolean isMaximized) {
        double width = Math.min(maxWidth, screen.getWidth());
        double height = Math.min(maxHeight, screen.getHeight());
        return new Bounds(
                screen.getMinX() + Math.floor((screen.getWidth() - width) / 2),
                screen.getMinY() + Math.floor((screen.getHeight() - height) / 2),
                width,
                height,
                isMaximized);
    }
}
