package io.e3fx.node.api.http;

/**
 * A stream both ways. Requests are handed over one by one, each followed by a call of {@link #next()}, so that neither side can
 * crowd out the other.
 *
 * @param <Q> the type of the requests
 * @param <R> the type of the answers
 */
public interface BidiStream<Q, R> extends AnswerStream<R> {
    /** False while no further request is wanted; looked at again after {@link Call#wakeUp()}. */
    default boolean takesRequests() {
        return true;
    }

    /** The client has sent this. */
    void receive(Q request);

    /** The client sends no more, but may still listen. */
    void receivedAll();

    /** Responses of this serialized size are being sent. */
    default void sending(int bytes) {}

    /** The client gets this status, its own or the server's, and nothing after it. Not called when the client has gone. */
    default void endsWith(CallStatus status) {}
}
