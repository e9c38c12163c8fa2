package io.e3fx.node.api.http;

import java.time.Duration;

/**
 * Transport limits of the v3 API.
 *
 * @param requestBytes the maximum request size: by default 1.5 MiB plus 512 KiB of overhead, as in etcd. Larger
 *     requests fail with RESOURCE_EXHAUSTED
 * @param json the maximum gateway body size, allowing for base64, which adds a third
 * @param streams the maximum concurrent calls per connection. etcd has no limit, and some clients open one call per
 *     watch
 * @param framesPerSecond the maximum rate of non-data frames, excluding pings and resets. A connection that exceeds it
 *     is closed
 * @param resetsPerSecond the maximum rate of resets; a client may cancel all its calls at once
 * @param keepalive how dead connections are detected
 */
public record RpcLimits(
        int requestBytes,
        RequestBody.Bounds json,
        int streams,
        int framesPerSecond,
        int resetsPerSecond,
        Keepalive keepalive) {
    /** The status of a request that does not fit in the shared memory budget. */
    public static final CallStatus NO_CAPACITY =
            new CallStatus(StatusCode.RESOURCE_EXHAUSTED, "etcdserver: too many requests");

    /**
     * Settings for keepalive pings in both directions. The server sends pings only if the interval and the timeout are
     * positive.
     *
     * @param interval the idle time after which a client is pinged
     * @param timeout how long to wait for the ping response before closing the connection
     * @param minTime the minimum time between a client's pings; zero for no limit
     */
    public record Keepalive(Duration interval, Duration timeout, Duration minTime) {
        public static final Keepalive NONE = new Keepalive(Duration.ZERO, Duration.ZERO, Duration.ZERO);

        public boolean isEnabled() {
            return interval.isPositive() && timeout.isPositive();
        }
    }

    public static CallStatus tooLong(long bytes, int limit) {
        return new CallStatus(
                StatusCode.RESOURCE_EXHAUSTED,
                "grpc: received message larger than max (%d vs. %d)".formatted(bytes, limit));
    }
}
