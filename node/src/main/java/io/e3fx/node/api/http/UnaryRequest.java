package io.e3fx.node.api.http;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A call with a single request, which counts when it is there as a whole: a call that breaks off before changes nothing. */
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
