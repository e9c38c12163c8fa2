package io.e3fx.node.api.http;

import java.time.Duration;

/**
 * Limits on client requests that apply to all APIs.
 *
 * @param bodyBytes the memory budget for request bodies, shared by all connections. The first 8 KiB of each body do not
 *     count. Requests that do not fit are rejected. The default is an eighth of the heap, but at least 16 MiB so that
 *     the largest v2 request body fits.
 * @param head limits on the request line and headers
 * @param idleTimeout how long a client may be idle between requests, or may pause while reading a response. Watches may
 *     be idle indefinitely.
 * @param rpc limits for gRPC and the gateway
 */
public record ApiLimits(long bodyBytes, Head head, Duration idleTimeout, RpcLimits rpc) {
    public static final ApiLimits DEFAULT = new ApiLimits(
            Math.max(16L << 20, Runtime.getRuntime().maxMemory() / 8),
            new Head(4096, 64 << 10),
            Duration.ofMinutes(5),
            new RpcLimits(
                    2 << 20,
                    new RequestBody.Bounds(3 << 20, 64 << 20),
                    100_000,
                    1_000,
                    100_000,
                    RpcLimits.Keepalive.NONE));

    /** The allowance for gRPC overhead on top of the request size, as in etcd. */
    private static final int ENVELOPE_BYTES = 512 << 10;

    /**
     * Returns the memory budget for the response buffers of all v3 calls. When it is used up, responses are sent in
     * smaller pieces.
     */
    long responseBytes() {
        return bodyBytes / 4;
    }

    /**
     * Returns a copy with the configured v3 limits. {@code maxStreams} can lower the limit on concurrent streams, but
     * not raise it.
     */
    public ApiLimits withRpc(int requestBytes, int maxStreams, RpcLimits.Keepalive keepalive) {
        int bytes = requestBytes + ENVELOPE_BYTES;
        RequestBody.Bounds json =
                new RequestBody.Bounds(bytes / 2 * 3, rpc.json().maxDrainedBytes());
        return new ApiLimits(
                bodyBytes,
                head,
                idleTimeout,
                new RpcLimits(
                        bytes,
                        json,
                        Math.min(maxStreams, rpc.streams()),
                        rpc.framesPerSecond(),
                        rpc.resetsPerSecond(),
                        keepalive));
    }

    /**
     * Limits on the request line and headers.
     *
     * @param lineBytes the maximum length of the request line (4 KiB, as in etcd); exceeding it yields 414
     * @param bytes the maximum size of the request line plus all headers; exceeding it yields 431
     */
    public record Head(int lineBytes, int bytes) {}
}
