package io.e3fx.node.config;

/** A flag value is invalid. The message is only the reason; the caller adds the flag name. */
final class InvalidValueException extends Exception {
    InvalidValueException(String reason) {
        super(reason);
    }
}
