package io.e3fx.client.transport;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A request and its outcome. Immutable.
 *
 * @param body the request body as sent; may contain a user's new password
 * @param duration the time until the response headers arrived or the request failed
 * @param status the HTTP status; absent if there was no response
 * @param problem why there was no response
 */
public record Exchange(
        String method,
        URI url,
        Optional<String> body,
        Duration duration,
        OptionalInt status,
        Optional<String> problem) {}
