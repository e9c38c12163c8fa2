package io.e3fx.client.transport;

import java.net.URI;
import java.util.Optional;

/**
 * A listener that is called twice for each attempt at a request: before sending, and when its result is known. Thread-safe.
 */
@FunctionalInterface
public interface RequestListener {

    /**
     * A listener that ignores all requests. A transport that is given this listener can skip formatting the request
     * bodies.
     */
    RequestListener NONE = (_, _, _) -> {};

    /**
     * Called before a request is sent. The connection's credentials are not included.
     *
     * @param body the body as sent; may contain a user's new password
     */
    void sending(String method, URI url, Optional<String> body);

    /** Called at a failure, at the headers of an HTTP response, at the end of a unary gRPC call, or at a gRPC stream's first message. */
    default void ended(Exchange exchange) {}
}
