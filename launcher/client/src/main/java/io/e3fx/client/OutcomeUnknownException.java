package io.e3fx.client;

import io.e3fx.client.transport.Endpoint;
import java.util.Optional;
import java.util.OptionalInt;

/** The outcome of a write is unknown: it may have been applied, or may still be. Read the key before retrying. */
public final class OutcomeUnknownException extends EtcdException {

    private final transient Attempt attempt;
    private final transient Optional<EtcdError> error;

    OutcomeUnknownException(Attempt attempt, Throwable cause) {
        super(Reason.OUTCOME_UNKNOWN, attempt.toString(), cause);
        this.attempt = attempt;
        this.error = Optional.empty();
    }

    /** Creates an exception for a server error after which the write may or may not have been applied. */
    public OutcomeUnknownException(Endpoint endpoint, EtcdError error) {
        super(Reason.OUTCOME_UNKNOWN, endpoint + ": " + error);
        this.attempt = new Attempt(
                endpoint,
                Attempt.Kind.FAULT,
                error.failureCause(),
                error.toString(),
                OptionalInt.of(error.httpStatus()));
        this.error = Optional.of(error);
    }

    /** Returns the endpoint that received the request, and the failure. */
    public Attempt attempt() {
        return attempt;
    }

    /** Returns the member's error if it responded, such as error 300 when the cluster has no quorum. */
    public Optional<EtcdError> error() {
        return error;
    }
}
