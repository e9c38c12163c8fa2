package io.e3fx.app.session.requests;

import io.e3fx.client.Bytes;
import io.e3fx.client.http.Request;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Exchange;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request that the app has sent, and its outcome. Contains no passwords. Immutable.
 *
 * @param at when the request was sent
 * @param request the request, without its body if that was omitted
 * @param body whether the body was retained
 * @param duration the time until the result was known
 */
public record LoggedRequest(
        Instant at,
        Origin origin,
        Endpoint endpoint,
        Request request,
        BodyState body,
        Duration duration,
        Exchange.Result result) {

    private static final Pattern KEY = Pattern.compile("\"key\":\"([A-Za-z0-9+/]+=*)\"");

    /** The purpose of a request. */
    public enum Origin {
        /** An action of the user: read, write, open. */
        ACTION,
        /** Watching for changes. */
        WATCH,
        /** Periodic background polling. */
        POLL
    }

    /** Whether the request body was retained in the log. */
    public enum BodyState {
        /** The body is complete, or the request had none. */
        WHOLE,
        /** The body was omitted because it is too large. */
        TOO_LARGE,
        /** The password in the body was masked. */
        SECRET
    }

    /** Describes the request in one line. For v3, appends the key from the body, since the path does not contain it. */
    public String target() {
        Matcher key = KEY.matcher(request.bodyText().orElse(""));
        return request.path().startsWith("/v3/") && key.find()
                ? request.target() + " " + Bytes.ofBase64(key.group(1))
                : request.target();
    }

    /** Whether the request was logged completely and so can be sent again. */
    public boolean isRepeatable() {
        return body == BodyState.WHOLE;
    }

    int bodyLength() {
        return request.bodyText().map(String::length).orElse(0);
    }
}
