package io.e3fx.app.shell.settings;

import io.e3fx.app.shell.settings.Settings.Bounds;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Screens;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Scene;
import javafx.stage.Screen;
import javafx.stage.Stage;

/**
 * Restores the main window's bounds, and stores them whenever the window comes to rest, because a logout ends the app
 * without closing it. Confined to the FX thread.
 */
final class WindowBounds {

    /** A window manager reports position, size and state separately and in any order, and macOS animates them. */
    private static final Duration REST = Duration.ofMillis(300);

    private final Stage stage;
    private final ObjectProperty<Optional<Bounds>> stored;
    private final FxMailbox mailbox;
    private final Bounds opening;
    private boolean isFitted;
    private boolean hasLeftMaximized;
    private boolean isWaiting;

    WindowBounds(Stage stage, ObjectProperty<Optional<Bounds>> stored, FxMailbox mailbox) {
        this.stage = stage;
        this.stored = stored;
        this.mailbox = mailbox;
        opening = placement().opening(stored.get());
    }

    void restore() {
        if (stored.get().isPresent()) {
            stage.setX(opening.x());
            stage.setY(opening.y());
        }
        stage.setWidth(opening.width());
        stage.setHeight(opening.height());
        stage.setMaximized(opening.isMaximized());
        Screens.limitMinimumSize(stage);
        List<ObservableValue<?>> geometry = List.of(
                stage.xProperty(),
                stage.yProperty(),
                stage.widthProperty(),
                stage.heightProperty(),
                stage.maximizedProperty(),
                stage.getScene().yProperty());
        stage.maximizedProperty().addListener((_, _, isMaximized) -> hasLeftMaximized = !isMaximized);
        geometry.forEach(value -> value.addListener((_, _, _) -> awaitRest()));
    }

    private void awaitRest() {
        if (isWaiting) {
            return;
        }
        isWaiting = true;
        Bounds before = boundsOf(stage);
        mailbox.postAfter(REST, () -> {
            isWaiting = false;
            if (!stage.isShowing()) {
                return;
            }
            if (boundsOf(stage).equals(before)) {
                returnToNormal();
                fitOnce();
                store(stage, stored);
            } else {
                awaitRest();
            }
        });
    }

    /** If the maximized size arrives before the state, as under Openbox, JavaFX takes it for the normal size. */
    private void returnToNormal() {
        WindowPlacement placement = placement();
        if (hasLeftMaximized && !stage.isFullScreen() && placement.fillsScreen(boundsOf(stage))) {
            Bounds normal = placement.opening(stored.get());
            stage.setX(normal.x());
            stage.setY(normal.y());
            stage.setWidth(normal.width());
            stage.setHeight(normal.height());
        }
        hasLeftMaximized = false;
    }

    /** Corrects the window for its frame, whose size is unknown until it is shown. */
    private void fitOnce() {
        Scene scene = stage.getScene();
        boolean hasNormalFrame = scene.getY() > 0 && !stage.isMaximized() && !stage.isFullScreen();
        if (isFitted || !hasNormalFrame) {
            return;
        }
        isFitted = true;
        // If the frame is reported late, as on Wayland, the content gets the size that was meant for the whole window.
        if (Math.abs(scene.getHeight() - opening.height()) <= 1) {
            stage.setWidth(opening.width());
            stage.setHeight(opening.height());
        }
        // A window that opened maximized may be in the user's drag now.
        if (!opening.isMaximized() && !placement().spansScreens(opening)) {
            Screens.keepInside(stage);
        }
    }

    static void store(Stage stage, ObjectProperty<Optional<Bounds>> stored) {
        boolean isPlaced = !Double.isNaN(stage.getX());
        if (!isPlaced || stage.isIconified() || stage.isFullScreen()) {
            return;
        }
        WindowPlacement placement = placement();
        stored.set(Optional.of(placement.toStore(placement.opening(stored.get()), boundsOf(stage))));
    }

    private static Bounds boundsOf(Stage stage) {
        return new Bounds(stage.getX(), stage.getY(), stage.getWidth(), stage.getHeight(), stage.isMaximized());
    }

    private static WindowPlacement placement() {
        return new WindowPlacement(Stream.concat(Stream.of(Screen.getPrimary()), Screen.getScreens().stream())
                .map(Screen::getVisualBounds)
                .distinct()
                .toList());
    }
}
