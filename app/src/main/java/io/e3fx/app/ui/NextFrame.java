package io.e3fx.app.ui;

import javafx.animation.AnimationTimer;

/** Runs an action once, before the next frame. Confined to the FX thread. */
public final class NextFrame extends AnimationTimer {

    private final Runnable action;

    public NextFrame(Runnable action) {
        this.action = action;
    }

    @Override
    public void handle(long nowNanos) {
        stop();
        action.run();
    }
}
