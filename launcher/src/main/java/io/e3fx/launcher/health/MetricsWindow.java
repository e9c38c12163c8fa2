package io.e3fx.launcher.health;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The recent {@code /metrics} scrapes of one member process, oldest first. Several scrapes are kept because etcd's
 * counters are cumulative, so only their increase shows current activity. The window is empty if the last scrape
 * failed.
 */
public record MetricsWindow(List<Scrape> scrapes) {

    public static final MetricsWindow EMPTY = new MetricsWindow(List.of());

    /** The time between scrapes. */
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    /**
     * Adds a scrape. Drops the scrapes that are older than {@code length}, and those from before the member's last
     * restart.
     */
    public MetricsWindow with(Scrape next, Duration length) {
        Stream<Scrape> kept = scrapes.stream()
                .filter(old ->
                        old.at().isBefore(next.at()) && !old.at().plus(length).isBefore(next.at()))
                .filter(old -> !next.hasRestartedSince(old));
        return new MetricsWindow(Stream.concat(kept, Stream.of(next)).toList());
    }

    /** Returns whether the latest scrape is less than three scrape intervals old. */
    public boolean isCurrent(Instant now) {
        return !scrapes.isEmpty()
                && scrapes.getLast().at().plus(INTERVAL.multipliedBy(3)).isAfter(now);
    }

    /**
     * Returns the signal's value, or empty if nothing was measured. For a disk operation, this is the p99 latency in
     * milliseconds. For round trips, it is the mean time to the slowest peer in milliseconds. For a counter it is the
     * rate per second, and for a gauge the newest value.
     */
    public OptionalDouble value(Signal signal) {
        if (scrapes.isEmpty()) {
            return OptionalDouble.empty();
        }
        return switch (signal) {
            case FSYNC, COMMIT -> p99Millis(buckets(signal));
            case ROUND_TRIP ->
                scrapes.getLast().samples().keySet().stream()
                        .map(Scrape.Series::peerId)
                        .distinct()
                        .flatMapToDouble(peer -> roundTripMillis(peer).stream())
                        .max();
            case FAILED, SLOW_APPLIES ->
                seconds() > 0 && scrapes.getLast().value(signal.metric(), "").isPresent()
                        ? OptionalDouble.of(increase(signal.metric(), "") / seconds())
                        : OptionalDouble.empty();
            case PENDING, WATCHERS, SLOW_WATCHERS -> scrapes.getLast().value(signal.metric(), "");
        };
    }

    double seconds() {
        return Duration.between(scrapes.getFirst().at(), scrapes.getLast().at()).toMillis() / 1e3;
    }

    /**
     * Returns the mean round-trip time to the peer. A percentile would be meaningless, because etcd records only one
     * smoothed sample every 30 s.
     */
    OptionalDouble roundTripMillis(String peerId) {
        String name = Signal.ROUND_TRIP.metric();
        double count = increase(name + "_count", peerId);
        return count > 0 ? OptionalDouble.of(1e3 * increase(name + "_sum", peerId) / count) : OptionalDouble.empty();
    }

    double increase(String name, String peerId) {
        return Math.max(
                0,
                scrapes.getLast().value(name, peerId).orElse(0)
                        - scrapes.getFirst().value(name, peerId).orElse(0));
    }

    /**
     * Counts the operations that took longer than {@code millis}. The histogram bucket that contains {@code millis} is
     * not counted, because its operations may have been faster.
     */
    double countAbove(Signal signal, double millis) {
        Map.Entry<Double, Double> bucket = buckets(signal).ceilingEntry(millis);
        return bucket == null ? 0 : increase(signal.metric(), "") - bucket.getValue();
    }

    /** Returns the cumulative histogram of the operations within this window, by upper bound in milliseconds. */
    private NavigableMap<Double, Double> buckets(Signal signal) {
        NavigableMap<Double, Double> buckets = new TreeMap<>();
        scrapes.getLast().samples().forEach((series, count) -> {
            if (series.name().equals(signal.metric())) {
                buckets.put(
                        1e3 * series.bound(),
                        count - scrapes.getFirst().samples().getOrDefault(series, 0.0));
            }
        });
        return buckets;
    }

    /** Interpolates like Prometheus' {@code histogram_quantile}. */
    private static OptionalDouble p99Millis(NavigableMap<Double, Double> buckets) {
        double rank = buckets.isEmpty() ? 0 : 0.99 * buckets.lastEntry().getValue();
        double lower = 0;
        double below = 0;
        for (Map.Entry<Double, Double> bucket : buckets.entrySet()) {
            if (rank > 0 && bucket.getValue() >= rank) {
                double width = bucket.getKey().isInfinite() ? 0 : bucket.getKey() - lower;
                return OptionalDouble.of(lower + width * (rank - below) / (bucket.getValue() - below));
            }
            lower = bucket.getKey();
            below = bucket.getValue();
        }
        return OptionalDouble.empty();
    }
}
