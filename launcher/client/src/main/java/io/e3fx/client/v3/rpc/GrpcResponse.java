package io.e3fx.client.v3.rpc;

import com.google.protobuf.Message;
import io.e3fx.client.transport.Exchange;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.GrpcChannel;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The response messages of a gRPC call. Only one thread may call {@link #next}; any thread may call {@link #close}. */
public final class GrpcResponse<A extends Message> implements V3Transport.Responses<A> {

    /** The size of the message prefix: a compression flag, which must be unset, followed by the message length. */
    private static final int PREFIX_BYTES = 5;

    private final GrpcChannel.Call call;
    private final InputStream body;
    private final V3Method<A> rpc;
    private final long maxBytes;
    private final CallLog log;
    private volatile boolean isClosed;
    private @Nullable WatchFragments fragments;

    GrpcResponse(GrpcChannel.Call call, V3Method<A> rpc, long maxBytes, CallLog log) {
        this.call = call;
        this.body = call.responses();
        this.rpc = rpc;
        this.maxBytes = maxBytes;
        this.log = log;
    }

    @Override
    public Optional<A> next() throws IOException, GrpcException {
        try {
            Optional<A> message = readMessage();
            message.ifPresentOrElse(log::received, log::succeeded);
            return message;
        } catch (GrpcException e) {
            log.failed(e);
            throw e;
        } catch (IOException e) {
            log.report(new Exchange.Incomplete(FailureText.of(e)));
            throw e;
        }
    }

    private Optional<A> readMessage() throws IOException, GrpcException {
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
            return readMessage();
        }
        if (length > maxBytes && rpc.equals(V3Method.RANGE)) {
            // Do not fail over: another member would send the same response.
            throw GrpcException.responseTooLarge(maxBytes);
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

    /** Fills the array, unless the stream ends first. */
    private int read(byte[] bytes) throws IOException {
        return body.readNBytes(bytes, 0, bytes.length);
    }

    private void checkStatus() throws IOException, GrpcException {
        GrpcChannel.Status status =
                call.status().orElseThrow(() -> new EOFException("the response ended without a status"));
        if (status.code() != 0) {
            throw new GrpcException(status.code(), status.cause(), status.message());
        }
    }

    @Override
    public void send(Message message) {
        call.send(GrpcTransport.framed(message));
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        isClosed = true;
        log.report(new Exchange.Incomplete("cancelled"));
        call.cancel();
    }
}
