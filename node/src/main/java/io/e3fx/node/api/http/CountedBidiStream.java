package io.e3fx.node.api.http;

import com.google.protobuf.Message;
import io.e3fx.node.stats.CallMetrics;

/** Records metrics for a call: its start, its end and the size of its messages. */
final class CountedBidiStream<Q extends Message, R extends Message> implements BidiStream<Q, R> {
    private final BidiStream<Q, R> conversation;
    private final CallMetrics.Method calls;
    private final long startNanos = System.nanoTime();

    /** Remains CANCELLED if the client disconnects. */
    private StatusCode outcome = StatusCode.CANCELLED;

    CountedBidiStream(BidiStream<Q, R> conversation, CallMetrics.Method calls) {
        this.conversation = conversation;
        this.calls = calls;
        calls.began();
    }

    @Override
    public boolean takesRequests() {
        return conversation.takesRequests();
    }

    @Override
    public void receive(Q request) {
        calls.received(request.getSerializedSize());
        conversation.receive(request);
    }

    @Override
    public void receivedAll() {
        conversation.receivedAll();
    }

    @Override
    public Next<R> next() {
        return conversation.next();
    }

    @Override
    public void sending(int bytes) {
        calls.sent(bytes);
    }

    @Override
    public void endsWith(CallStatus status) {
        outcome = status.code();
        conversation.endsWith(status);
    }

    @Override
    public void close() {
        calls.ended(outcome.inGo(), System.nanoTime() - startNanos);
        conversation.close();
    }
}
