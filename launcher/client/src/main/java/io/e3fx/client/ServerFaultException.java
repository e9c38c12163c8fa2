package io.e3fx.client;

import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.TransportException;

/** A member responded with a server error: HTTP status 500 or above, or its gRPC counterpart. */
public final class ServerFaultException extends TransportException {

    private final int status;
    private final boolean lacksQuorum;

    /** Creates an exception for a response that is not an etcd API error. */
    public ServerFaultException(int status, String problem) {
        super(FailureCause.OTHER, problem);
        this.status = status;
        this.lacksQuorum = false;
    }

    /** Creates an exception for an etcd API error. */
    public ServerFaultException(EtcdError error) {
        this(error, error.toString());
    }

    /**
     * Creates an exception whose message is {@code problem}. Used for v3 errors, because the default message includes
     * an error code that only v2 has.
     */
    public ServerFaultException(EtcdError error, String problem) {
        super(error.failureCause(), problem);
        this.status = error.httpStatus();
        this.lacksQuorum = error.is(EtcdException.Reason.NO_QUORUM);
    }

    int status() {
        return status;
    }

    boolean lacksQuorum() {
        return lacksQuorum;
    }
}
