package io.e3fx.client.http;

import java.io.IOException;

/** The connection was closed after a request had begun, and before its response did. */
final class ConnectionClosedException extends IOException {
    ConnectionClosedException(String message, Throwable cause) {
        super(message, cause);
    }
}
