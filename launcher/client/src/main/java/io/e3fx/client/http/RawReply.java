package io.e3fx.client.http;

import io.e3fx.client.transport.Endpoint;

/**
 * A member's response to a {@link Request}, with any status. Immutable.
 *
 * @param body the text of the body, truncated to 1 MiB
 */
public record RawReply(Endpoint endpoint, int status, String body) {

    public boolean isSuccess() {
        return status >= 200 && status < 300;
    }
}
