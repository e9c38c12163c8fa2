package io.e3fx.node.api.http;

import io.e3fx.node.stats.HttpMetrics;

/** Handles a set of HTTP paths on a member. Implementations must be thread-safe and must not block. */
public interface Api {
    /** Returns whether this API handles the path, even if only to respond with 404. */
    boolean serves(String path);

    /** Returns the endpoint group under which metrics count requests for the path. */
    HttpMetrics.Endpoint group(String path);

    /** Returns whether responses carry etcd's CORS headers. Web pages cannot use an API without them. */
    default boolean allowsCors() {
        return true;
    }

    /** Responds to a request, possibly asynchronously. */
    void handle(ServerExchange exchange);
}
