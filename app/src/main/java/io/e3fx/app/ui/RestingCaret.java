package io.e3fx.app.ui;

import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.scene.Scene;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.skin.TextInputControlSkin;
import javafx.stage.Window;

/**
 * Makes the caret of the focused text field steady once it has not moved for ten seconds, as GTK does. JavaFX runs
 * sixty pulses a second while it blinks, and starts it again at the next input. Confined to the FX thread.
 */
public final class RestingCaret {

    private static final int BLINKING_SECONDS = 10;

    private record Place(TextInputControl field, int position, int textLength) {}

    private Optional<Place> place = Optional.empty();
    private int stillSeconds;

    /** Call once a second. */
    public void tick() {
        Optional<Place> now = currentPlace();
        if (!now.equals(place)) {
            place = now;
            stillSeconds = 0;
            return;
        }
        stillSeconds++;
        // Input that leaves the caret in its place also starts the animation, so this repeats.
        if (stillSeconds % BLINKING_SECONDS == 0) {
            now.map(Place::field).ifPresent(RestingCaret::rest);
        }
    }

    private static Optional<Place> currentPlace() {
        for (Window window : Window.getWindows()) {
            Scene scene = window.getScene();
            if (scene != null && scene.getFocusOwner() instanceof TextInputControl field && field.isFocused()) {
                return Optional.of(new Place(field, field.getCaretPosition(), field.getLength()));
            }
        }
        return Optional.empty();
    }

    /** Stopping the animation hides the caret. No public API shows it, so {@code window.options} opens the package. */
    private static void rest(TextInputControl field) {
        if (!(field.getSkin() instanceof TextInputControlSkin<?> skin)) {
            return;
        }
        try {
            Method isHidden = TextInputControlSkin.class.getDeclaredMethod("blinkProperty");
            isHidden.setAccessible(true);
            skin.setCaretAnimating(false);
            ((BooleanProperty) isHidden.invoke(skin)).set(false);
        } catch (ReflectiveOperationException | InaccessibleObjectException _) {
            // The caret keeps blinking.
        }
    }
}
