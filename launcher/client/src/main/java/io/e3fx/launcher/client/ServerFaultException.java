package io.e3fx.launcher.client;

import java.io.IOException;

/** A member answered that it could not serve: a status of 500 or more. */
public final class ServerFaultException extends IOException {

    private static final long serialVersionUID = 1L;

    private final int status;
    private final boolean lacksQuorum;

    /** With an answer that is not in the words of the API. */
    public ServerFaultException(int status, String problem) {
        super(problem);
        this.status = status;
        this.lacksQuorum = false;
    }

    /** In the words of the API. */
    public ServerFaultException(EtcdError error) {
        this(error, error.toString());
    }

    /** The same with another message, for the v3 API, which has no error codes to show. */
    public ServerFaultException(EtcdError error, String problem) {
        super(problem);
        this.status = error.httpStatus();
        this.lacksQuorum = error.is(ErrorCode.RAFT_INTERNAL);
    }

    int status() {
        return status;
    }

    /** Whether it says that the cluster could not decide. */
    boolean lacksQuorum() {
        return lacksQuorum;
    }
}
