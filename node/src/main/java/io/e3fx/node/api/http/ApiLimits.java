package io.e3fx.node.api.http;

import java.time.Duration;

/**
 * Bounds of the client side that are the same for all APIs.
 *
 * @param bodyBytes how much of bodies is held at a time by all connections together, the first 8 KiB of each aside: an eighth
 *     of the heap, and at least 16 MiB for the longest v2 form; beyond that a request is refused
 * @param head the request line and headers
 * @param idle how long a connection may be silent between requests or while it does not take an answer; watches may be silent
 *     for ever
 * @param rpc what gRPC and its gateway take
 */
public record ApiLimits(long bodyBytes, Head head, Duration idle, RpcLimits rpc) {
    /** The limits of a member. */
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

    /** The room for the frame of a request, as in etcd. */
    private static final int ENVELOPE_BYTES = 512 << 10;

    /** The memory for the response buffers of all v3 calls; beyond it, responses are sent in smaller pieces. */
    long responseBytes() {
        return bodyBytes / 4;
    }

    /** These limits with the configured ones for v3; the number of streams is only lowered. */
    public ApiLimits withRpc(int requestBytes, int maxStreams, RpcLimits.Keepalive keepalive) {
        int bytes = requestBytes + ENVELOPE_BYTES;
        RequestBody.Bounds json =
                new RequestBody.Bounds(bytes / 2 * 3, rpc.json().drainedBytes());
        return new ApiLimits(
                bodyBytes,
                head,
                idle,
                new RpcLimits(
                        bytes,
                        json,
                        Math.min(maxStreams, rpc.streams()),
                        rpc.framesPerSecond(),
                        rpc.resetsPerSecond(),
                        keepalive));
    }

    /**
     * The request line and headers.
     *
     * @param lineBytes the longest request line: 4 KiB, as etcd's; a longer one is answered 414
     * @param bytes the request line and all headers; more is answered 431
     */
    public record Head(int lineBytes, int bytes) {}
}
