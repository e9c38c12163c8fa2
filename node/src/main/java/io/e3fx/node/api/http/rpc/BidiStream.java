package io.e3fx.node.api.http.rpc;

import io.e3fx.node.api.http.CallStatus;

/**
 * A bidirectional stream. Requests are delivered one at a time, each followed by a call to {@link #next()}, so that
 * neither direction can starve the other.
 *
 * @param <Q> the request type
 * @param <R> the response type
 */
public interface BidiStream<Q, R> extends ResponseStream<R> {
    /** Returns false to pause the delivery of requests. Checked again after {@link Call#wakeUp()}. */
    default boolean acceptsRequests() {
        return true;
    }

    /** Called for each request from the client. */
    void receive(Q request);

    /** Called when the client half-closes the stream. It may still receive responses. */
    void onHalfClose();

    /** Called with the serialized size of the responses that are being sent. */
    default void onSend(int bytes) {}

    /**
     * Called with the final status sent to the client, whether this stream or the server produced it. Not called if the
     * client has disconnected.
     */
    default void onEnd(CallStatus status) {}
}
