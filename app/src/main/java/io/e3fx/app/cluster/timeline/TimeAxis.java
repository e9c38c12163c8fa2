package io.e3fx.app.cluster.timeline;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;

/** Maps the time range that ends at {@code to} onto the x coordinates from {@code left} to {@code right}. */
record TimeAxis(Instant to, Duration range, double left, double right) {

    private static final long[] STEP_SECONDS = {5, 10, 15, 30, 60, 120, 300, 600, 900, 1800};

    Instant from() {
        return to.minus(range);
    }

    /** Returns the x coordinate of a time, clamped to the axis. */
    double x(Instant time) {
        double share = (double) (time.toEpochMilli() - to.toEpochMilli()) / range.toMillis() + 1;
        return left + Math.clamp(share, 0, 1) * (right - left);
    }

    /** Returns the time at an x coordinate, clamped to the axis. */
    Instant time(double x) {
        return to.minusMillis(Math.round(Math.clamp((right - x) / (right - left), 0, 1) * range.toMillis()));
    }

    /** Returns the times of the tick marks: round values at least {@code minDistance} pixels apart. */
    List<Instant> ticks(double minDistance) {
        double minSeconds = range.toSeconds() * minDistance / (right - left);
        long step = LongStream.of(STEP_SECONDS)
                .filter(seconds -> seconds >= minSeconds)
                .findFirst()
                .orElse(3600);
        return LongStream.rangeClosed(from().getEpochSecond() / step + 1, to.getEpochSecond() / step)
                .mapToObj(count -> Instant.ofEpochSecond(count * step))
                .toList();
    }
}
