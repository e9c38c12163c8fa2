package io.e3fx.launcher.cluster.spec;

import io.e3fx.text.Durations;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** Durations in command-line syntax: {@code 200ms}, {@code 60s}, {@code 5m}, {@code 1h}, {@code 1m30s}. */
public final class TimeSpan {

    private TimeSpan() {}

    /**
     * Parses a non-negative duration.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static Duration parse(String text) {
        return Durations.parse(text)
                .filter(time -> !time.isNegative() && !time.equals(Durations.MAX))
                .orElseThrow(() -> new IllegalArgumentException(
                        "invalid duration '" + text + "': use a form such as 200ms, 60s, 5m, 1h or 1m30s"))
                .truncatedTo(ChronoUnit.MILLIS);
    }

    /** Formats a non-negative duration with millisecond precision, in the syntax that {@link #parse} accepts. */
    public static String format(Duration time) {
        StringBuilder text = new StringBuilder();
        append(text, time.toHours(), "h");
        append(text, time.toMinutesPart(), "m");
        append(text, time.toSecondsPart(), "s");
        append(text, time.toMillisPart(), "ms");
        return text.isEmpty() ? "0s" : text.toString();
    }

    private static void append(StringBuilder text, long number, String unit) {
        if (number > 0) {
            text.append(number).append(unit);
        }
    }
}
