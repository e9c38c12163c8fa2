package io.e3fx.app.ui;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Retries;
import io.e3fx.client.transport.Scheduler;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.util.Subscription;

/**
 * Runs blocking work on virtual threads and delivers the result through the mailbox. An exception other than
 * {@link EtcdException} is a bug and goes to the uncaught exception handler. Thread-safe.
 */
public final class Background {

    private final Executor executor;
    private final FxMailbox mailbox;

    public Background(Executor executor, FxMailbox mailbox) {
        this.executor = executor;
        this.mailbox = mailbox;
    }

    public Scheduler scheduler() {
        return mailbox.scheduler();
    }

    /** Runs the work in the background and passes its result to {@code done} on the FX thread. */
    public <T> void run(Supplier<T> work, Consumer<? super T> done) {
        execute(() -> {
            T result = work.get();
            mailbox.post(() -> done.accept(result));
        });
    }

    /**
     * Sends requests in the background, and calls {@code done} or {@code failed} on the FX thread.
     *
     * @return a handle that interrupts the work and discards its result
     */
    public <T> Subscription request(
            Retries.Call<T> work, Consumer<? super T> done, Consumer<? super EtcdException> failed) {
        return runInterruptibly(() -> callback(work, done, failed), Runnable::run);
    }

    /**
     * Like {@link #request}, for one round of a poll.
     *
     * @param ended runs on the FX thread before the other callbacks, even after an unexpected exception, so that the
     *     next round can start
     */
    public <T> void poll(
            Retries.Call<T> work, Runnable ended, Consumer<? super T> done, Consumer<? super EtcdException> failed) {
        run(
                () -> {
                    try {
                        return callback(work, done, failed);
                    } catch (RuntimeException bug) {
                        mailbox.post(ended);
                        throw bug;
                    }
                },
                callback -> {
                    ended.run();
                    callback.run();
                });
    }

    private static <T> Runnable callback(
            Retries.Call<T> work, Consumer<? super T> done, Consumer<? super EtcdException> failed) {
        try {
            T result = work.call();
            return () -> done.accept(result);
        } catch (EtcdException failure) {
            return () -> failed.accept(failure);
        } catch (InterruptedException _) {
            // Run neither callback, because the request was cancelled or the app is exiting.
            return () -> {};
        }
    }

    /**
     * Runs cancellable work in the background. An exception goes to the uncaught exception handler unless the work was
     * cancelled.
     *
     * @return a handle that interrupts the work and discards its result
     */
    public <T> Subscription runInterruptibly(Callable<T> work, Consumer<? super T> done) {
        AtomicBoolean isWanted = new AtomicBoolean(true);
        FutureTask<Boolean> task =
                new FutureTask<>(() -> {
                    T result = work.call();
                    mailbox.post(() -> {
                        if (isWanted.get()) {
                            done.accept(result);
                        }
                    });
                    return true;
                }) {
                    @Override
                    protected void setException(Throwable failure) {
                        super.setException(failure);
                        if (!isCancelled()) {
                            Thread thread = Thread.currentThread();
                            thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
                        }
                    }
                };
        execute(task);
        return () -> {
            isWanted.set(false);
            task.cancel(true);
        };
    }

    private void execute(Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException _) {
            // The app is exiting, so drop the task. This is expected, because queued callbacks can still submit work
            // after the executor has shut down.
        }
    }

    public FxMailbox mailbox() {
        return mailbox;
    }
}
