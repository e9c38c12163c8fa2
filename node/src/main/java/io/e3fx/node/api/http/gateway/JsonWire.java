package io.e3fx.node.api.http.gateway;

import com.google.protobuf.Message;
import io.e3fx.json.JsonObject;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.ContentType;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.connection.ClientConnection;
import io.e3fx.node.api.http.rpc.CallWire;
import io.e3fx.node.api.http.rpc.LazyBytes;
import io.e3fx.node.api.http.rpc.Rpc;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;

/** The JSON gateway transport of a call. A unary response is one document; streamed responses are one per line. */
final class JsonWire<Q extends Message, R extends Message> implements CallWire<Q, R> {
    private static final HttpField FROM_GRPC =
            new PreEncodedHttpField("Grpc-Metadata-Content-Type", "application/grpc");
    private static final String BEARER = "Bearer ";

    /**
     * The largest streamed response that is sent as a single HTTP chunk. A single chunk requires encoding the response
     * twice: first to compute the chunk's length, then to send it. Larger responses are split to avoid that cost.
     */
    private static final int MAX_ONE_CHUNK_BYTES = 4 << 20;

    private final ServerExchange exchange;
    private final Rpc<Q, R> method;
    private final JsonMessages<Q> requests;
    private ByteBuffer unaryResponse = BufferUtil.EMPTY_BUFFER;
    private boolean hasRead;
    private boolean hasWritten;

    JsonWire(ServerExchange exchange, Rpc<Q, R> method, byte[] body) {
        this.exchange = exchange;
        this.method = method;
        this.requests = new JsonMessages<>(body, method.emptyRequest());
    }

    @Override
    public Optional<String> metadata(String name) {
        Optional<String> value = exchange.header("Grpc-Metadata-" + name);
        return value.isEmpty() && name.equals("token")
                ? exchange.header("Authorization")
                        .map(token -> token.startsWith(BEARER) ? token.substring(BEARER.length()) : token)
                : value;
    }

    /**
     * Reads the next request.
     *
     * <p>If the method takes a single request, that is the first JSON value of the body, and the rest is ignored. An
     * empty body counts as an empty request.
     *
     * <p>On a bidirectional stream, a malformed request is treated as the end of input (recorded case watch-bad-json).
     */
    @Override
    public Inbound<Q> read() {
        if (method.kind() == Rpc.Kind.BIDIRECTIONAL) {
            Inbound<Q> next = requests.next();
            return next instanceof Inbound.Rejected ? new Inbound.End<>() : next;
        }
        if (hasRead) {
            return new Inbound.End<>();
        }
        hasRead = true;
        Inbound<Q> only = requests.next();
        return only instanceof Inbound.End ? new Inbound.Message<>(method.emptyRequest()) : only;
    }

    /**
     * Returns false, so that each response is its own HTTP chunk, as in etcd. Some clients parse each chunk as a JSON
     * document.
     */
    @Override
    public boolean supportsBatches() {
        return false;
    }

    @Override
    public void write(List<R> messages, Callback callback) {
        if (method.kind() == Rpc.Kind.UNARY) {
            unaryResponse = JsonWriter.unary(messages.getFirst());
            callback.succeeded();
            return;
        }
        begin();
        exchange.response().write(false, JsonWriter.line(messages.getFirst()), callback);
    }

    @Override
    public LazyBytes encode(List<R> messages) {
        begin();
        R message = messages.getFirst();
        if (method.kind() == Rpc.Kind.UNARY) {
            return JsonWriter.lazyUnary(message);
        }
        if (message.getSerializedSize() <= MAX_ONE_CHUNK_BYTES) {
            ClientConnection.chunks(exchange.request())
                    .ifPresent(chunks ->
                            chunks.announceChunk(JsonWriter.lazyLine(message).count()));
        }
        return JsonWriter.lazyLine(message);
    }

    @Override
    public Content.Sink sink() {
        return exchange.response();
    }

    private void begin() {
        if (!hasWritten) {
            hasWritten = true;
            exchange.headers().add(ContentType.JSON.field());
            exchange.headers().add(FROM_GRPC);
        }
    }

    @Override
    public void end(CallStatus status, Callback callback) {
        if (status.isOk()) {
            begin();
            exchange.response().write(true, unaryResponse, callback);
        } else if (method.kind() == Rpc.Kind.UNARY && hasWritten) {
            // The call's deadline passed while its response was being written. The client got the whole response
            // anyway, so finish without an error.
            exchange.response().write(true, BufferUtil.EMPTY_BUFFER, callback);
        } else if (method.kind() == Rpc.Kind.UNARY) {
            reject(exchange, status, callback);
        } else {
            if (!hasWritten) {
                exchange.response().setStatus(status.code().httpStatus());
                exchange.headers().add(ContentType.JSON.field());
            }
            exchange.response().write(true, streamError(status), callback);
        }
    }

    /** Ends a call with an error response. */
    static void reject(ServerExchange exchange, CallStatus status, Callback callback) {
        if (status.code() == StatusCode.UNAUTHENTICATED) {
            exchange.addHeader("WWW-Authenticate", status.message());
        }
        exchange.response().setStatus(status.code().httpStatus());
        exchange.headers().add(ContentType.JSON.field());
        exchange.response().write(true, error(status), callback);
    }

    /** Encodes an error. Repeats the message as {@code error}, the field used by gateways up to etcd 3.5. */
    private static ByteBuffer error(CallStatus status) {
        JsonObject error = JsonObject.EMPTY
                .with("error", status.message())
                .with("message", status.message())
                .with("code", status.code().number());
        return ByteBuffer.wrap(JsonObject.utf8(error.toString()));
    }

    /**
     * Encodes a stream error. Includes {@code grpc_code} and {@code http_code}, the fields used by gateways up to etcd
     * 3.5.
     */
    private static ByteBuffer streamError(CallStatus status) {
        StatusCode code = status.code();
        JsonObject error = JsonObject.EMPTY
                .with("code", code.number())
                .with("grpc_code", code.number())
                .with("http_code", code.httpStatus())
                .with("message", status.message());
        return ByteBuffer.wrap(JsonObject.utf8(JsonObject.EMPTY.with("error", error) + "\n"));
    }

    @Override
    public void release() {}
}
