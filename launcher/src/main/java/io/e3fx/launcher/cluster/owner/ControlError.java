package io.e3fx.launcher.cluster.owner;

/** Thrown when a call of the control API is rejected. The message is for the user. */
final class ControlError extends IllegalArgumentException {

    /** The HTTP statuses of the control API. */
    enum Status {
        OK(200, "OK"),
        INVALID(400, "Bad Request"),
        UNAUTHORIZED(401, "Unauthorized"),
        FORBIDDEN(403, "Forbidden"),
        NOT_FOUND(404, "Not Found"),
        WRONG_METHOD(405, "Method Not Allowed"),
        FAILED(409, "Conflict"),
        DEFECT(500, "Internal Server Error"),
        UNAVAILABLE(503, "Service Unavailable");

        final int code;
        final String reason;

        Status(int code, String reason) {
            this.code = code;
            this.reason = reason;
        }
    }

    private final Status status;

    ControlError(Status status, String message) {
        super(message);
        this.status = status;
    }

    Status status() {
        return status;
    }
}
