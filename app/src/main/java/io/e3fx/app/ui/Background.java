package io.e3fx.app.ui;

import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.changes.OpenChange;
import io.e3fx.client.DefectException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Defects;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.keyspace.task.ChangeId;
import java.lang.ref.WeakReference;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.util.Subscription;

/**
 * Runs blocking work on other threads and delivers the result through the mailbox. Anything that the work throws, other
 * than an {@link EtcdException}, is a defect and goes to the uncaught exception handler. The methods that take {@code
 * failed} also report a defect as a failure; use one of them whenever something waits for the outcome. Thread-safe.
 */
public final class Background {

    private final Executor executor;
    private final FxMailbox mailbox;
    private final Supplier<Consumer<EtcdException>> readObserver;
    private final WriteGate gate = new WriteGate();

    public Background(Executor executor, FxMailbox mailbox) {
        this(executor, mailbox, () -> _ -> {});
    }

    private Background(Executor executor, FxMailbox mailbox, Supplier<Consumer<EtcdException>> readObserver) {
        this.readObserver = readObserver;
        this.executor = executor;
        this.mailbox = mailbox;
    }

    /**
     * Returns a copy that calls {@code observer} when a {@link #request} starts. If the request fails, the returned
     * consumer runs on the FX thread, after the request's own callback.
     */
    public Background observingReads(Supplier<Consumer<EtcdException>> observer) {
        return new Background(executor, mailbox, observer);
    }

    /** The gate that each {@link #change} passes. A copy has its own, so each page has one. */
    public WriteGate gate() {
        return gate;
    }

    /** Returns a copy for a {@link #change} that only reads the cluster, such as saving a snapshot or signing in. */
    public Background withoutGate() {
        return new Background(executor, mailbox, readObserver);
    }

    public Scheduler scheduler() {
        return mailbox.scheduler();
    }

    /** Runs work that nothing waits for, and passes its result to {@code done} on the FX thread. */
    public <T> void run(Supplier<T> work, Consumer<? super T> done) {
        execute(() -> {
            T result = work.get();
            mailbox.post(() -> done.accept(result));
        });
    }

    /**
     * Runs work that changes nothing in the cluster, and calls {@code done} or {@code failed} on the FX thread.
     *
     * @return a handle that interrupts the work and discards its result
     */
    public <T> Subscription request(
            Retries.Call<T> work, Consumer<? super T> done, Consumer<? super EtcdException> failed) {
        Consumer<EtcdException> observer = readObserver.get();
        Consumer<EtcdException> observed = failure -> {
            failed.accept(failure);
            observer.accept(failure);
        };
        return start(() -> callback(work, done, observed), defect -> failed.accept(DefectException.inRead(defect)));
    }

    /**
     * Like {@link #request}, for work that changes a cluster. It passes the {@link #gate}, which logs it. After a defect,
     * its outcome is unknown.
     */
    public <T> void change(
            ChangeIntent<T> intent,
            Retries.Call<T> work,
            Consumer<? super T> done,
            Consumer<? super EtcdException> failed) {
        change(gate.newChange(), intent, work, done, failed);
    }

    /** Makes a change whose ID is needed beforehand, as for a task. */
    public <T> void change(
            ChangeId id,
            ChangeIntent<T> intent,
            Retries.Call<T> work,
            Consumer<? super T> done,
            Consumer<? super EtcdException> failed) {
        gate.admit(
                () -> {
                    OpenChange log = gate.log(id, intent.kind(), intent.subject());
                    var _ = start(
                            () -> callback(() -> logged(id, intent, work, log), done, failed),
                            defect -> failed.accept(DefectException.inWrite(defect)));
                },
                failed);
    }

    /** Changes something other than a page's cluster, such as a file. A page's gate can only log that something was sent. */
    public <T> void change(Retries.Call<T> work, Consumer<? super T> done, Consumer<? super EtcdException> failed) {
        change(
                new ChangeIntent<T>(ChangeKind.OTHER, "", _ -> ChangeResult.of(ChangeResult.Outcome.SENT)),
                work,
                done,
                failed);
    }

    /** Logs on the work's thread, because the FX thread runs no callback once the app is exiting. */
    private static <T> T logged(ChangeId id, ChangeIntent<T> intent, Retries.Call<T> work, OpenChange log)
            throws EtcdException, InterruptedException {
        ChangeResult result = ChangeResult.of(ChangeResult.Outcome.UNKNOWN);
        try {
            log.awaitBegun();
            T value = id.call(work);
            result = intent.result().apply(value);
            return value;
        } catch (EtcdException failure) {
            result = ChangeResult.of(failure);
            throw failure;
        } finally {
            log.accept(result);
        }
    }

    /** Like {@link #change}, for one write. */
    public void write(
            ChangeIntent<WriteOutcome> intent, Retries.Call<WriteOutcome> work, Consumer<? super WriteOutcome> done) {
        change(intent, work, done, failure -> done.accept(WriteOutcome.of(failure)));
    }

    /**
     * Like {@link #request}, for one round of a poll.
     *
     * @param ended runs on the FX thread before the other callbacks, so that the next round can start
     */
    public <T> void poll(
            Retries.Call<T> work, Runnable ended, Consumer<? super T> done, Consumer<? super EtcdException> failed) {
        var _ = request(
                work,
                result -> {
                    ended.run();
                    done.accept(result);
                },
                failure -> {
                    ended.run();
                    failed.accept(failure);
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
     * Like {@link #run}, for cancellable work.
     *
     * @return a handle that interrupts the work and discards its result
     */
    public <T> Subscription runInterruptibly(Callable<T> work, Consumer<? super T> done) {
        return start(
                () -> {
                    T result = work.call();
                    return () -> done.accept(result);
                },
                _ -> {});
    }

    /** Runs the work, and then either the callback that it returns or {@code crashed} on the FX thread. */
    private Subscription start(Callable<Runnable> work, Consumer<Throwable> crashed) {
        AtomicBoolean isWanted = new AtomicBoolean(true);
        Consumer<Runnable> deliver = callback -> mailbox.post(() -> {
            if (isWanted.get()) {
                callback.run();
            }
        });
        FutureTask<Boolean> task =
                new FutureTask<>(() -> {
                    deliver.accept(work.call());
                    return true;
                }) {
                    @Override
                    protected void setException(Throwable failure) {
                        super.setException(failure);
                        if (!isCancelled()) {
                            deliver.accept(() -> crashed.accept(failure));
                            Defects.report(failure);
                        }
                    }
                };
        execute(task);
        // The handle may outlive the page that the callbacks refer to. The executor holds an unfinished task.
        WeakReference<FutureTask<Boolean>> unfinished = new WeakReference<>(task);
        return () -> {
            isWanted.set(false);
            FutureTask<Boolean> running = unfinished.get();
            if (running != null) {
                running.cancel(true);
            }
        };
    }

    /** Runs work that has no result, such as closing a large temporary file. */
    public void execute(Runnable task) {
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
