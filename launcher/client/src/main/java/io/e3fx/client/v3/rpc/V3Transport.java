package io.e3fx.client.v3.rpc;

import com.google.protobuf.Message;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Routing;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Delivers v3 calls to a member or to a snapshot file. Thread-safe. */
public interface V3Transport extends AutoCloseable {

    /** The responses of a call. */
    interface Responses<A extends Message> extends AutoCloseable {
        /**
         * Waits for the next message, and returns empty at the end of the stream. Only one thread may call this at a
         * time.
         */
        Optional<A> next() throws IOException, GrpcException;

        /** Sends another message on a bidirectional stream, from any thread. If that fails, {@link #next} throws. */
        void send(Message message);

        boolean isClosed();

        /** Cancels the call. May be called by any thread. */
        @Override
        void close();
    }

    /** Calls a unary method, and runs {@code onHeaders} when the server starts to respond. */
    <A extends Message> A call(
            Endpoint endpoint, V3Method<A> rpc, Message request, Optional<String> token, Runnable onHeaders)
            throws IOException, GrpcException, InterruptedException;

    /** Opens a streaming call. */
    <A extends Message> Responses<A> open(
            Endpoint endpoint, V3Method<A> rpc, List<? extends Message> requests, Optional<String> token)
            throws IOException, GrpcException, InterruptedException;

    /**
     * Asks a member whether it has a leader, without a login.
     *
     * @return whether the member has responded
     * @throws GrpcException only if the member reports that it has no leader
     */
    default boolean requireLeader(Endpoint endpoint) throws GrpcException, InterruptedException {
        return true;
    }

    /** Finds out whether the address leads to several members. */
    default Routing routing(Endpoint address, Optional<String> token)
            throws IOException, GrpcException, InterruptedException {
        return Routing.ONE_MEMBER;
    }

    /** Returns a transport with long timeouts. Use it for slow calls that send only one request message. */
    V3Transport withLongTimeouts();

    /** Returns a transport with a lower response size limit, for unary calls. */
    V3Transport withMaxReplyBytes(long maxBytes);

    /** Cancels all calls. */
    @Override
    void close();
}
