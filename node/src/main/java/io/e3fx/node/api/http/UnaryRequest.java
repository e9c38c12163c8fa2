package io.e3fx.node.api.http;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A single-request call. The method runs only after the client has finished sending, so a call aborted earlier has no
 * effect.
 */
final class UnaryRequest<Q, R> implements BidiStream<Q, R> {
    private final Function<Q, AnswerStream<R>> function;
    private @Nullable Q request;
    private @Nullable AnswerStream<R> answers;
    private @Nullable CallStatus refusal;

    UnaryRequest(Function<Q, AnswerStream<R>> function) {
        this.function = function;
    }

    @Override
    public void receive(Q received) {
        if (request != null) {
            refusal = new CallStatus(StatusCode.INTERNAL, "more than one request message for a unary method");
        }
        request = received;
    }

    @Override
    public void receivedAll() {
        Q only = request;
        if (only == null) {
            refusal = new CallStatus(StatusCode.INTERNAL, "no request message for a unary method");
        } else if (refusal == null) {
            answers = function.apply(only);
        }
    }

    @Override
    public Next<R> next() {
        CallStatus refused = refusal;
        if (refused != null) {
            return new Next.End<>(refused);
        }
        AnswerStream<R> open = answers;
        return open == null ? new Next.Nothing<>() : open.next();
    }

    @Override
    public void close() {
        AnswerStream<R> open = answers;
        if (open != null) {
            open.close();
        }
    }
}
