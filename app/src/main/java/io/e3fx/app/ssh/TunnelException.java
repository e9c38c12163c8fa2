package io.e3fx.app.ssh;

import java.util.Optional;

/** Thrown when a tunnel cannot be opened. */
public final class TunnelException extends Exception {
    private final transient TunnelFailure failure;

    private TunnelException(TunnelFailure failure) {
        super(failure.kind() + " " + failure.details());
        this.failure = failure;
    }

    /** Throws if there is a failure. */
    public static void check(Optional<TunnelFailure> failure) throws TunnelException {
        if (failure.isPresent()) {
            throw new TunnelException(failure.get());
        }
    }

    public TunnelFailure failure() {
        return failure;
    }
}
