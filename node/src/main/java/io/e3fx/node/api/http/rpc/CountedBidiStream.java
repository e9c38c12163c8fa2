package io.e3fx.node.api.http.rpc;

import com.google.protobuf.Message;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.stats.CallMetrics;

/** Records metrics for a call: its start, its end and the size of its messages. */
final class CountedBidiStream<Q extends Message, R extends Message> implements BidiStream<Q, R> {
    private final BidiStream<Q, R> delegate;
    private final CallMetrics.Method calls;
    private final long startNanos = System.nanoTime();

    /** The final status, which remains CANCELLED if the client disconnects. */
    private StatusCode outcome = StatusCode.CANCELLED;

    CountedBidiStream(BidiStream<Q, R> delegate, CallMetrics.Method calls) {
        this.delegate = delegate;
        this.calls = calls;
        calls.started();
    }

    @Override
    public boolean acceptsRequests() {
        return delegate.acceptsRequests();
    }

    @Override
    public void receive(Q request) {
        calls.received(request.getSerializedSize());
        delegate.receive(request);
    }

    @Override
    public void onHalfClose() {
        delegate.onHalfClose();
    }

    @Override
    public Next<R> next() {
        return delegate.next();
    }

    @Override
    public void onSend(int bytes) {
        calls.sent(bytes);
        delegate.onSend(bytes);
    }

    @Override
    public void onEnd(CallStatus status) {
        outcome = status.code();
        delegate.onEnd(status);
    }

    @Override
    public void close() {
        calls.ended(outcome.goName(), System.nanoTime() - startNanos);
        delegate.close();
    }
}
