package io.e3fx.client.transport;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The source of time and threads. Tests inject one with a virtual clock. Thread-safe. */
public interface Scheduler extends InstantSource {

    /**
     * The system's clocks and daemon threads. They are platform threads, because a virtual thread that catches an
     * exception after it has waited can run compiled code that is no longer valid (JDK-8389310).
     */
    Scheduler SYSTEM = new Scheduler() {
        private final ExecutorService pool = Executors.newCachedThreadPool(threads("pooled"));

        @Override
        public Instant instant() {
            return Instant.now();
        }

        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public ThreadFactory threads(String name) {
            return Thread.ofPlatform().daemon().name(name).factory();
        }

        @Override
        public ExecutorService executor(String name) {
            return new PooledExecutor(name, pool, this);
        }

        @Override
        public <T> Optional<T> await(Duration timeout, TimedWait<T> wait) throws InterruptedException {
            return wait.poll(TimeUnit.NANOSECONDS.convert(timeout));
        }
    };

    /** An interruptible blocking call with a timeout, such as {@code BlockingQueue.poll}. */
    @FunctionalInterface
    interface TimedWait<T> {
        /**
         * Waits for a result. Returns empty on timeout, after which this method may be called again. Must not block if
         * the timeout is 0.
         */
        Optional<T> poll(long timeoutNanos) throws InterruptedException;
    }

    /** A monotonic clock, like {@link System#nanoTime}. */
    long nanoTime();

    ThreadFactory threads(String name);

    /** Runs a wait whose timeout is measured by this scheduler's clock. */
    <T> Optional<T> await(Duration timeout, TimedWait<T> wait) throws InterruptedException;

    /** Waits for the future to complete, normally or exceptionally. Returns false on timeout. */
    default boolean awaitDone(Duration timeout, Future<?> future) throws InterruptedException {
        TimedWait<Boolean> done = nanos -> {
            try {
                var _ = future.get(nanos, TimeUnit.NANOSECONDS);
                return Optional.of(true);
            } catch (ExecutionException _) {
                return Optional.of(true);
            } catch (TimeoutException _) {
                return Optional.empty();
            }
        };
        return await(timeout, done).isPresent();
    }

    default void sleep(Duration duration) throws InterruptedException {
        var _ = await(duration, nanos -> {
            Thread.sleep(Duration.ofNanos(nanos));
            return Optional.empty();
        });
    }

    /** The time that has passed since an earlier {@link #nanoTime}. */
    default Duration since(long startNanos) {
        return Duration.ofNanos(nanoTime() - startNanos);
    }

    default Thread start(String name, Runnable task) {
        Thread thread = threads(name).newThread(task);
        thread.start();
        return thread;
    }

    /** An executor that runs each task at once, on a thread of its own. The caller closes it. */
    default ExecutorService executor(String name) {
        return Executors.newThreadPerTaskExecutor(threads(name));
    }
}
