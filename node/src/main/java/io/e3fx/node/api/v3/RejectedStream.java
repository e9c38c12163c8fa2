package io.e3fx.node.api.v3;

import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.rpc.BidiStream;

/** Ends a call with an error at once, and ignores its requests. */
record RejectedStream<Q, R>(CallStatus status) implements BidiStream<Q, R> {

    @Override
    public void receive(Q request) {}

    @Override
    public void onHalfClose() {}

    @Override
    public Next<R> next() {
        return new Next.End<>(status);
    }
}
