package io.e3fx.app;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import javafx.application.Platform;

/**
 * Measures UI responsiveness. A stall is the time that work, such as a key press, waits for the FX thread. It includes
 * the time for events, earlier actions, the pulse with its layout, and CPU scheduling.
 *
 * <p>Every millisecond, the meter posts an empty action and measures how long it waits. Only one action is pending at a
 * time, so a long stall causes missed samples. The meter fills these in, so that the percentiles weight a stall by its
 * duration.
 *
 * <p>Call {@code start()}, run the scenario on any thread but the FX thread, then call {@code stop()}.
 */
public final class StallMeter {

    private static final long PERIOD_NANOS = 1_000_000;

    /**
     * Once a stall has lasted this long, the meter samples the FX thread's stack. The threshold is well below a delay
     * that users notice.
     */
    private static final Duration STACK_SAMPLE_THRESHOLD = Duration.ofMillis(25);

    /** The width of a histogram bucket. */
    private static final long BUCKET_NANOS = 100_000;

    /**
     * The number of histogram buckets, enough for 60 seconds. Longer waits count in the last bucket, because the exact
     * length of a hang is irrelevant.
     */
    private static final int BUCKETS = (int) (TimeUnit.SECONDS.toNanos(60) / BUCKET_NANOS);

    private static final int FRAMES = 80;

    private final long[] counts = new long[BUCKETS];
    private final CountDownLatch started = new CountDownLatch(1);
    private final Thread fxThread;
    private final Thread thread;
    private long longestNanos;
    private String where = "";
    private volatile boolean isStopped;

    StallMeter() {
        this.fxThread = fxThread();
        this.thread = Thread.ofPlatform().name("stall-meter").daemon().unstarted(this::measure);
    }

    /** Starts the meter, and returns once it is measuring. */
    public static StallMeter start() {
        StallMeter meter = new StallMeter();
        meter.thread.start();
        await(meter.started);
        return meter;
    }

    /** Waits for any current stall to end, stops the meter, and returns the results. */
    public Stalls stop() {
        isStopped = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while measuring", e);
        }
        return stalls();
    }

    /** Waits until the FX thread has run everything queued so far. */
    public static void settle() {
        CountDownLatch done = new CountDownLatch(1);
        Platform.runLater(done::countDown);
        await(done);
    }

    /** Returns the heap usage in bytes after a garbage collection. Call it while the app is idle. */
    public static long usedBytes() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private void measure() {
        while (!isStopped) {
            long dueNanos = sample();
            started.countDown();
            LockSupport.parkNanos(dueNanos - System.nanoTime());
        }
    }

    /** Takes one sample, and returns the {@link System#nanoTime} at which the next one is due. */
    long sample() {
        long posted = System.nanoTime();
        CountDownLatch taken = new CountDownLatch(1);
        long[] ran = new long[1];
        Platform.runLater(() -> {
            ran[0] = System.nanoTime();
            taken.countDown();
        });
        watch(taken);
        record(ran[0] - posted);
        return posted + PERIOD_NANOS;
    }

    private void watch(CountDownLatch taken) {
        try {
            if (taken.await(STACK_SAMPLE_THRESHOLD.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
            long from = System.nanoTime();
            StackTraceElement[] seen = fxThread.getStackTrace();
            taken.await();
            long waited = System.nanoTime() - from + STACK_SAMPLE_THRESHOLD.toNanos();
            if (waited > longestNanos) {
                where = text(seen);
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("nobody interrupts the meter", e);
        }
    }

    private synchronized void record(long waitedNanos) {
        longestNanos = Math.max(longestNanos, waitedNanos);
        for (long left = waitedNanos; left > 0; left -= PERIOD_NANOS) {
            counts[(int) Math.min(left / BUCKET_NANOS, BUCKETS - 1)]++;
        }
    }

    synchronized Stalls stalls() {
        long samples = Arrays.stream(counts).sum();
        long above = samples / 1000;
        int place = BUCKETS - 1;
        while (place > 0 && above - counts[place] >= 0) {
            above -= counts[place];
            place--;
        }
        long percentileNanos = Math.min((place + 1) * BUCKET_NANOS, longestNanos);
        return new Stalls(samples, Duration.ofNanos(longestNanos), Duration.ofNanos(percentileNanos), where);
    }

    private static String text(StackTraceElement[] frames) {
        return List.of(frames).stream()
                .limit(FRAMES)
                .map(StackTraceElement::toString)
                .collect(Collectors.joining("\n"));
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while measuring", e);
        }
    }

    private static Thread fxThread() {
        CompletableFuture<Thread> found = new CompletableFuture<>();
        Platform.runLater(() -> found.complete(Thread.currentThread()));
        try {
            return found.get(10, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while measuring", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("there is no FX thread", e);
        }
    }
}
