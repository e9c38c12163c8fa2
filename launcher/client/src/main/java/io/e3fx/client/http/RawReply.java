package io.e3fx.client.http;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.HttpHeaders;
import java.util.List;
import java.util.Map;

/**
 * A member's response to a {@link RawRequest}, with any status. Immutable.
 *
 * @param headers keyed by lower-case name
 * @param body the text of the body, truncated to 1 MiB
 */
public record RawReply(Endpoint endpoint, int status, Map<String, List<String>> headers, String body) {

    public RawReply {
        headers = new HttpHeaders(headers).map();
    }

    public boolean isSuccess() {
        return status >= 200 && status < 300;
    }
}
