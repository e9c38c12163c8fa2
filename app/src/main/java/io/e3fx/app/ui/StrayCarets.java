package io.e3fx.app.ui;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javafx.application.Platform;
import javafx.beans.value.ObservableValue;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.skin.TextInputControlSkin;
import javafx.stage.Window;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/**
 * Stops the caret's animation in text fields without the focus. JavaFX starts it whenever the caret moves, as when a
 * field is cleared, and then runs sixty pulses a second for an invisible caret. Confined to the FX thread.
 */
public final class StrayCarets {

    private StrayCarets() {}

    /** Covers every window that is shown from now on. */
    public static Subscription install() {
        Map<Window, Subscription> followed = new HashMap<>();
        ListChangeListener<Window> listener = change -> {
            while (change.next()) {
                change.getRemoved()
                        .forEach(window ->
                                Optional.ofNullable(followed.remove(window)).ifPresent(Subscription::unsubscribe));
                change.getAddedSubList().forEach(window -> followed.put(window, follow(window)));
            }
        };
        Window.getWindows().addListener(listener);
        return () -> Window.getWindows().removeListener(listener);
    }

    private static Subscription follow(Window window) {
        ObservableValue<Node> owner = window.sceneProperty().flatMap(Scene::focusOwnerProperty);

        return owner.subscribe(StrayCarets::guard)
                .and(window.focusedProperty().subscribe((_, _) -> guardAll(window)))
                .and(() -> guardAll(window));
    }

    private static void guardAll(Window window) {
        if (window.getScene() != null) {
            window.getScene().getRoot().lookupAll(".text-input").forEach(StrayCarets::guard);
        }
    }

    private static void guard(@Nullable Node node) {
        if (!(node instanceof TextInputControl field)) {
            return;
        }
        // Run later, so that the skin's own listener comes first.
        Runnable check = () -> Platform.runLater(() -> stopIfStray(field));
        if (field.getProperties().put(StrayCarets.class, true) == null) {
            field.caretPositionProperty().subscribe((_, _) -> check.run());
            field.sceneProperty().subscribe((_, _) -> check.run());
        }
        check.run();
    }

    private static void stopIfStray(TextInputControl field) {
        boolean isShowing = Optional.ofNullable(field.getScene())
                .map(Scene::getWindow)
                .filter(Window::isShowing)
                .isPresent();
        if (!(isShowing && field.isFocused()) && field.getSkin() instanceof TextInputControlSkin<?> skin) {
            skin.setCaretAnimating(false);
        }
    }
}
