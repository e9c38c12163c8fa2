package io.e3fx.app.keys.editor;

import io.e3fx.app.ui.Ticker;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;

/**
 * Lets a view keep its content for the first moments of a read, so that it does not flicker between two keys. Selecting
 * yet another key does not extend the delay. Confined to the FX thread.
 */
final class LoadingDelay {

    private static final Duration DELAY = Duration.ofMillis(150);

    private final Ticker timer;
    private boolean hasElapsed;

    /** Creates a delay that runs {@code redraw} when it has elapsed. */
    LoadingDelay(Scheduler scheduler, Runnable redraw) {
        timer = new Ticker(scheduler, DELAY, () -> {
            hasElapsed = true;
            redraw.run();
        });
    }

    /** Follows the state that is about to be drawn, and returns whether the view should wait instead. */
    boolean defers(EditState state) {
        boolean isLoading = state instanceof EditState.Loading;
        if (!isLoading) {
            hasElapsed = false;
        }
        boolean isWaiting = isLoading && !hasElapsed;
        timer.setPlaying(isWaiting);
        return isWaiting;
    }

    void stop() {
        timer.stop();
    }
}
