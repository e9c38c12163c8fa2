package io.e3fx.client.http;

import io.e3fx.client.transport.Endpoint;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * A member's response to a {@link RawRequest}, with any status. Immutable.
 *
 * @param headers keyed by lower-case name
 * @param body the text of the body, truncated to 1 MiB
 */
public record RawReply(Endpoint endpoint, int status, Map<String, List<String>> headers, String body) {

    public RawReply {
        Map<String, List<String>> lower = new TreeMap<>();
        headers.forEach((name, values) -> lower.put(name.toLowerCase(Locale.ROOT), values));
        headers = Collections.unmodifiableMap(lower);
    }

    public boolean isSuccess() {
        return status >= 200 && status < 300;
    }
}
