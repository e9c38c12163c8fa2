package io.e3fx.node.api.http.rpc;

import io.e3fx.node.api.http.CallStatus;
import java.util.List;
import java.util.Optional;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.util.Callback;

/**
 * Reads and writes one call's messages over HTTP. Its {@link ServerCall} uses it serially; only {@link #metadata} and
 * {@link #certificateUser} are thread-safe.
 */
public interface CallWire<Q, R> {
    /** See {@link Call#metadata}. */
    Optional<String> metadata(String name);

    /** Returns the user named by the client certificate; see {@link Call#certificateUser}. */
    default Optional<String> certificateUser() {
        return Optional.empty();
    }

    /** Polls for the next input from the client. */
    Inbound<Q> read();

    /** Whether several responses may be sent in one write. */
    boolean supportsBatches();

    /** Sends small responses in one write. */
    void write(List<R> messages, Callback callback);

    /** Like {@link #write} followed by {@link #end}. */
    default void writeAndEnd(List<R> messages, CallStatus status, Callback callback) {
        write(messages, Callback.from(callback.getInvocationType(), () -> end(status, callback), callback::failed));
    }

    /**
     * Encodes responses that may be large, and can therefore be slow. The caller writes the result to {@link #sink}.
     */
    LazyBytes encode(List<R> messages);

    Content.Sink sink();

    /** Ends the call. */
    void end(CallStatus status, Callback callback);

    /** Releases buffered input that was not consumed. */
    void release();

    /** The result of polling for client input. */
    sealed interface Inbound<Q> {
        /** A complete request. */
        record Message<Q>(Q request) implements Inbound<Q> {}

        /** No complete request is available yet. */
        record Nothing<Q>() implements Inbound<Q> {}

        /** The client has half-closed the stream. */
        record End<Q>() implements Inbound<Q> {}

        /** The input was rejected; the call ends with this status. */
        record Rejected<Q>(CallStatus status) implements Inbound<Q> {}

        /** The transport failed. */
        record Broken<Q>(Throwable cause) implements Inbound<Q> {}
    }
}
