package io.e3fx.client.transport;

import java.net.URI;
import java.util.Optional;

/**
 * Notified before each request or retry is sent, and again when its response starts or it fails. Called on the
 * requesting thread. Thread-safe.
 */
@FunctionalInterface
public interface RequestListener {

    /** Ignores all requests, so a transport need not render their bodies. */
    RequestListener NONE = (_, _, _) -> {};

    /**
     * Called before a request is sent. The connection's credentials are not included.
     *
     * @param body the body as sent; may contain a user's new password
     */
    void sending(String method, URI url, Optional<String> body);

    /** Called when the request fails or its response starts. A watch response may continue afterwards. */
    default void ended(Exchange exchange) {}
}
