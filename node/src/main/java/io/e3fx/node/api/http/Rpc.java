package io.e3fx.node.api.http;

import com.google.protobuf.Message;
import io.e3fx.node.stats.CallMetrics;
import java.util.List;

/**
 * A method that clients can call, over gRPC and over the JSON gateway. Immutable.
 *
 * @param <Q> the type of the requests
 * @param <R> the type of the answers
 * @param path what gRPC calls it by, such as {@code /etcdserverpb.KV/Range}
 * @param gatewayPaths below {@code /v3/}, such as {@code kv/range}; none for a method that only gRPC has
 * @param emptyRequest a request in which nothing is set
 * @param kind which side streams
 * @param opener begins a call
 */
public record Rpc<Q extends Message, R extends Message>(
        String path, List<String> gatewayPaths, Q emptyRequest, Kind kind, Opener<Q, R> opener) {

    /** Which side may send more than one message. */
    enum Kind {
        UNARY("unary"),
        SERVER_STREAMING("server_stream"),
        BIDIRECTIONAL("bidi_stream");

        private final String inMetrics;

        Kind(String inMetrics) {
            this.inMetrics = inMetrics;
        }
    }

    /** Begins a call. */
    @FunctionalInterface
    public interface Opener<Q, R> {
        /** Called once for each call, before any of its requests is there. */
        BidiStream<Q, R> open(Call call);
    }

    /** Answers a single request; must not block. */
    @FunctionalInterface
    public interface Unary<Q, R> {
        /** Takes the request and sees to it that {@code reply} gets an answer. */
        void answer(Call call, Q request, Responder<R> responder);
    }

    /** Answers a single request with a stream; must not block. */
    @FunctionalInterface
    public interface ServerStreaming<Q, R> {
        /** Begins the stream. */
        AnswerStream<R> answer(Call call, Q request);
    }

    public Rpc {
        gatewayPaths = List.copyOf(gatewayPaths);
    }

    /** The same method, whose calls are counted. */
    Rpc<Q, R> counted(CallMetrics metrics) {
        CallMetrics.Method calls = metrics.of(kind.inMetrics, path);
        return openedBy(call -> new CountedBidiStream<>(opener.open(call), calls));
    }

    /** Whether each side sends one message. */
    public boolean isUnary() {
        return kind == Kind.UNARY;
    }

    /** The same method, whose calls {@code other} opens. */
    public Rpc<Q, R> openedBy(Opener<Q, R> other) {
        return new Rpc<>(path, gatewayPaths, emptyRequest, kind, other);
    }

    /** One request, one answer. */
    public static <Q extends Message, R extends Message> Rpc<Q, R> unary(
            String path, List<String> gatewayPaths, Q emptyRequest, Unary<Q, R> function) {
        return new Rpc<>(
                path,
                gatewayPaths,
                emptyRequest,
                Kind.UNARY,
                call -> new UnaryRequest<>(request -> {
                    var reply = new UnaryAnswer<R>(call);
                    function.answer(call, request, reply);
                    return reply;
                }));
    }

    /**
     * One request, one answer that may take long to come.
     *
     * @param function its stream has one answer at most, and hears when the client goes
     */
    public static <Q extends Message, R extends Message> Rpc<Q, R> waiting(
            String path, List<String> gatewayPaths, Q emptyRequest, ServerStreaming<Q, R> function) {
        return new Rpc<>(
                path,
                gatewayPaths,
                emptyRequest,
                Kind.UNARY,
                call -> new UnaryRequest<>(request -> function.answer(call, request)));
    }

    /** One request, many answers. */
    public static <Q extends Message, R extends Message> Rpc<Q, R> serverStreaming(
            String path, List<String> gatewayPaths, Q emptyRequest, ServerStreaming<Q, R> function) {
        return new Rpc<>(
                path,
                gatewayPaths,
                emptyRequest,
                Kind.SERVER_STREAMING,
                call -> new UnaryRequest<>(request -> function.answer(call, request)));
    }

    /** Many requests, many answers. */
    public static <Q extends Message, R extends Message> Rpc<Q, R> bidirectional(
            String path, List<String> gatewayPaths, Q emptyRequest, Opener<Q, R> opener) {
        return new Rpc<>(path, gatewayPaths, emptyRequest, Kind.BIDIRECTIONAL, opener);
    }
}
