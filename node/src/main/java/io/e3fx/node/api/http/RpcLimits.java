package io.e3fx.node.api.http;

import java.time.Duration;

/**
 * Bounds of the v3 API's transport.
 *
 * @param requestBytes the longest request: 1.5 MiB and 512 KiB for its frame, as etcd's; a longer one is status 8
 * @param json the longest text through the gateway, where base64 makes bytes longer by a third
 * @param streams how many calls a connection may have open: etcd has no bound, and some clients open one for each watch
 * @param framesPerSecond how many frames that carry no data a connection may send, pings and resets aside; one that sends
 *     more is closed
 * @param resetsPerSecond the same for the frames that cancel a call; a client may cancel all of its calls at once
 * @param keepalive how dead connections are detected
 */
public record RpcLimits(
        int requestBytes,
        RequestBody.Bounds json,
        int streams,
        int framesPerSecond,
        int resetsPerSecond,
        Keepalive keepalive) {
    /** The answer to a request for which others leave no room. */
    static final CallStatus NO_ROOM = new CallStatus(StatusCode.RESOURCE_EXHAUSTED, "etcdserver: too many requests");

    /**
     * Pings in both directions. The server sends none unless interval and timeout are positive.
     *
     * @param interval the silence after which a client is pinged
     * @param timeout how long its response may take before the connection is closed
     * @param minTime the shortest time between the pings of a client; zero for no limit
     */
    public record Keepalive(Duration interval, Duration timeout, Duration minTime) {
        static final Keepalive NONE = new Keepalive(Duration.ZERO, Duration.ZERO, Duration.ZERO);

        boolean isEnabled() {
            return interval.isPositive() && timeout.isPositive();
        }
    }

    static CallStatus tooLong(long bytes, int limit) {
        return new CallStatus(
                StatusCode.RESOURCE_EXHAUSTED,
                "grpc: received message larger than max (%d vs. %d)".formatted(bytes, limit));
    }
}
