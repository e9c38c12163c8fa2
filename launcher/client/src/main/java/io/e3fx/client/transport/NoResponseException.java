package io.e3fx.client.transport;

import java.io.IOException;
import java.time.Duration;

/** The request was sent, but no response arrived in time. */
public final class NoResponseException extends IOException {

    public NoResponseException(Duration timeout, Throwable cause) {
        super("no response within " + timeout.toMillis() + " ms", cause);
    }
}
