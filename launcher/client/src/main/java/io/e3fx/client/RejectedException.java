package io.e3fx.client;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Thrown when a request is rejected under the rules of the API, so a retry would be rejected too. Nothing was changed,
 * except that a write rejected with {@link Reason#NO_SPACE} may have been applied.
 */
public final class RejectedException extends EtcdException {
    private final transient EtcdError error;
    private final transient Optional<Endpoint> endpoint;

    public RejectedException(EtcdError error, Endpoint endpoint) {
        this(error, Optional.of(endpoint));
    }

    /** A rejection by the client itself. */
    public RejectedException(EtcdError error) {
        this(error, Optional.empty());
    }

    private RejectedException(EtcdError error, Optional<Endpoint> endpoint) {
        super(error.is(Reason.NO_QUORUM) ? Reason.REJECTED : error.reason(), error.toString());
        this.error = error;
        this.endpoint = endpoint;
    }

    public static RejectedException notFound(String name) {
        return new RejectedException(new EtcdError.Plain(
                Reason.NOT_FOUND,
                FailureCause.KEY_NOT_FOUND,
                404,
                "Key not found",
                Optional.of(name),
                OptionalLong.empty()));
    }

    public EtcdError error() {
        return error;
    }

    /** The endpoint that responded; absent if the client itself has rejected the request. */
    public Optional<Endpoint> endpoint() {
        return endpoint;
    }
}
