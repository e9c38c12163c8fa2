package io.e3fx.client.v3.rpc;

import io.e3fx.client.transport.FailureCause;

/** A member responded with a gRPC status other than OK. */
public final class GrpcException extends Exception implements FailureCause.Classified {

    static final int CANCELLED = 1;
    static final int UNKNOWN = 2;
    static final int INVALID_ARGUMENT = 3;
    static final int DEADLINE_EXCEEDED = 4;
    static final int NOT_FOUND = 5;
    static final int PERMISSION_DENIED = 7;
    public static final int RESOURCE_EXHAUSTED = 8;
    static final int FAILED_PRECONDITION = 9;
    static final int OUT_OF_RANGE = 11;
    static final int UNIMPLEMENTED = 12;
    static final int INTERNAL = 13;
    static final int UNAVAILABLE = 14;
    static final int UNAUTHENTICATED = 16;

    private final int status;
    private final String text;
    private final FailureCause failureCause;

    /** Classifies a server's error. */
    GrpcException(int status, String text) {
        this(status, FailureCause.ofServerText(text), text);
    }

    GrpcException(int status, FailureCause failureCause, String text) {
        super(text);
        this.failureCause = failureCause;
        this.status = status;
        this.text = text;
    }

    static GrpcException responseTooLarge(long maxBytes) {
        return new GrpcException(
                RESOURCE_EXHAUSTED, FailureCause.RESPONSE_TOO_LARGE, "a response of more than " + maxBytes + " bytes");
    }

    @Override
    public FailureCause failureCause() {
        return failureCause;
    }

    boolean is(FailureCause expected) {
        return failureCause == expected;
    }

    public int status() {
        return status;
    }

    /** Returns the status message. */
    public String text() {
        return text;
    }
}
