package io.e3fx.node.api.http.rpc;

import io.e3fx.node.api.http.CallStatus;

/**
 * The responses of a streaming call. The server pulls more responses only after the previous ones have been written, so
 * a slow client uses little memory. Methods are called serially, possibly on different threads, and must not block.
 *
 * @param <R> the response type
 */
public interface ResponseStream<R> {
    /**
     * Polls for the next response. After {@link Next.Nothing}, the server polls again when {@link Call#wakeUp()} is
     * called.
     */
    Next<R> next();

    /** Called once when the call ends, for any reason. */
    default void close() {}

    /** The result of polling for a response. */
    sealed interface Next<R> {
        /** A response to send. */
        record Response<R>(R message) implements Next<R> {}

        /** No response is available yet. */
        record Nothing<R>() implements Next<R> {}

        /** The stream ends. */
        record End<R>(CallStatus status) implements Next<R> {}
    }
}
