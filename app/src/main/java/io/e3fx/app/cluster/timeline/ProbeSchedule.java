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
     * How long probes are sent at the fast rate after a cluster change or a failed probe. The time is limited so that a
     * cluster that stays down is not probed at that rate forever.
     */
    static final Duration ALERT = Duration.ofSeconds(15);

    private @Nullable Instant lastSent;
    private Instant fastUntil = Instant.MIN;
    private Instant retryUntil = Instant.MIN;
    private boolean isWaiting;
    private boolean isShown;

    void setShown(boolean shown) {
        isShown = shown;
    }

    void clusterChanged(Instant now) {
        fastUntil = now.plus(ALERT);
    }

    /** Stops following an outage, because the user has stopped the cluster. */
    void endAlert() {
        fastUntil = Instant.MIN;
        isWaiting = false;
    }

    void sent(Instant now) {
        lastSent = now;
        if (!isWaiting) {
            isWaiting = true;
            retryUntil = now.plus(ALERT);
        }
    }

    void acknowledged() {
        isWaiting = false;
    }

    /** Whether probes are wanted. An outage is followed to its end, even if nobody looks at it. */
    boolean isActive(Instant now) {
        return isShown || isWaiting || now.isBefore(fastUntil);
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
        boolean isAlert = now.isBefore(fastUntil) || (isWaiting && now.isBefore(retryUntil));
        return Duration.between(now, lastSent.plus(isAlert ? FAST : isShown ? SHOWN : IDLE));
    }

    /** Whether time has jumped since the last probe, because the computer slept or its clock was changed. */
    boolean hasSkipped(Instant now) {
        return lastSent != null && (now.isBefore(lastSent) || now.isAfter(lastSent.plus(IDLE.multipliedBy(2))));
    }
}
