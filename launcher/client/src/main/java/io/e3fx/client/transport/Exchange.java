package io.e3fx.client.transport;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A request and its outcome. Immutable.
 *
 * @param body the request body as sent; may contain a user's new password
 * @param duration the time until the result was known
 */
public record Exchange(String method, URI url, Optional<String> body, Duration duration, Result result) {

    /** How a request ended, or how a stream began. */
    public sealed interface Result {
        /** The status or the reason, untranslated. */
        String text();
    }

    /** An HTTP response. A gRPC call has this result only if it succeeded. */
    public record HttpStatus(int code) implements Result {
        @Override
        public String text() {
            return Integer.toString(code);
        }
    }

    /** A gRPC status other than OK. */
    public record GrpcError(int code, String message) implements Result {
        /** The names in etcd's logs and metrics, by code. */
        private static final List<String> NAMES = List.of(
                "OK",
                "Canceled",
                "Unknown",
                "InvalidArgument",
                "DeadlineExceeded",
                "NotFound",
                "AlreadyExists",
                "PermissionDenied",
                "ResourceExhausted",
                "FailedPrecondition",
                "Aborted",
                "OutOfRange",
                "Unimplemented",
                "Internal",
                "Unavailable",
                "DataLoss",
                "Unauthenticated");

        @Override
        public String text() {
            String name = code >= 0 && code < NAMES.size() ? NAMES.get(code) : "Code(" + code + ")";
            return message.isEmpty() ? name : name + ": " + message;
        }
    }

    /** A gRPC stream has delivered its first message. It may still fail. */
    public record StreamOpened() implements Result {
        @Override
        public String text() {
            return "200";
        }
    }

    /** etcd rejects a watch with a message in the stream, and not with a status. */
    public record WatchRejected(String text) implements Result {}

    /** The response began, but was not read to its end. */
    public record Incomplete(String text) implements Result {}

    public record NoResponse(String text) implements Result {}
}
