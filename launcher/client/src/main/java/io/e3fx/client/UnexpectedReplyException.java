package io.e3fx.client;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;

/**
 * The response did not come from the etcd API: the server is not etcd, has v2 disabled (404), does not accept the
 * host name (421), or lacks a gRPC method. Nothing was changed.
 */
public final class UnexpectedReplyException extends EtcdException {

    private final int httpStatus;
    private final FailureCause failureCause;

    public UnexpectedReplyException(Endpoint endpoint, int httpStatus, String problem) {
        this(FailureCause.OTHER, httpStatus, endpoint + ": HTTP " + httpStatus + ": " + problem);
    }

    private UnexpectedReplyException(FailureCause failureCause, int httpStatus, String details) {
        super(Reason.NOT_ETCD, details);
        this.failureCause = failureCause;
        this.httpStatus = httpStatus;
    }

    public static UnexpectedReplyException unimplemented(Endpoint endpoint, String problem) {
        return new UnexpectedReplyException(
                FailureCause.UNIMPLEMENTED, EtcdError.NO_HTTP_STATUS, endpoint + ": Unimplemented: " + problem);
    }

    FailureCause failureCause() {
        return failureCause;
    }

    /** Returns {@link EtcdError#NO_HTTP_STATUS} for a gRPC call. */
    public int httpStatus() {
        return httpStatus;
    }
}
