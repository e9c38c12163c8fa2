package io.e3fx.client;

import java.time.Duration;

/**
 * The timeouts and size limits of a client. Immutable.
 *
 * @param connectTimeout applies to each connection attempt
 * @param responseTimeout the wait for response headers. It should exceed 7 s, the time that etcd takes by default to
 *     report a missing quorum
 * @param loginTimeout if longer than {@code responseTimeout}, the wait for a v3 login at a member that is slow to hash
 *     the password, but otherwise responds
 * @param idleTimeout the longest pause within a body; a watch may be idle for as long as its server responds to pings
 * @param maxReplyBytes a longer body is treated as a failed response
 * @param maxEventBytes the limit for one watch event; the default fits an old and a new value of 10 MiB with worst-case
 *     JSON escaping
 * @param maxTargetBytes the limit for a request's path and query; members close the connection at slightly over 4 KB
 */
public record ClientLimits(
        Duration connectTimeout,
        Duration responseTimeout,
        Duration loginTimeout,
        Duration idleTimeout,
        long maxReplyBytes,
        int maxEventBytes,
        int maxTargetBytes) {

    public ClientLimits {
        if (connectTimeout.isNegative() || connectTimeout.isZero()) {
            throw new IllegalArgumentException("connectTimeout must be positive");
        }
        if (responseTimeout.isNegative() || responseTimeout.isZero()) {
            throw new IllegalArgumentException("responseTimeout must be positive");
        }
        if (idleTimeout.isNegative() || idleTimeout.isZero()) {
            throw new IllegalArgumentException("idleTimeout must be positive");
        }
        if (maxReplyBytes < 1 || maxEventBytes < 1 || maxTargetBytes < 1) {
            throw new IllegalArgumentException("sizes must be positive");
        }
    }

    /**
     * Returns timeouts of 2 s (connect), 10 s (response and login) and 30 s (idle), and limits of 1 GiB per response and
     * 128 MiB per event.
     */
    public static ClientLimits defaults() {
        return new ClientLimits(
                Duration.ofSeconds(2),
                Duration.ofSeconds(10),
                Duration.ofSeconds(10),
                Duration.ofSeconds(30),
                1L << 30,
                128 << 20,
                4000);
    }

    public ClientLimits withTimeouts(Duration connect, Duration response) {
        return new ClientLimits(
                connect, response, loginTimeout, idleTimeout, maxReplyBytes, maxEventBytes, maxTargetBytes);
    }

    /** Like {@link #withTimeouts}, but a slow login gets no extra time. */
    public ClientLimits withStrictTimeouts(Duration connect, Duration response) {
        return new ClientLimits(connect, response, response, idleTimeout, maxReplyBytes, maxEventBytes, maxTargetBytes);
    }

    /** Returns a copy that waits this long both for a response and for each further part of it. */
    public ClientLimits withReadTimeout(Duration timeout) {
        return new ClientLimits(
                connectTimeout, timeout, loginTimeout, timeout, maxReplyBytes, maxEventBytes, maxTargetBytes);
    }

    public ClientLimits withMaxReplyBytes(long maxBytes) {
        return new ClientLimits(
                connectTimeout, responseTimeout, loginTimeout, idleTimeout, maxBytes, maxEventBytes, maxTargetBytes);
    }
}
