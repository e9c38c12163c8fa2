package io.e3fx.node.peer;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Timeouts for futures that nearly always complete in time. Pending timeouts are checked together every 10 ms.
 * Thread-safe.
 *
 * <p>This is cheaper than {@link CompletableFuture#orTimeout}, which wakes a thread to set each timeout and again to
 * cancel it. Those wake-ups cost as much as a whole call over the loopback interface.
 */
public final class Timeouts {
    /** Runs a task after 10 ms on the JDK's timer thread, which {@code orTimeout} also uses. */
    private static final Executor NEXT_CHECK =
            CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS, Runnable::run);

    private final Executor nextCheck;
    private final Queue<Entry> entries = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    private record Entry(CompletableFuture<?> future, long endNanos, Runnable action) {}

    public Timeouts() {
        this(NEXT_CHECK);
    }

    Timeouts(Executor nextCheck) {
        this.nextCheck = nextCheck;
    }

    /** Fails {@code future} with a {@link TimeoutException} unless it completes in time. Returns the same future. */
    public <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, Duration timeout) {
        ifIncomplete(future, timeout, () -> future.completeExceptionally(new TimeoutException()));
        return future;
    }

    /** Runs {@code action}, which must not block, unless {@code future} completes in time. */
    public void ifIncomplete(CompletableFuture<?> future, Duration timeout, Runnable action) {
        if (!future.isDone()) {
            entries.add(new Entry(future, System.nanoTime() + timeout.toNanos(), action));
            schedule();
        }
    }

    private void schedule() {
        if (!entries.isEmpty() && isScheduled.compareAndSet(false, true)) {
            nextCheck.execute(this::check);
        }
    }

    private void check() {
        long now = System.nanoTime();
        try {
            for (var all = entries.iterator(); all.hasNext(); ) {
                Entry entry = all.next();
                if (entry.future.isDone()) {
                    all.remove();
                } else if (now - entry.endNanos >= 0) {
                    all.remove();
                    entry.action.run();
                }
            }
        } finally {
            isScheduled.set(false);
            schedule();
        }
    }
}
