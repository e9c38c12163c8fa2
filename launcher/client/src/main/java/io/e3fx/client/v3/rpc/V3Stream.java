package io.e3fx.client.v3.rpc;

import com.google.protobuf.Message;
import io.e3fx.client.Attempt;
import io.e3fx.client.EndpointRotation;
import io.e3fx.client.EtcdException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.transport.Endpoint;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;

/** The responses of a streaming call. Confined to one thread, except for {@link #send} and {@link #close}. */
public final class V3Stream<A extends Message> implements AutoCloseable {

    private final V3Method<A> rpc;
    private final V3Calls.Opened<A> opened;

    V3Stream(V3Method<A> rpc, V3Calls.Opened<A> opened) {
        this.rpc = rpc;
        this.opened = opened;
    }

    /**
     * Returns the stream's first response. Does not block, because that response arrived when the stream was opened.
     */
    public A first() {
        return opened.first().value();
    }

    /**
     * Waits for the next response after the first.
     *
     * @return absent at the end of the stream
     * @throws UnavailableException if the connection was lost or the member is shutting down
     */
    public Optional<A> next() throws EtcdException, InterruptedException {
        Endpoint endpoint = opened.first().endpoint();
        try {
            try {
                return opened.response().next();
            } catch (GrpcException status) {
                throw GrpcErrors.of(endpoint, rpc, status);
            }
        } catch (InterruptedIOException e) {
            throw EndpointRotation.interruption(e);
        } catch (IOException e) {
            throw new UnavailableException(List.of(Attempt.of(endpoint, e)), e);
        }
    }

    /** Sends another request on a bidirectional stream. If that fails, {@link #next} throws. */
    public void send(Message request) {
        opened.response().send(request);
    }

    @Override
    public void close() {
        opened.response().close();
    }
}
