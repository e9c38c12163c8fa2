package io.e3fx.node.api.http.server;

import java.time.Duration;

/** The keepalive enforcement of gRPC for Go, as etcd configures it, for one connection. Thread-safe. */
final class PingStrikes {
    private static final int MAX_STRIKES = 2;

    /** A client without an open call has no reason to ping. */
    private static final Duration MIN_IDLE_TIME = Duration.ofHours(2);

    private final Duration minTime;

    /**
     * Whether the next ping is exempt. The first ping is, as is a ping after a response, which clients send to estimate
     * bandwidth.
     */
    private volatile boolean isExempt = true;

    // Guarded by this.
    private long lastPingNanos;
    private int strikes;

    PingStrikes(Duration minTime) {
        this.minTime = minTime;
    }

    /** Records that headers or data were sent to the client. */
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
