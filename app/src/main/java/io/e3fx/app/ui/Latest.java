package io.e3fx.app.ui;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Retries;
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
    private Subscription inFlight = Subscription.EMPTY;

    public Latest(Background background) {
        this.background = background;
    }

    /** Cancels the previous task and starts this one. */
    public <T> void run(Callable<T> work, Consumer<? super T> done) {
        run(Duration.ZERO, work, done);
    }

    /** Starts the task after the {@code debounce} period, unless another task replaces it first. */
    public <T> void run(Duration debounce, Callable<T> work, Consumer<? super T> done) {
        cancel();
        inFlight = background.runInterruptibly(
                () -> {
                    pause(debounce);
                    return work.call();
                },
                result -> deliver(result, done));
    }

    /** Like {@link #run}, for work that sends requests. */
    public <T> void request(Retries.Call<T> work, Consumer<? super T> done, Consumer<? super EtcdException> failed) {
        request(Duration.ZERO, work, done, failed);
    }

    public <T> void request(
            Duration debounce, Retries.Call<T> work, Consumer<? super T> done, Consumer<? super EtcdException> failed) {
        cancel();
        inFlight = background.request(
                () -> {
                    pause(debounce);
                    return work.call();
                },
                result -> deliver(result, done),
                failure -> deliver(failure, failed));
    }

    private void pause(Duration debounce) throws InterruptedException {
        if (debounce.isPositive()) {
            background.scheduler().sleep(debounce);
        }
    }

    private <T> void deliver(T result, Consumer<? super T> receiver) {
        inFlight = Subscription.EMPTY;
        receiver.accept(result);
    }

    public void cancel() {
        inFlight.unsubscribe();
        inFlight = Subscription.EMPTY;
    }
}
