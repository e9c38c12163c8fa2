package io.e3fx.client.transport;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Carries the gRPC calls of one client, as length-prefixed messages. Thread-safe. */
public interface GrpcChannel extends AutoCloseable {

    /**
     * The parameters for starting a call.
     *
     * @param idleTimeout the maximum time without response data; zero denotes a bidirectional stream, which stays open
     *     without a timeout
     */
    record Start(
            Endpoint endpoint,
            String path,
            Map<String, String> metadata,
            List<ByteBuffer> messages,
            Duration idleTimeout) {}

    record Status(int code, FailureCause cause, String message) {
        /** Classifies a server's status. */
        public Status(int code, String message) {
            this(code, code == 0 ? FailureCause.OTHER : FailureCause.ofServerText(message), message);
        }
    }

    interface Call {
        InputStream responses();

        /** Returns the call's status; empty if the member sent none. Valid only after all responses have been read. */
        Optional<Status> status();

        /** Sends a message without blocking. A failure is reported when the responses are read. */
        void send(ByteBuffer message);

        void cancel();
    }

    /**
     * Starts a call and waits for the response headers.
     *
     * @throws NotSentException if the member definitely did not receive the request
     * @throws IOException if the member may have received the request
     */
    Call open(Start start, Duration timeout) throws IOException, InterruptedException;

    /** Makes later calls to the endpoint use another connection. Open calls continue. */
    void reconnect(Endpoint endpoint);

    /** Opens a connection that no other call uses. The caller closes it. */
    Connection connect(Endpoint endpoint, Duration timeout) throws NotSentException, InterruptedException;

    /** A single connection. It never reconnects, because a new connection may lead to another member. */
    interface Connection {
        /** Like {@link GrpcChannel#open}. */
        Call open(Start start, Duration timeout) throws IOException, InterruptedException;

        boolean isOpen();

        void close();
    }

    /** Cancels all calls. */
    @Override
    void close();
}
