package io.e3fx.kubernetes;

/** Thrown if a value is malformed, or exceeds a limit on its size or depth. */
public final class UndecodableException extends RuntimeException {

    UndecodableException() {
        super(null, null, false, false);
    }
}
