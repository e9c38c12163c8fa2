package io.e3fx.app;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;

/** Waits for rendered frames, which layout, CSS and animations depend on. */
public final class Frames {

    private Frames() {}

    /** Blocks until {@code count} more frames have been rendered. */
    public static void await(int count) throws InterruptedException {
        CountDownLatch left = new CountDownLatch(count);
        AnimationTimer timer = new AnimationTimer() {
            @Override
            public void handle(long nowNanos) {
                left.countDown();
            }
        };
        Platform.runLater(timer::start);
        if (!left.await(30, TimeUnit.SECONDS)) {
            throw new IllegalStateException("the screen stands still");
        }
        Platform.runLater(timer::stop);
    }
}
