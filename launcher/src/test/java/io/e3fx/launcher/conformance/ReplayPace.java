package io.e3fx.launcher.conformance;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Measures how far a replay falls behind the timing of its recording. TTLs run in real time, so a slow replay gets
 * different responses even from a correct server. Confined to one thread.
 */
final class ReplayPace {

    /**
     * How far a replay may fall behind its recording. The most time-sensitive recording, ttl-renewed-survives, fails at
     * a lag of 0.6 s.
     */
    private static final Duration MAX_LAG = Duration.ofMillis(500);

    private static final int MAX_REPLAYS = 3;

    private final LongSupplier nanoTime;
    private long waitedNanos;

    /** Replays steps of a recording, and returns how the actual responses differ from the recorded ones. */
    @FunctionalInterface
    interface Steps {
        List<String> play() throws InterruptedException;
    }

    ReplayPace(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Plays a recording that depends on TTLs. Retries if the responses differ and the replay ran too slowly. */
    List<String> playOnSchedule(Steps recording) throws InterruptedException {
        for (int replay = 1; ; replay++) {
            waitedNanos = 0;
            long startNanos = nanoTime.getAsLong();
            List<String> differences = recording.play();
            Duration lag = Duration.ofNanos(nanoTime.getAsLong() - startNanos - waitedNanos);
            if (differences.isEmpty() || lag.compareTo(MAX_LAG) <= 0 || replay == MAX_REPLAYS) {
                return differences;
            }
            System.out.println("discarded a replay that fell " + lag.toMillis() + " ms behind: " + differences);
        }
    }

    /** Sleeps for the given time. Only oversleeping counts as falling behind the recording. */
    void sleep(Duration time) throws InterruptedException {
        waitedNanos += time.toNanos();
        Thread.sleep(time);
    }

    /**
     * Runs a step that waits for events. The wait is expected, so it does not count as falling behind the recording.
     */
    List<String> await(Steps step) throws InterruptedException {
        long startNanos = nanoTime.getAsLong();
        List<String> differences = step.play();
        waitedNanos += nanoTime.getAsLong() - startNanos;
        return differences;
    }
}
