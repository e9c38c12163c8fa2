package io.e3fx.node.api.http.rpc;

import com.google.protobuf.Message;
import io.e3fx.node.stats.CallMetrics;
import java.util.List;

/**
 * A method that clients can call over gRPC and the JSON gateway. Immutable.
 *
 * @param <Q> the request type
 * @param <R> the response type
 * @param path the gRPC path, such as {@code /etcdserverpb.KV/Range}
 * @param gatewayPaths paths relative to {@code /v3/}, such as {@code kv/range}; empty for a gRPC-only method
 * @param emptyRequest the default instance of the request type
 */
public record Rpc<Q extends Message, R extends Message>(
        String path, List<String> gatewayPaths, Q emptyRequest, Kind kind, Opener<Q, R> opener) {

    /** Which side may send more than one message. */
    public enum Kind {
        UNARY("unary"),
        SERVER_STREAMING("server_stream"),
        BIDIRECTIONAL("bidi_stream");

        private final String metricsLabel;

        Kind(String metricsLabel) {
            this.metricsLabel = metricsLabel;
        }
    }

    /** Starts a call. */
    @FunctionalInterface
    public interface Opener<Q, R> {
        /** Called once per call, before its first request is delivered. */
        BidiStream<Q, R> open(Call call);
    }

    /** Handles a unary call. Must not block. */
    @FunctionalInterface
    public interface Unary<Q, R> {
        /** Handles the request and eventually completes {@code responder}. */
        void handle(Call call, Q request, Responder<R> responder);
    }

    /** Handles a server-streaming call. Must not block. */
    @FunctionalInterface
    public interface ServerStreaming<Q, R> {
        /** Opens the response stream. */
        ResponseStream<R> handle(Call call, Q request);
    }

    public Rpc {
        gatewayPaths = List.copyOf(gatewayPaths);
    }

    /** Returns a copy that records call metrics. */
    Rpc<Q, R> counted(CallMetrics metrics) {
        CallMetrics.Method calls = metrics.of(kind.metricsLabel, path);
        return withOpener(call -> new CountedBidiStream<>(opener.open(call), calls));
    }

    /** Whether each side sends one message. */
    public boolean isUnary() {
        return kind == Kind.UNARY;
    }

    /** Returns a copy with a different opener. */
    public Rpc<Q, R> withOpener(Opener<Q, R> other) {
        return new Rpc<>(path, gatewayPaths, emptyRequest, kind, other);
    }

    /** Creates a method with one request and one response. */
    public static <Q extends Message, R extends Message> Rpc<Q, R> unary(
            String path, List<String> gatewayPaths, Q emptyRequest, Unary<Q, R> function) {
        return new Rpc<>(
                path,
                gatewayPaths,
                emptyRequest,
                Kind.UNARY,
                call -> new UnaryRequest<>(request -> {
                    var reply = new UnaryResponse<R>(call);
                    function.handle(call, request, reply);
                    return reply;
                }));
    }

    /**
     * Creates a unary method that may wait a long time for its response.
     *
     * @param function returns a stream with at most one response; the stream is closed if the client disconnects
     */
    public static <Q extends Message, R extends Message> Rpc<Q, R> longRunningUnary(
            String path, List<String> gatewayPaths, Q emptyRequest, ServerStreaming<Q, R> function) {
        return new Rpc<>(
                path,
                gatewayPaths,
                emptyRequest,
                Kind.UNARY,
                call -> new UnaryRequest<>(request -> function.handle(call, request)));
    }

    /** Creates a method with one request and a stream of responses. */
    public static <Q extends Message, R extends Message> Rpc<Q, R> serverStreaming(
            String path, List<String> gatewayPaths, Q emptyRequest, ServerStreaming<Q, R> function) {
        return new Rpc<>(
                path,
                gatewayPaths,
                emptyRequest,
                Kind.SERVER_STREAMING,
                call -> new UnaryRequest<>(request -> function.handle(call, request)));
    }

    /** Creates a method that streams both requests and responses. */
    public static <Q extends Message, R extends Message> Rpc<Q, R> bidirectional(
            String path, List<String> gatewayPaths, Q emptyRequest, Opener<Q, R> opener) {
        return new Rpc<>(path, gatewayPaths, emptyRequest, Kind.BIDIRECTIONAL, opener);
    }
}
