package io.e3fx.launcher.experiment;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * The results of consecutive writes. Immutable.
 *
 * @param failingSinceNanos the send time of the first write that failed since the last success
 */
record WriteTally(Observation.Writes writes, OptionalLong failingSinceNanos) {

    static final WriteTally EMPTY = new WriteTally(new Observation.Writes(0, 0, Duration.ZERO), OptionalLong.empty());

    WriteTally withWrite(long sentNanos, long endedNanos, boolean isAcknowledged) {
        long sinceNanos = failingSinceNanos.orElse(sentNanos);
        Duration longest = Duration.ofNanos(
                Math.max(endedNanos - sinceNanos, writes.longestWait().toNanos()));
        return isAcknowledged
                ? new WriteTally(
                        new Observation.Writes(writes.acknowledged() + 1, writes.failed(), longest),
                        OptionalLong.empty())
                : new WriteTally(
                        new Observation.Writes(writes.acknowledged(), writes.failed() + 1, longest),
                        OptionalLong.of(sinceNanos));
    }

    /** Whether the last write was acknowledged. */
    boolean isAvailable() {
        return writes.acknowledged() > 0 && failingSinceNanos.isEmpty();
    }
}
