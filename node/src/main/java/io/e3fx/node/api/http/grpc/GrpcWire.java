package io.e3fx.node.api.http.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.connection.ClientCertificate;
import io.e3fx.node.api.http.connection.ClientEndPoint;
import io.e3fx.node.api.http.connection.WriteCoalescer;
import io.e3fx.node.api.http.rpc.CallWire;
import io.e3fx.node.api.http.rpc.LazyBytes;
import java.util.List;
import java.util.Optional;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.http2.frames.PingFrame;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;

/**
 * The gRPC transport of a call. Messages are length-prefixed. The status is sent in the trailers, or in the headers if
 * no message was sent.
 */
final class GrpcWire<Q extends Message, R extends Message> implements CallWire<Q, R> {
    private static final String STATUS = "grpc-status";
    private static final HttpField OK = new PreEncodedHttpField(STATUS, "0");

    private final Request request;
    private final Response response;
    private final GrpcFrames frames;
    private final Q emptyRequest;
    private final HttpFields.Mutable trailers = HttpFields.build();
    private boolean hasResponded;

    GrpcWire(Request request, Response response, GrpcFrames frames, Q emptyRequest) {
        this.request = request;
        this.response = response;
        this.frames = frames;
        this.emptyRequest = emptyRequest;
    }

    @Override
    public Optional<String> metadata(String name) {
        return Optional.ofNullable(request.getHeaders().get(name));
    }

    @Override
    public Optional<String> certificateUser() {
        return ClientCertificate.userName(request);
    }

    @Override
    public Inbound<Q> read() {
        return switch (frames.next()) {
            case Inbound.Message(byte[] bytes) -> parse(bytes);
            case Inbound.Nothing() -> new Inbound.Nothing<>();
            case Inbound.End() -> new Inbound.End<>();
            case Inbound.Rejected(CallStatus status) -> new Inbound.Rejected<>(status);
            case Inbound.Broken(Throwable cause) -> new Inbound.Broken<>(cause);
        };
    }

    @SuppressWarnings("unchecked") // The parser comes from a message of the same type.
    private Inbound<Q> parse(byte[] bytes) {
        try {
            return new Inbound.Message<>((Q) emptyRequest.getParserForType().parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            return new Inbound.Rejected<>(
                    new CallStatus(StatusCode.INTERNAL, "grpc: error unmarshalling request: " + e.getMessage()));
        }
    }

    @Override
    public boolean supportsBatches() {
        return true;
    }

    /**
     * Writes the messages without setting Jetty's {@code last} flag. With that flag, Jetty (12.1.14) would send the
     * trailers before the rest of a partially written message.
     */
    @Override
    public void write(List<R> messages, Callback callback) {
        begin();
        response.write(false, GrpcWriter.frames(messages), callback);
    }

    /** Sends the headers, messages and trailers in one socket write, if flow control allows. */
    @Override
    public void writeAndEnd(List<R> messages, CallStatus status, Callback callback) {
        var connection = (HTTP2Connection) request.getConnectionMetaData().getConnection();
        WriteCoalescer writes = ClientEndPoint.writeCoalescer(connection.getEndPoint());
        writes.hold();
        try {
            CallWire.super.writeAndEnd(messages, status, callback);
        } finally {
            if (!writes.release()) {
                // The socket buffer is full, so some bytes are still unsent. They go out with the connection's next
                // write. Send a ping to cause such a write, which Jetty completes once the socket is writable.
                connection.getSession().ping(new PingFrame(false), Callback.NOOP);
            }
        }
    }

    @Override
    public LazyBytes encode(List<R> messages) {
        begin();
        return GrpcWriter.lazyFrames(messages);
    }

    @Override
    public Content.Sink sink() {
        return response;
    }

    private void begin() {
        if (!hasResponded) {
            hasResponded = true;
            response.setTrailersSupplier(() -> trailers);
        }
    }

    @Override
    public void end(CallStatus status, Callback callback) {
        end(status, hasResponded ? trailers : response.getHeaders());
        response.write(true, BufferUtil.EMPTY_BUFFER, callback);
    }

    /** Ends a call with a trailers-only response. */
    static void reject(Response response, CallStatus status, Callback callback) {
        end(status, response.getHeaders());
        response.write(true, BufferUtil.EMPTY_BUFFER, callback);
    }

    private static void end(CallStatus status, HttpFields.Mutable fields) {
        if (status.isOk()) {
            fields.put(OK);
        } else {
            fields.put(STATUS, String.valueOf(status.code().number()));
            fields.put("grpc-message", GrpcText.encoded(status.message()));
        }
    }

    @Override
    public void release() {
        frames.release();
    }
}
