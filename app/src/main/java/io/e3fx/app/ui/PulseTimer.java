package io.e3fx.app.ui;

import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import javafx.beans.binding.Bindings;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.util.Subscription;

/**
 * Slows JavaFX's pulse timer while the app is minimized. On GTK, JavaFX never pauses this timer, and its sixty wake-ups
 * a second cost as much as the rest of an idle app. There is no public API, so this needs the packages that {@code
 * window.options} opens, and otherwise does nothing. Confined to the FX thread.
 */
public final class PulseTimer {

    /** The timer must not stop, because {@link FxMailbox} delivers on pulses. */
    private static final int SLOW_MILLIS = 250;

    private PulseTimer() {}

    /** Slows the timer while the stage is minimized and no other window is open. */
    public static Subscription slowWhileMinimized(Stage stage) {
        return stage.iconifiedProperty()
                .and(Bindings.size(Window.getWindows()).isEqualTo(1))
                .subscribe((_, isIdle) -> setSlow(isIdle));
    }

    private static void setSlow(boolean isSlow) {
        try {
            Object toolkit = Class.forName("com.sun.javafx.tk.Toolkit")
                    .getMethod("getToolkit")
                    .invoke(null);
            Object timer = read(toolkit, "pulseTimer");
            Object usualMillis = read(toolkit, "PULSE_INTERVAL");
            if (timer.getClass().getSimpleName().equals("GtkTimer")) {
                // Starting a running timer stops it first.
                timer.getClass().getMethod("start", int.class).invoke(timer, isSlow ? SLOW_MILLIS : usualMillis);
            }
        } catch (ReflectiveOperationException | InaccessibleObjectException _) {
            // The timer keeps its usual rate.
        }
    }

    private static Object read(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
