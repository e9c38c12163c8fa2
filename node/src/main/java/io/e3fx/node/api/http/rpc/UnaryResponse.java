package io.e3fx.node.api.http.rpc;

import io.e3fx.node.api.http.CallStatus;
import java.util.concurrent.atomic.AtomicReference;

/** Holds the response to a unary call once the method provides it. Thread-safe. */
final class UnaryResponse<R> implements ResponseStream<R>, Responder<R> {
    private final Call call;
    private final AtomicReference<Next<R>> result = new AtomicReference<>(new Next.Nothing<>());

    UnaryResponse(Call call) {
        this.call = call;
    }

    @Override
    public void send(R message) {
        complete(new Next.Response<>(message));
    }

    @Override
    public void reject(CallStatus status) {
        complete(new Next.End<>(status));
    }

    private void complete(Next<R> outcome) {
        Next<R> before = result.get();
        if (before instanceof Next.Nothing && result.compareAndSet(before, outcome)) {
            call.wakeUp();
        }
    }

    @Override
    public Next<R> next() {
        Next<R> next = result.get();
        if (next instanceof Next.Response) {
            // Drop the reference to the response, which may keep an old version of the store in memory.
            result.set(new Next.End<>(CallStatus.OK));
        }
        return next;
    }
}
