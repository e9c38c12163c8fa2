package io.e3fx.launcher.client;

import java.net.URI;
import java.util.Optional;

/**
 * Hears of each request, and of each repetition, before it is sent and again when its answer begins or will not come. Called
 * on the thread that asks. Thread-safe.
 */
@FunctionalInterface
public interface RequestListener {

    /** Ignores all requests, so a transport need not render their bodies. */
    RequestListener NONE = (_, _, _) -> {};

    /**
     * One request. Credentials are not part of it.
     *
     * @param method the HTTP method
     * @param url the whole URL
     * @param body the body as it goes out; it may hold the password of a user that is being changed
     */
    void sending(String method, URI url, Optional<String> body);

    /** The same request has ended, or its answer has begun: that of a watch may go on. */
    default void ended(Exchange exchange) {}
}
