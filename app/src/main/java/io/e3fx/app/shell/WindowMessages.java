package io.e3fx.app.shell;

import io.e3fx.app.page.WindowHost;
import io.e3fx.app.ui.ClipboardText;
import io.e3fx.app.ui.Texts;
import java.util.Optional;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.stage.Window;

/** Shows messages as toasts. Confined to the FX thread. */
class WindowMessages implements WindowHost {

    private final Window window;
    private final Toasts toasts;
    private final Texts texts;

    WindowMessages(Window window, Toasts toasts, Texts texts) {
        this.window = window;
        this.toasts = toasts;
        this.texts = texts;
    }

    /** The cluster that the messages are about, while the user could take them for another's. */
    Optional<String> clusterName() {
        return Optional.empty();
    }

    /** Whether the action of a toast that is shown now can still run. */
    ObservableValue<Boolean> offersActions() {
        return new SimpleBooleanProperty(true);
    }

    private Toasts.Message named(String text) {
        return new Toasts.Message(text, this::clusterName, offersActions());
    }

    @Override
    public void toast(String message) {
        toasts.showSuccess(named(message));
    }

    @Override
    public void toastWithAction(String message, String action, Runnable run, ObservableValue<Boolean> isDone) {
        toasts.showSuccess(named(message), action, run, isDone);
    }

    @Override
    public void advise(String message) {
        toasts.advise(named(message));
    }

    @Override
    public void advise(String message, String action, Runnable run, ObservableValue<Boolean> isDone) {
        toasts.advise(named(message), action, run, isDone);
    }

    @Override
    public void warn(String message) {
        toasts.warn(named(message));
    }

    @Override
    public void warn(String message, String action, Runnable run) {
        toasts.warn(named(message), action, run);
    }

    @Override
    public void copy(String text, String what) {
        ClipboardText.copy(text);
        toast(texts.get("copied", what));
    }

    @Override
    public Window window() {
        return window;
    }
}
