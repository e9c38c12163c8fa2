package io.e3fx.launcher.client.http;

import io.e3fx.launcher.client.Endpoint;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The answer of a member to a {@link RawRequest}, whatever it is. Immutable.
 *
 * @param endpoint the endpoint that answered
 * @param status the HTTP status
 * @param headers the headers, with names in lower case
 * @param body as text, at most its first MiB
 */
public record RawReply(Endpoint endpoint, int status, Map<String, List<String>> headers, String body) {

    public RawReply {
        Map<String, List<String>> lower = new TreeMap<>();
        headers.forEach((name, values) -> lower.put(name.toLowerCase(Locale.ROOT), values));
        headers = Collections.unmodifiableMap(lower);
    }

    /** Whether the status is one of success. */
    public boolean isSuccess() {
        return status >= 200 && status < 300;
    }
}
