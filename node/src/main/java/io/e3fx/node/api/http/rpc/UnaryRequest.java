package io.e3fx.node.api.http.rpc;

import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC call with exactly one request message. The RPC method runs only after the client has finished sending, so a
 * call that is aborted before that has no effect.
 */
final class UnaryRequest<Q, R> implements BidiStream<Q, R> {
    private final Function<Q, ResponseStream<R>> function;
    private @Nullable Q request;
    private @Nullable ResponseStream<R> responses;
    private @Nullable CallStatus rejection;

    UnaryRequest(Function<Q, ResponseStream<R>> function) {
        this.function = function;
    }

    @Override
    public void receive(Q received) {
        if (request != null) {
            rejection = new CallStatus(StatusCode.INTERNAL, "more than one request message for a unary method");
        }
        request = received;
    }

    @Override
    public void onHalfClose() {
        Q only = request;
        if (only == null) {
            rejection = new CallStatus(StatusCode.INTERNAL, "no request message for a unary method");
        } else if (rejection == null) {
            responses = function.apply(only);
        }
    }

    @Override
    public Next<R> next() {
        CallStatus rejected = rejection;
        if (rejected != null) {
            return new Next.End<>(rejected);
        }
        ResponseStream<R> open = responses;
        return open == null ? new Next.Nothing<>() : open.next();
    }

    @Override
    public void close() {
        ResponseStream<R> open = responses;
        if (open != null) {
            open.close();
        }
    }
}
