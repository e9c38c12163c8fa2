package io.e3fx.app.diagnostics;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** Decides which errors are logged and shown, so that an error in a loop floods neither. Not thread-safe. */
final class ErrorThrottle {

    /** An error counts as new again after it has not occurred for this long. */
    static final Duration PERIOD = Duration.ofMinutes(1);

    static final int MAX_REPORTS_PER_PERIOD = 10;

    /** Bounds the memory. Further errors are omitted until one of these has stopped. */
    private static final int MAX_RECURRING = 100;

    sealed interface Decision {
        /** The error is new. {@code omittedCount} other errors exceeded the limit since the last report. */
        record Report(long omittedCount) implements Decision {}

        /** The error has now occurred 10, 100, 1,000… times. */
        record Count(long count) implements Decision {}

        record Omit() implements Decision {}
    }

    private record Seen(Instant last, long count) {}

    private final Map<String, Seen> recurring = new HashMap<>();
    private final Deque<Instant> reports = new ArrayDeque<>();
    private long omittedCount;

    Decision decide(String trace, Instant now) {
        Instant start = now.minus(PERIOD);
        recurring.values().removeIf(seen -> !seen.last().isAfter(start));
        reports.removeIf(time -> !time.isAfter(start));
        Seen seen = recurring.get(trace);
        if (seen != null) {
            long count = seen.count() + 1;
            recurring.put(trace, new Seen(now, count));
            return Math.log10((double) count) % 1 == 0 ? new Decision.Count(count) : new Decision.Omit();
        }
        if (reports.size() >= MAX_REPORTS_PER_PERIOD || recurring.size() >= MAX_RECURRING) {
            omittedCount++;
            return new Decision.Omit();
        }
        recurring.put(trace, new Seen(now, 1));
        reports.add(now);
        Decision report = new Decision.Report(omittedCount);
        omittedCount = 0;
        return report;
    }
}
