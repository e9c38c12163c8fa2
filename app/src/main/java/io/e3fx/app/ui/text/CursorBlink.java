package io.e3fx.app.ui.text;

import io.e3fx.app.ui.Ticker;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import javafx.scene.Node;

/** Blinks the cursor in editable text. Confined to the FX thread. */
final class CursorBlink {

    private static final Duration HALF_PERIOD = Duration.ofMillis(530);

    private final Node caret;
    private final Ticker blinking;

    CursorBlink(Node caret) {
        this.caret = caret;
        caret.setVisible(false);
        blinking = new Ticker(Scheduler.SYSTEM, HALF_PERIOD, () -> caret.setVisible(!caret.isVisible()));
    }

    /** Shows the cursor, steady or blinking, or hides it. */
    void show(boolean isShown, boolean isBlinking) {
        blinking.stop();
        caret.setVisible(isShown);
        if (isShown && isBlinking) {
            blinking.play();
        }
    }

    void stop() {
        blinking.stop();
    }
}
