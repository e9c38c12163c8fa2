package io.e3fx.testkit;

import io.e3fx.client.EtcdError;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.v2.V2Error;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * A scheduler whose clock moves only when a test advances it. It tracks its threads, so that a test can wait until all
 * of them are idle. Timers fire one at a time, each after the work of the previous one has settled.
 *
 * <p>A timed wait on a thread that this scheduler did not create, such as the test's own, advances the clock instead of
 * blocking. A thread that waits for a real socket or process counts as idle. A thread that waits for a monitor counts
 * as busy, so code must not hold a monitor across a request.
 */
public final class VirtualScheduler implements Scheduler, AutoCloseable {

    private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");

    /** How long, in real time, threads may stay busy before the test counts as hung. */
    private static final Duration MAX_BUSY = Duration.ofSeconds(60);

    /** How long, in virtual time, {@link #call} waits for its work; longer than any retry loop. */
    private static final Duration MAX_CALL = Duration.ofHours(1);

    private static final long MIN_SCAN_PAUSE_NANOS = 50_000;

    /** The pause grows to this, so that scanning does not take the CPU from the threads that it waits for. */
    private static final long MAX_SCAN_PAUSE_NANOS = 2_000_000;

    private static final VirtualThreadSchedulerMXBean CARRIERS =
            ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);

    static {
        // Load both implementations of EtcdError now, because of JDK-8389310. If the second one were loaded during a
        // request, a waiting virtual thread could enter a catch block that was compiled for only the first one, and
        // would throw IncompatibleClassChangeError.
        var _ = EtcdError.readOnly();
        var _ = new V2Error(400, 0, "", Optional.empty(), OptionalLong.empty());
    }

    private record Timer(long dueNanos, long sequence, Runnable action) {}

    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final NavigableSet<Timer> timers = new ConcurrentSkipListSet<>(
            Comparator.comparingLong(Timer::dueNanos).thenComparingLong(Timer::sequence));
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final AtomicLong activity = new AtomicLong();
    private final AtomicLong nanos = new AtomicLong();
    private final Set<Future<?>> foreignWork = ConcurrentHashMap.newKeySet();
    private volatile Runnable flush = () -> {};
    private volatile Thread.UncaughtExceptionHandler handler = (_, failure) -> failures.add(failure);
    private volatile boolean isClosed;

    /** Replaces the handler that fails the test, for a test that expects uncaught exceptions. */
    public void onUncaughtException(Thread.UncaughtExceptionHandler expected) {
        handler = expected;
    }

    @Override
    public Instant instant() {
        return START.plusNanos(nanos.get());
    }

    @Override
    public long nanoTime() {
        return nanos.get();
    }

    @Override
    public ThreadFactory threads(String name) {
        return task -> {
            Thread thread = Thread.ofVirtual()
                    .name(name)
                    .uncaughtExceptionHandler((failed, failure) -> handler.uncaughtException(failed, failure))
                    .unstarted(() -> run(task));
            threads.add(thread);
            activity.incrementAndGet();
            return thread;
        };
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error failure) {
            handler.uncaughtException(Thread.currentThread(), failure);
        } finally {
            activity.incrementAndGet();
            threads.remove(Thread.currentThread());
        }
    }

    @Override
    public <T> Optional<T> await(Duration timeout, TimedWait<T> wait) throws InterruptedException {
        if (isClosed) {
            throw new InterruptedException("the test has ended");
        }
        if (!timeout.isPositive()) {
            return wait.poll(0);
        }
        return threads.contains(Thread.currentThread()) ? block(timeout, wait) : drive(timeout, wait);
    }

    /**
     * Runs a blocking wait, which a timer interrupts on timeout. No other interrupt can race with the timer's, because
     * timers fire only while all threads are idle.
     */
    private <T> Optional<T> block(Duration timeout, TimedWait<T> wait) throws InterruptedException {
        Timer timer = add(timeout, Thread.currentThread()::interrupt);
        try {
            return wait.poll(MAX_CALL.toNanos());
        } catch (InterruptedException e) {
            if (timers.contains(timer)) {
                throw e;
            }
            return wait.poll(0);
        } finally {
            timers.remove(timer);
        }
    }

    private <T> Optional<T> drive(Duration timeout, TimedWait<T> wait) throws InterruptedException {
        long endNanos = nanos.get() + timeout.toNanos();
        Optional<T> result = wait.poll(0);
        while (result.isEmpty()) {
            awaitIdle();
            result = wait.poll(0);
            if (result.isEmpty() && !fireNext(endNanos)) {
                break;
            }
        }
        return result;
    }

    /** Runs the action after a delay, on the thread that advances the clock. */
    public void schedule(Duration delay, Runnable action) {
        add(delay, action);
    }

    private Timer add(Duration delay, Runnable action) {
        Timer timer = new Timer(nanos.get() + delay.toNanos(), activity.incrementAndGet(), action);
        timers.add(timer);
        return timer;
    }

    /**
     * Makes {@link #settle} also wait for an event loop, such as the FX thread.
     *
     * @param drain blocks until the loop has run all queued tasks
     * @return an executor that posts to the loop until the test ends
     */
    public Executor track(Executor loop, Runnable drain) {
        flush = drain;
        return task -> {
            activity.incrementAndGet();
            loop.execute(() -> {
                if (!isClosed) {
                    task.run();
                }
            });
        };
    }

    /** Makes {@link #settle} wait for work on a thread that this scheduler did not create. */
    void track(CompletableFuture<?> work) {
        foreignWork.add(work);
        var _ = work.whenComplete((_, _) -> {
            activity.incrementAndGet();
            foreignWork.remove(work);
        });
    }

    /**
     * Waits until all threads are idle, so that nothing more can happen until the clock advances.
     *
     * @throws AssertionError if a thread has had an uncaught exception
     */
    public void settle() {
        long deadlineNanos = System.nanoTime() + MAX_BUSY.toNanos();
        long before;
        long after = awaitIdle();
        do {
            before = after;
            flush.run();
            after = awaitIdle();
            checkHang(deadlineNanos);
        } while (after != before);
        Throwable failure = failures.poll();
        if (failure != null) {
            throw new AssertionError("uncaught exception: " + failure, failure);
        }
    }

    /** Moves the clock forward, calling {@link #settle} before and after each timer fires. */
    public void advance(Duration duration) {
        long endNanos = nanos.get() + duration.toNanos();
        do {
            settle();
        } while (fireNext(endNanos));
    }

    /** Starts blocking work on another thread, then calls {@link #settle}. */
    public <T> Future<T> submit(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        start("test", task);
        settle();
        return task;
    }

    /** Runs blocking work that starts threads of its own, and advances the clock until the work completes. */
    public <T> T call(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        start("test", task);
        try {
            if (!awaitDone(MAX_CALL, task)) {
                throw new AssertionError("the call does not return\n" + stacks(_ -> true));
            }
            return task.get();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException unchecked
                    ? unchecked
                    : new CompletionException(e.getCause());
        }
    }

    /**
     * Fires the next timer that is due by {@code endNanos}. If there is none, moves the clock to {@code endNanos} and
     * returns false.
     */
    private boolean fireNext(long endNanos) {
        Timer next = timers.stream()
                .findFirst()
                .filter(timer -> timer.dueNanos() <= endNanos)
                .orElse(null);
        nanos.accumulateAndGet(next == null ? endNanos : next.dueNanos(), Math::max);
        if (next != null && timers.remove(next)) {
            next.action().run();
        }
        return next != null;
    }

    /**
     * Waits until all threads are idle. This takes two checks, because each can miss a busy thread.
     *
     * <p>The first check scans the thread states. It sees a virtual thread as soon as that thread is woken. But the
     * scan is not atomic, so it can miss threads that wake each other.
     *
     * <p>The second check counts the busy carrier threads. It is atomic, but misses threads that wait for a monitor.
     *
     * @return the value of the activity counter when all threads were idle
     */
    private long awaitIdle() {
        int ownCarriers = Thread.currentThread().isVirtual() ? 1 : 0;
        long deadlineNanos = System.nanoTime() + MAX_BUSY.toNanos();
        long pauseNanos = MIN_SCAN_PAUSE_NANOS;
        while (true) {
            long before = activity.get();
            if (isIdle()
                    && CARRIERS.getMountedVirtualThreadCount() <= ownCarriers
                    && isIdle()
                    && activity.get() == before) {
                return before;
            }
            checkHang(deadlineNanos);
            LockSupport.parkNanos(pauseNanos);
            pauseNanos = Math.min(pauseNanos * 5 / 4, MAX_SCAN_PAUSE_NANOS);
        }
    }

    private boolean isIdle() {
        return foreignWork.isEmpty() && threads.stream().noneMatch(VirtualScheduler::isBusy);
    }

    private static boolean isBusy(Thread thread) {
        Thread.State state = thread.getState();
        return state == Thread.State.RUNNABLE || state == Thread.State.BLOCKED;
    }

    private void checkHang(long deadlineNanos) {
        if (System.nanoTime() - deadlineNanos > 0) {
            throw new AssertionError("the threads do not settle\n" + stacks(VirtualScheduler::isBusy));
        }
    }

    private String stacks(Predicate<Thread> filter) {
        return threads.stream()
                .filter(filter)
                .map(thread -> Stream.of(thread.getStackTrace())
                        .map(frame -> "\n    " + frame)
                        .collect(Collectors.joining("", thread.toString(), "\n")))
                .collect(Collectors.joining());
    }

    /**
     * Interrupts the remaining threads and waits until they have ended or are idle. File operations can outlast an
     * interrupt, and JUnit deletes the test's temporary folder next.
     */
    @Override
    public void close() {
        interruptAll();
        // An interrupted call may never complete the future that tracks it.
        foreignWork.clear();
        var _ = awaitIdle();
    }

    /** Ends the test without waiting. */
    void interruptAll() {
        isClosed = true;
        threads.forEach(Thread::interrupt);
    }
}
