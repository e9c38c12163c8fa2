package io.e3fx.app.format.kubernetes;

/** A value is malformed, or exceeds a limit on its size or depth. Never leaves this package. */
final class UndecodableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UndecodableException() {
        super(null, null, false, false);
    }
}
