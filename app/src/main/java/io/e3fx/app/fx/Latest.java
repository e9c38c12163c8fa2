package io.e3fx.app.fx;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import javafx.util.Subscription;

/**
 * Runs one background task at a time: a new task interrupts the previous one and discards its result. Confined to the
 * FX thread.
 */
public final class Latest {

    private final Background background;
    private Subscription underWay = Subscription.EMPTY;

    public Latest(Background background) {
        this.background = background;
    }

    /** Cancels the previous task and starts this one. */
    public <T> void run(Callable<T> work, Consumer<? super T> done) {
        run(Duration.ZERO, work, done);
    }

    /** Starts the task after the {@code quiet} period, unless another task replaces it first. */
    public <T> void run(Duration quiet, Callable<T> work, Consumer<? super T> done) {
        cancel();
        underWay = background.runInterruptibly(
                () -> {
                    if (quiet.isPositive()) {
                        background.scheduler().sleep(quiet);
                    }
                    return work.call();
                },
                result -> {
                    underWay = Subscription.EMPTY;
                    done.accept(result);
                });
    }

    public void cancel() {
        underWay.unsubscribe();
        underWay = Subscription.EMPTY;
    }
}
