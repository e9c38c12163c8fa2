package io.e3fx.app;

import java.time.Duration;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The FX thread's stalls, as measured by {@link StallMeter}. Immutable.
 *
 * @param samples the number of samples, one per millisecond
 * @param longest the longest wait
 * @param percentile999 the 99.9th percentile of the waits
 * @param where the FX thread's stack during the longest wait, one frame per line; empty if that wait was short
 */
public record Stalls(long samples, Duration longest, Duration percentile999, String where) {

    private static final int CAUSE_FRAMES = 12;

    /** The app and JavaFX stack frames of the longest wait, innermost first, one per line. */
    public String cause() {
        return where.lines()
                .filter(frame -> !frame.startsWith("java.base/"))
                .limit(CAUSE_FRAMES)
                .collect(Collectors.joining("\n    ", "    ", ""));
    }

    /** Formats the longest wait and the 99.9th percentile in milliseconds, for a table. */
    public String text() {
        return String.format(
                Locale.ROOT,
                "longest stall %.0f ms, 99.9th percentile %.1f ms, in %.1f s",
                longest.toNanos() / 1e6,
                percentile999.toNanos() / 1e6,
                samples / 1e3);
    }
}
