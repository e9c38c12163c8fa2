package io.e3fx.app.cluster.timeline;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a write probe is due. Each probe costs every member an fsync and a Raft entry, so none is sent while the timeline is
 * hidden and the cluster is stable.
 */
final class ProbeSchedule {

    static final Duration FAST = Duration.ofMillis(100);
    static final Duration SHOWN = Duration.ofMillis(250);
    static final Duration IDLE = Duration.ofSeconds(5);

    /**
     * How long probes are sent at the fast rate at most, after a fault, a cluster change or a failed probe. The time is
     * limited so that a cluster that stays down is not probed at that rate forever.
     */
    static final Duration ALERT = Duration.ofSeconds(15);

    private @Nullable Instant lastSent;
    private Instant faultUntil = Instant.MIN;
    private Instant changeUntil = Instant.MIN;
    private Instant retryUntil = Instant.MIN;
    private boolean hasUnprobedChange;
    private boolean hasFaultShown;
    private boolean isWaiting;
    private boolean isShown;

    void setShown(boolean shown) {
        isShown = shown;
    }

    /** Probes without a gap until the cluster has {@linkplain #settled settled}. */
    void faultExpected(Instant now) {
        faultUntil = now.plus(ALERT);
        hasFaultShown = false;
    }

    /** Probes until a write succeeds. */
    void clusterChanged(Instant now) {
        changeUntil = now.plus(ALERT);
        hasUnprobedChange = true;
        hasFaultShown = true;
    }

    /** Notes a poll that has found a leader while no command runs. It counts only once the fault has had an effect. */
    void settled(Instant now) {
        // One more probe must follow this poll, to close the period that contains the election.
        Instant end = now.plus(FAST.multipliedBy(2));
        if (hasFaultShown && end.isBefore(faultUntil)) {
            faultUntil = end;
        }
    }

    /** Stops following an outage, because the user has stopped the cluster. */
    void endAlert() {
        faultUntil = Instant.MIN;
        changeUntil = Instant.MIN;
        hasUnprobedChange = false;
        isWaiting = false;
    }

    void sent(Instant now) {
        lastSent = now;
        if (!isWaiting || hasUnprobedChange) {
            retryUntil = now.plus(ALERT);
        }
        isWaiting = true;
        hasUnprobedChange = false;
    }

    void acknowledged() {
        isWaiting = false;
    }

    /** Whether probes are wanted. An outage is followed to its end, even if nobody looks at it. */
    boolean isActive(Instant now) {
        return isShown || isWaiting || hasUnprobedChange || now.isBefore(faultUntil);
    }

    /** Forgets the last probe, so that the next one is due at once. Returns whether there was one. */
    boolean pause() {
        boolean wasProbing = lastSent != null;
        lastSent = null;
        return wasProbing;
    }

    /** The time until the next probe; zero or negative if it is already due. */
    Duration remaining(Instant now) {
        if (lastSent == null || now.isBefore(lastSent)) {
            return Duration.ZERO;
        }
        return Duration.between(now, lastSent.plus(interval(now)));
    }

    private Duration interval(Instant now) {
        boolean isRetrying = isWaiting && now.isBefore(retryUntil);
        if (isRetrying || hasUnprobedChange || now.isBefore(faultUntil)) {
            return FAST;
        }
        if (!isShown) {
            return IDLE;
        }
        return now.isBefore(changeUntil) ? FAST : SHOWN;
    }

    /** Whether time has jumped since the last probe, because the computer slept or its clock was changed. */
    boolean hasSkipped(Instant now) {
        return lastSent != null && (now.isBefore(lastSent) || now.isAfter(lastSent.plus(IDLE.multipliedBy(2))));
    }
}
