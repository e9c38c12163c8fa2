package io.e3fx.node.api.v3;

import com.google.protobuf.Message;
import io.e3fx.messages.TxnRequest;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.rpc.BidiStream;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.faults.ClientFault;
import io.e3fx.node.faults.ClientFaults;
import io.e3fx.node.faults.ClientFaults.Traffic;
import io.e3fx.node.v3.KeyRange;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Applies injected faults to a gRPC call. A fault either delays the requests or drops the response to a write. */
final class FaultyStream<Q extends Message, R extends Message> implements BidiStream<Q, R> {
    /**
     * The maximum number of requests that one stream delays at a time. Further requests are not read until there is
     * space, and their delay starts only then.
     */
    private static final int MAX_DELAYED = 128;

    private static final Set<String> WRITES = Set.of(
            "PutRequest",
            "DeleteRangeRequest",
            "LeaseGrantRequest",
            "LeaseRevokeRequest",
            "LockRequest",
            "UnlockRequest",
            "CampaignRequest",
            "ProclaimRequest",
            "ResignRequest");

    private record Delayed(Optional<CompletableFuture<Void>> hold, Runnable delivery) {}

    private final Call call;
    private final ClientFaults faults;
    private final Traffic traffic;
    private final BidiStream<Q, R> delegate;
    private final Queue<Delayed> delayed = new ArrayDeque<>();
    private Optional<Q> write = Optional.empty();
    private Optional<CompletableFuture<Void>> responseHold = Optional.empty();

    private FaultyStream(Call call, ClientFaults faults, Traffic traffic, BidiStream<Q, R> delegate) {
        this.call = call;
        this.faults = faults;
        this.traffic = traffic;
        this.delegate = delegate;
    }

    static <Q extends Message, R extends Message> Rpc<Q, R> wrap(Rpc<Q, R> method) {
        Traffic traffic = method.kind() == Rpc.Kind.UNARY ? Traffic.REQUEST : Traffic.BACKGROUND;
        return method.withOpener(call -> {
            BidiStream<Q, R> stream = method.opener().open(call);
            Optional<ClientFaults> faults = call.faults();
            return faults.isEmpty() || (faults.get().isIdle() && method.kind() != Rpc.Kind.BIDIRECTIONAL)
                    ? stream
                    : new FaultyStream<>(call, faults.get(), traffic, stream);
        });
    }

    @Override
    public boolean acceptsRequests() {
        return delayed.size() < MAX_DELAYED && delegate.acceptsRequests();
    }

    @Override
    public void receive(Q request) {
        write = Optional.of(request).filter(FaultyStream::isWrite);
        delayed.add(new Delayed(hold(ClientFault.Kind.DELAY, request), () -> delegate.receive(request)));
    }

    @Override
    public void onHalfClose() {
        delayed.add(new Delayed(Optional.empty(), delegate::onHalfClose));
    }

    @Override
    public Next<R> next() {
        if (responseHold.isPresent()) {
            return responseHold.get().isDone() ? new Next.End<>(Statuses.TIMED_OUT) : new Next.Nothing<>();
        }
        Next<R> next;
        do {
            if (isDue()) {
                delayed.remove().delivery().run();
            }
            next = delegate.next();
        } while (next instanceof Next.Nothing && isDue());
        if (next instanceof Next.Response && write.isPresent()) {
            responseHold = hold(ClientFault.Kind.LOSE_RESPONSES, write.get());
        }
        return responseHold.isPresent() ? next() : next;
    }

    private boolean isDue() {
        return !delayed.isEmpty()
                && delayed.element().hold().map(CompletableFuture::isDone).orElse(true)
                && delegate.acceptsRequests();
    }

    private Optional<CompletableFuture<Void>> hold(ClientFault.Kind kind, Q request) {
        Optional<CompletableFuture<Void>> hold = faults.hold(
                kind,
                traffic,
                prefix -> RecordedStream.spans(request)
                        .anyMatch(span -> new KeyRange(KvMessages.bytes(span.key()), KvMessages.bytes(span.end()))
                                .overlapsPrefix(prefix)));
        var _ = hold.map(held -> held.thenRun(call::wakeUp));
        return hold;
    }

    private static boolean isWrite(Message request) {
        return request instanceof TxnRequest txn
                ? Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                        .anyMatch(op -> !op.hasRequestRange())
                : WRITES.contains(request.getClass().getSimpleName());
    }

    @Override
    public void onSend(int bytes) {
        delegate.onSend(bytes);
    }

    @Override
    public void onEnd(CallStatus status) {
        delegate.onEnd(status);
    }

    @Override
    public void close() {
        delayed.forEach(request -> request.hold().ifPresent(hold -> hold.cancel(false)));
        responseHold.ifPresent(hold -> hold.cancel(false));
        delegate.close();
    }
}
