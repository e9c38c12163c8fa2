package io.e3fx.app.session.members;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides when a tab stops watching all keys, and when it tries again. Before it watches all keys again, a short trial
 * watch must stay within a smaller allowance. The pauses keep failed trials below 5% of the traffic. Does no I/O and
 * reads no clock. Thread-safe.
 */
public final class WatchBudget {

    public static final long BYTES_PER_SECOND = 1 << 20;

    /** Lets a few large values or a small import pass. */
    static final long BURST_BYTES = 4 << 20;

    /** All that a hidden tab may receive. Up to this size, watching is cheaper than reloading the tree afterwards. */
    static final long HIDDEN_BYTES = 256 << 10;

    /** A change is late if it arrives this long after a poll has seen its revision. */
    static final Duration MAX_LAG = Duration.ofSeconds(3);

    /** The late changes that are tolerated in a row, so that a short network stall does not count as lag. */
    static final long MAX_LATE_BYTES = 256 << 10;

    /** Exceeds {@link #MAX_LAG}, so that a trial also detects a link that is too slow. */
    static final Duration TRIAL = Duration.ofSeconds(5);

    static final Duration FIRST_PAUSE = Duration.ofSeconds(5);
    static final Duration MAX_PAUSE = Duration.ofSeconds(40);

    /** Why a watch must be closed. */
    public enum Excess {
        TRAFFIC,
        BEHIND,
        HIDDEN
    }

    private final NavigableMap<Instant, Long> polledRevisions = new TreeMap<>();
    private Duration pause = FIRST_PAUSE;
    private Instant nextTrial = Instant.MIN;
    private boolean needsTrial;
    private boolean isHidden;
    private long hiddenBytes;

    synchronized void setHidden(boolean isNowHidden) {
        isHidden = isNowHidden;
        hiddenBytes = isHidden ? hiddenBytes : 0;
    }

    synchronized boolean isHidden() {
        return isHidden;
    }

    /** Records the cluster's revision. */
    synchronized void polled(Instant now, long revision) {
        polledRevisions.put(now, revision);
        polledRevisions.headMap(now.minus(MAX_LAG.multipliedBy(2))).clear();
    }

    /** Returns the meter for a watch on all keys. */
    Meter full(Instant now) {
        return new Meter(now, BURST_BYTES, BYTES_PER_SECOND, true);
    }

    /** Returns the meter for a trial. Its rate is lower, so that traffic near the limit does not switch modes often. */
    Meter trial(Instant now) {
        return new Meter(now, BYTES_PER_SECOND, BYTES_PER_SECOND * 3 / 4, true);
    }

    /** Returns the meter for a watch on selected keys. */
    Meter narrow(Instant now) {
        return new Meter(now, BURST_BYTES, BYTES_PER_SECOND, false);
    }

    synchronized boolean isTrialDue(Instant now) {
        return needsTrial && !isHidden && !now.isBefore(nextTrial);
    }

    /** Whether a narrowed tab may watch all keys again. */
    synchronized boolean allowsFullWatch() {
        return !needsTrial && !isHidden;
    }

    /** Postpones the next trial. The pause doubles, unless the watch had worked for long. */
    private void backOff(Instant now, Instant opened) {
        if (now.isAfter(opened.plus(MAX_PAUSE))) {
            pause = FIRST_PAUSE;
        }
        needsTrial = true;
        nextTrial = now.plus(pause);
        pause = pause.multipliedBy(2).compareTo(MAX_PAUSE) < 0 ? pause.multipliedBy(2) : MAX_PAUSE;
    }

    /** A token bucket for one watch. */
    final class Meter {
        private final Instant opened;
        private final long burstBytes;
        private final long bytesPerSecond;
        private final boolean hasAllKeys;
        private Instant refilled;
        private double availableBytes;
        private long lateBytes;
        private Optional<Excess> excess = Optional.empty();

        private Meter(Instant now, long burstBytes, long bytesPerSecond, boolean hasAllKeys) {
            this.opened = now;
            this.refilled = now;
            this.burstBytes = burstBytes;
            this.availableBytes = burstBytes;
            this.bytesPerSecond = bytesPerSecond;
            this.hasAllKeys = hasAllKeys;
        }

        /** Counts a response whose last change has this revision. Returns false if the watch must be closed. */
        boolean admits(Instant now, long bytes, long revision) {
            synchronized (WatchBudget.this) {
                if (excess.isEmpty()) {
                    excess = count(now, bytes, revision);
                    if (hasAllKeys && excess.isPresent() && excess.get() != Excess.HIDDEN) {
                        backOff(now, opened);
                    }
                }
                return excess.isEmpty();
            }
        }

        /** Records the end of a trial, which has passed only if its watch is still open. */
        void endTrial(Instant now, boolean isOpen) {
            synchronized (WatchBudget.this) {
                if (excess.isEmpty() && isOpen) {
                    needsTrial = false;
                } else if (excess.isEmpty()) {
                    backOff(now, opened);
                }
            }
        }

        Optional<Excess> excess() {
            synchronized (WatchBudget.this) {
                return excess;
            }
        }

        private Optional<Excess> count(Instant now, long bytes, long revision) {
            double seconds = Math.max(0, Duration.between(refilled, now).toNanos()) / 1e9;
            availableBytes = Math.min((double) burstBytes, availableBytes + seconds * bytesPerSecond) - bytes;
            refilled = now;
            Map.Entry<Instant, Long> poll = polledRevisions.floorEntry(now.minus(MAX_LAG));
            boolean isLate = poll != null && !poll.getKey().isBefore(opened) && revision <= poll.getValue();
            lateBytes = isLate ? lateBytes + bytes : 0;
            hiddenBytes += hasAllKeys && isHidden ? bytes : 0;
            if (availableBytes < 0) {
                return Optional.of(Excess.TRAFFIC);
            }
            if (lateBytes > MAX_LATE_BYTES) {
                return Optional.of(Excess.BEHIND);
            }
            return hasAllKeys && hiddenBytes > HIDDEN_BYTES ? Optional.of(Excess.HIDDEN) : Optional.empty();
        }
    }
}
