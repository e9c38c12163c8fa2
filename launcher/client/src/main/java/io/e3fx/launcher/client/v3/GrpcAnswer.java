package io.e3fx.launcher.client.v3;

import com.google.protobuf.Message;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.eclipse.jetty.client.AsyncRequestContent;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/** The messages of one answer as they come. {@link #next} is for one thread; {@link #close} ends it from any. */
final class GrpcAnswer<A extends Message> implements V3Transport.Responses<A> {

    static final String TOO_LARGE = "a response of more than ";

    /** The mark of compressed messages, for which we do not ask, and the length. */
    private static final int PREFIX_BYTES = 5;

    private static final String STATUS = "grpc-status";

    private final Request request;
    private final AsyncRequestContent requests;
    private final Response response;
    private final InputStream body;
    private final V3Method<A> rpc;
    private final long maxBytes;
    private volatile boolean isClosed;
    private @Nullable WatchFragments fragments;

    GrpcAnswer(
            Request request,
            AsyncRequestContent requests,
            Response response,
            InputStream body,
            V3Method<A> rpc,
            long maxBytes) {
        this.request = request;
        this.requests = requests;
        this.response = response;
        this.body = body;
        this.rpc = rpc;
        this.maxBytes = maxBytes;
    }

    @Override
    public Optional<A> next() throws IOException, GrpcException {
        if (fragments != null && fragments.hasNext()) {
            return Optional.of(rpc.parser().parseFrom(fragments.next()));
        }
        byte[] prefix = new byte[PREFIX_BYTES];
        int read = read(prefix);
        if (read == 0) {
            checkStatus();
            return Optional.empty();
        }
        if (read < PREFIX_BYTES || prefix[0] != 0) {
            throw new EOFException("invalid gRPC message");
        }
        int length = ByteBuffer.wrap(prefix).getInt(1);
        if (length > WatchFragments.FRAGMENT_BYTES && rpc.equals(V3Method.WATCH)) {
            fragments = new WatchFragments(body, length, maxBytes);
            return next();
        }
        if (length > maxBytes && rpc.equals(V3Method.RANGE)) {
            // Another member would send the same.
            throw new GrpcException(GrpcException.RESOURCE_EXHAUSTED, TOO_LARGE + maxBytes + " bytes");
        }
        if (length < 0 || length > maxBytes) {
            throw new IOException("the response exceeds " + maxBytes + " bytes");
        }
        byte[] message = new byte[length];
        if (read(message) < length) {
            throw new EOFException("the response ended in the middle of a message");
        }
        return Optional.of(rpc.parser().parseFrom(message));
    }

    /** Never asks for no bytes, as {@link InputStream#readNBytes(int)} may: Jetty's stream would wait for more. */
    private int read(byte[] bytes) throws IOException {
        return body.readNBytes(bytes, 0, bytes.length);
    }

    /** The status stands behind the messages, or in the head where there are none. */
    private void checkStatus() throws IOException, GrpcException {
        HttpFields trailers = response.getTrailers();
        HttpFields fields = trailers != null && trailers.contains(STATUS) ? trailers : response.getHeaders();
        String status = fields.get(STATUS);
        if (status == null) {
            throw new EOFException("the response ended without a status");
        }
        if (!status.equals("0")) {
            String message = Optional.ofNullable(fields.get("grpc-message")).orElse("");
            throw new GrpcException(
                    Integer.parseInt(status), URLDecoder.decode(message.replace("+", "%2B"), StandardCharsets.UTF_8));
        }
    }

    @Override
    public void send(Message message) {
        requests.write(GrpcTransport.framed(message), Callback.NOOP);
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        isClosed = true;
        var _ = request.abort(new IOException("closed"));
    }
}
