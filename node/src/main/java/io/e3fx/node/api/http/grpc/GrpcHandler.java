package io.e3fx.node.api.http.grpc;

import com.google.protobuf.Message;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.Resources;
import io.e3fx.node.api.http.RpcLimits;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.UnreadBody;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.api.http.rpc.Rpcs;
import io.e3fx.node.api.http.rpc.ServerCall;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Handles gRPC requests and leaves all others to the next handler. Thread-safe and non-blocking. */
public final class GrpcHandler extends Handler.Abstract.NonBlocking {
    private static final String TYPE = "application/grpc";
    private static final HttpField TYPE_FIELD = new PreEncodedHttpField(HttpHeader.CONTENT_TYPE, TYPE);
    private static final HttpField ENCODINGS = new PreEncodedHttpField("grpc-accept-encoding", "identity,gzip");

    private final Rpcs methods;
    private final RpcLimits limits;
    private final Resources resources;

    public GrpcHandler(Rpcs methods, RpcLimits limits, Resources resources) {
        this.methods = methods;
        this.limits = limits;
        this.resources = resources;
    }

    /** Returns whether this is a gRPC request. Always false if no methods are registered. */
    private boolean serves(Request request) {
        if (methods.isEmpty() || request.getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_2) {
            return false;
        }
        String type = request.getHeaders().get(HttpHeader.CONTENT_TYPE);
        if (type == null || !type.toLowerCase(Locale.ROOT).startsWith(TYPE)) {
            return false;
        }
        return type.length() == TYPE.length() || "+;".indexOf(type.charAt(TYPE.length())) >= 0;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        if (!serves(request)) {
            return false;
        }
        if (!HttpMethod.POST.is(request.getMethod())) {
            Response.writeError(request, response, callback, HttpStatus.METHOD_NOT_ALLOWED_405);
            return true;
        }
        response.getHeaders().add(TYPE_FIELD);
        String path = request.getHttpURI().getPath();
        methods.byPath(path)
                .ifPresentOrElse(
                        method -> begin(method, request, response, callback),
                        () -> GrpcWire.reject(response, methods.unknown(path), callback));
        return true;
    }

    private <Q extends Message, R extends Message> void begin(
            Rpc<Q, R> method, Request request, Response response, Callback callback) {
        String encoding = request.getHeaders().get("grpc-encoding");
        GrpcFrames.Compression compression;
        switch (encoding) {
            case null -> compression = GrpcFrames.Compression.NONE;
            case "identity" -> compression = GrpcFrames.Compression.NONE;
            case "gzip" -> compression = GrpcFrames.Compression.GZIP;
            default -> {
                response.getHeaders().add(ENCODINGS);
                CallStatus status = new CallStatus(
                        StatusCode.UNIMPLEMENTED,
                        "grpc: Decompressor is not installed for grpc-encoding \"" + encoding + "\"");
                GrpcWire.reject(response, status, callback);
                return;
            }
        }
        String wait = request.getHeaders().get("grpc-timeout");
        Optional<Duration> timeout = Optional.ofNullable(wait).flatMap(GrpcText::timeout);
        if (wait != null && timeout.isEmpty()) {
            CallStatus status = new CallStatus(StatusCode.INTERNAL, "malformed grpc-timeout: " + wait);
            GrpcWire.reject(response, status, callback);
            return;
        }
        GrpcFrames frames = new GrpcFrames(request, compression, limits.requestBytes(), resources.bodies());
        var wire = new GrpcWire<Q, R>(request, response, frames, method.emptyRequest());
        Callback onComplete =
                Callback.from(callback.getInvocationType(), () -> finish(request, frames, callback), callback::failed);
        new ServerCall<>(request, onComplete, wire, method.opener(), resources).start(timeout);
    }

    /**
     * Completes the call. If the request was too large, first reads and discards the rest of it. Jetty resets a stream
     * that has unread data with CANCEL, and the client might then report a cancellation instead of the actual status.
     */
    private static void finish(Request request, GrpcFrames frames, Callback callback) {
        if (frames.isOversized()) {
            UnreadBody.await(request, callback::succeeded, callback::failed);
        } else {
            callback.succeeded();
        }
    }
}
