package io.e3fx.pem;

import java.io.IOException;

/** A private key is encrypted, and no password was given. */
public final class PasswordRequiredException extends IOException {
    public PasswordRequiredException(String message) {
        super(message);
    }
}
