package io.e3fx.node.api.http;

import java.util.concurrent.atomic.AtomicReference;

/** Holds the response to a unary call once the method provides it. Thread-safe. */
final class UnaryAnswer<R> implements AnswerStream<R>, Responder<R> {
    private final Call call;
    private final AtomicReference<Next<R>> given = new AtomicReference<>(new Next.Nothing<>());

    UnaryAnswer(Call call) {
        this.call = call;
    }

    @Override
    public void send(R message) {
        give(new Next.Answer<>(message));
    }

    @Override
    public void refuse(CallStatus status) {
        give(new Next.End<>(status));
    }

    private void give(Next<R> answer) {
        Next<R> before = given.get();
        if (before instanceof Next.Nothing && given.compareAndSet(before, answer)) {
            call.wakeUp();
        }
    }

    @Override
    public Next<R> next() {
        Next<R> next = given.get();
        if (next instanceof Next.Answer) {
            // Also drops the response, which may keep an old version of the store reachable.
            given.set(new Next.End<>(CallStatus.OK));
        }
        return next;
    }
}
