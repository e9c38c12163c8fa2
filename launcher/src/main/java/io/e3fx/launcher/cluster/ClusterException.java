package io.e3fx.launcher.cluster;

import java.util.Optional;

/** A local cluster cannot do what was asked; the message is one line for the user that says why and what to do. */
public sealed class ClusterException extends Exception permits ClusterInUseException, NotRunningException {

    private static final long serialVersionUID = 1L;

    private final transient Optional<Refusal> refusal;

    ClusterException(String message) {
        super(message);
        refusal = Optional.empty();
    }

    ClusterException(String message, Throwable cause) {
        super(message, cause);
        refusal = Optional.empty();
    }

    ClusterException(Refusal refusal) {
        super(refusal.sentence());
        this.refusal = Optional.of(refusal);
    }

    ClusterException(Refusal refusal, Throwable cause) {
        super(refusal.sentence(), cause);
        this.refusal = Optional.of(refusal);
    }

    /** The reason, for callers with words of their own; rare ones have the message alone. */
    public Optional<Refusal> refusal() {
        return refusal;
    }
}
