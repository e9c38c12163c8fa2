package io.e3fx.node.api.http.server;

import java.time.Duration;

/**
 * Counts the pings that arrive too early on one connection, by the rules of grpc-go as etcd configures it. Thread-safe.
 */
final class PingStrikes {
    private static final int MAX_STRIKES = 2;

    /**
     * The minimum time between pings while a client has no open calls. It is long, because such a client has no reason
     * to ping.
     */
    private static final Duration MIN_IDLE_TIME = Duration.ofHours(2);

    private final Duration minTime;

    /**
     * Whether the next ping is exempt from the limit. The first ping is exempt. So is a ping that follows a response,
     * because clients send such pings to estimate bandwidth.
     */
    private volatile boolean isExempt = true;

    // Guarded by this.
    private long lastPingNanos;
    private int strikes;

    PingStrikes(Duration minTime) {
        this.minTime = minTime;
    }

    /** Records that headers or data were sent to the client, which exempts its next ping from the rate limit. */
    void responded() {
        isExempt = true;
    }

    /** Records a client ping and returns whether the client has exceeded the limit. */
    synchronized boolean isTooMany(long nowNanos, boolean hasOpenCalls) {
        if (isExempt) {
            isExempt = false;
            strikes = 0;
        } else if (nowNanos - lastPingNanos < (hasOpenCalls ? minTime : MIN_IDLE_TIME).toNanos()) {
            strikes++;
        }
        lastPingNanos = nowNanos;
        return strikes > MAX_STRIKES;
    }
}
