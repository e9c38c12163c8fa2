package io.e3fx.launcher.cluster;

import java.util.Optional;

/** Thrown when an operation on a local cluster fails. The one-line message gives the user the cause and a fix. */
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

    /** Returns the structured reason, for callers that supply their own text. Rare failures have only a message. */
    public Optional<Refusal> refusal() {
        return refusal;
    }
}
