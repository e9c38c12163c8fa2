package io.e3fx.node.stats;

import java.time.Instant;
import java.time.InstantSource;

/** The messages that this member sent to its peers and received from them (v2 API, {@code /v2/stats/self}). Thread-safe. */
public final class SelfStats {
    private final InstantSource clock;
    private final Object lock = new Object();
    private final RecentMessages recentlySent = new RecentMessages();
    private final RecentMessages recentlyReceived = new RecentMessages();
    private long sentAppends;
    private long receivedAppends;

    public SelfStats(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * Counts an append request, heartbeats included, that went to a peer.
     *
     * @param bytes its size, 0 or more
     */
    public void appendSent(long bytes) {
        Instant now = clock.instant();
        synchronized (lock) {
            sentAppends++;
            recentlySent.add(now, bytes);
        }
    }

    /**
     * Counts an append request, heartbeats included, that came from the leader.
     *
     * @param bytes its size, 0 or more
     */
    public void appendReceived(long bytes) {
        Instant now = clock.instant();
        synchronized (lock) {
            receivedAppends++;
            recentlyReceived.add(now, bytes);
        }
    }

    /** Returns a snapshot of the counters. */
    public Reading read() {
        Instant now = clock.instant();
        synchronized (lock) {
            return new Reading(receivedAppends, recentlyReceived.rateAt(now), sentAppends, recentlySent.rateAt(now));
        }
    }

    /**
     * A snapshot of the counters.
     *
     * @param receivedAppends append requests received since startup
     * @param receiving the recent receive rate
     * @param sentAppends append requests sent since startup
     * @param sending the recent send rate
     */
    public record Reading(long receivedAppends, Traffic receiving, long sentAppends, Traffic sending) {}
}
