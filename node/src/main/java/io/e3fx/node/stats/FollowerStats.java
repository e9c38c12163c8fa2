package io.e3fx.node.stats;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Statistics of append requests to followers, over all of this member's terms as leader since the process started
 * ({@code /v2/stats/leader}). Thread-safe.
 */
public final class FollowerStats {
    /** The counters by member ID. Entries are never removed, because a member only ever has a few followers. */
    private final Map<String, Counters> byFollower = new ConcurrentHashMap<>();

    /**
     * Records an append request that got a response.
     *
     * @param follower the member ID
     * @param latency the round-trip time
     */
    public void succeeded(String follower, Duration latency) {
        counters(follower).succeeded(latency);
    }

    /** Records an append request that failed or timed out. */
    public void failed(String follower) {
        counters(follower).failed();
    }

    /** Returns a follower's statistics; the counts are zero if this member was never its leader. */
    public Reading of(String follower) {
        return byFollower.getOrDefault(follower, new Counters()).read();
    }

    private Counters counters(String follower) {
        return byFollower.computeIfAbsent(follower, _ -> new Counters());
    }

    /**
     * A snapshot of one follower's statistics.
     *
     * @param latency covers only successful requests
     */
    public record Reading(Latency latency, long successes, long failures) {}

    /**
     * Round-trip times in milliseconds.
     *
     * @param current the latest sample
     * @param minimum 2^63 before the first sample, as in etcd
     */
    public record Latency(double current, double average, double standardDeviation, double minimum, double maximum) {}

    private static final class Counters {
        private long successes;
        private long failures;
        private double current;
        private double sum;
        private double sumOfSquares;
        private double minimum = 0x1p63;
        private double maximum;

        synchronized void succeeded(Duration latency) {
            current = latency.toNanos() / 1e6;
            successes++;
            sum += current;
            sumOfSquares += current * current;
            minimum = Math.min(minimum, current);
            maximum = Math.max(maximum, current);
        }

        synchronized void failed() {
            failures++;
        }

        synchronized Reading read() {
            double average = successes == 0 ? 0 : sum / successes;
            double meanSquare = successes == 0 ? 0 : sumOfSquares / successes;
            // Clamp the variance at 0, because rounding can make it slightly negative if all samples are equal.
            double variance = Math.max(0, meanSquare - average * average);
            Latency latency = new Latency(current, average, Math.sqrt(variance), minimum, maximum);
            return new Reading(latency, successes, failures);
        }
    }
}
