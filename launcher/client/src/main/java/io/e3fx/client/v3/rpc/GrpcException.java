package io.e3fx.client.v3.rpc;

/** A member responded with a gRPC status other than OK. */
public final class GrpcException extends Exception {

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

    private static final long serialVersionUID = 1L;

    private final int status;
    private final String text;

    GrpcException(int status, String text) {
        super(text);
        this.status = status;
        this.text = text;
    }

    public int status() {
        return status;
    }

    /** Returns the status message, which clients use to distinguish errors. */
    public String text() {
        return text;
    }
}
