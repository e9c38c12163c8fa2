package io.e3fx.node.api.http;

/**
 * The final status of a gRPC call. Immutable.
 *
 * @param message etcd's error text, which its clients use to identify errors; empty on success
 */
public record CallStatus(StatusCode code, String message) {
    public static final CallStatus OK = new CallStatus(StatusCode.OK, "");

    /**
     * Formats the status as Go clients do, such as {@code rpc error: code = PermissionDenied desc = etcdserver:
     * permission denied}.
     */
    public String toGoString() {
        return "rpc error: code = " + code.goName() + " desc = " + message;
    }

    public boolean isOk() {
        return code == StatusCode.OK;
    }
}
