package io.e3fx.app.shell;

import io.e3fx.app.ui.Dialogs;
import java.util.function.BooleanSupplier;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Tab;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.KeyEvent;
import javafx.stage.Window;

/**
 * Decides whether a tab that took time to open may be selected. The user no longer waits for it after selecting or
 * requesting another tab, or after typing. Confined to the FX thread.
 */
final class TabRequests {

    private final Window window;
    private long actionCount;

    TabRequests(Window window, ObservableValue<Tab> selected) {
        this.window = window;
        selected.subscribe((_, _) -> actionCount++);
        window.addEventFilter(InputMethodEvent.INPUT_METHOD_TEXT_CHANGED, input -> typed(input.getCommitted()));
        window.addEventFilter(KeyEvent.KEY_TYPED, key -> typed(key.isShortcutDown() ? "" : key.getCharacter()));
    }

    /** Starts a request. The result says whether the user still waits for it, and has no dialog open. */
    BooleanSupplier start() {
        BooleanSupplier isAwaited = startAtLaunch();
        return () -> isAwaited.getAsBoolean() && !Dialogs.isAnyOpen(window);
    }

    /** Like {@link #start}, but ignores dialogs, because other tabs ask for their passwords meanwhile. */
    BooleanSupplier startAtLaunch() {
        long request = ++actionCount;
        return () -> actionCount == request;
    }

    /** Ignores keys such as Enter and Space, which may have made the request. */
    private void typed(String text) {
        if (text.codePoints().anyMatch(Character::isLetterOrDigit)) {
            actionCount++;
        }
    }
}
