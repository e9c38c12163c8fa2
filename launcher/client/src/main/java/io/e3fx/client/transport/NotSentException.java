package io.e3fx.client.transport;

import java.io.IOException;

/** The request was not sent, because connecting to the member or verifying it failed. */
public final class NotSentException extends IOException {

    public NotSentException(String problem, Throwable cause) {
        super(problem, cause);
    }
}
