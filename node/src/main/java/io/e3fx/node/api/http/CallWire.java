package io.e3fx.node.api.http;

import java.util.List;
import java.util.Optional;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.util.Callback;

/**
 * How one call's messages are read from and written to HTTP. Its {@link ServerCall} uses it in turn; only {@link #metadata} and
 * {@link #certifiedUser} are for any thread.
 */
interface CallWire<Q, R> {
    /** See {@link Call#metadata}. */
    Optional<String> metadata(String name);

    /** See {@link Call#certifiedUser}. */
    default Optional<String> certifiedUser() {
        return Optional.empty();
    }

    /** Reads what the client has sent since the last time. */
    Heard<Q> read();

    /** Whether a write may have more than one response. */
    boolean takesBatches();

    /** Sends small responses in one write. */
    void write(List<R> messages, Callback callback);

    /** Like {@link #write} followed by {@link #end}. */
    default void writeAndEnd(List<R> messages, CallStatus status, Callback callback) {
        write(messages, Callback.from(callback.getInvocationType(), () -> end(status, callback), callback::failed));
    }

    /** Prepares responses of any size, which the caller then writes to {@link #sink}. May take long. */
    LazyBytes encode(List<R> messages);

    Content.Sink sink();

    /** Ends the call. */
    void end(CallStatus status, Callback callback);

    /** Gives back what was read and not used. */
    void release();

    /** The next thing from the client. */
    sealed interface Heard<Q> {
        /** A whole request. */
        record Message<Q>(Q request) implements Heard<Q> {}

        /** Nothing yet. */
        record Nothing<Q>() implements Heard<Q> {}

        /** The client sends no more. */
        record End<Q>() implements Heard<Q> {}

        /** Something that ends the call. */
        record Refused<Q>(CallStatus status) implements Heard<Q> {}

        /** The stream broke off. */
        record Broken<Q>(Throwable cause) implements Heard<Q> {}
    }
}
