package io.e3fx.node.machine;

/**
 * Thrown when the member cannot execute a request in its current state. Nothing was changed. The message is meant for
 * the sender of the request.
 */
public final class NotPossibleException extends Exception {
    public NotPossibleException(String message) {
        super(message);
    }
}
