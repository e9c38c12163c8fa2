package io.e3fx.node.api.v3;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.messages.AuthenticateRequest;
import io.e3fx.messages.AuthenticateResponse;
import io.e3fx.messages.CampaignRequest;
import io.e3fx.messages.Compare;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.LeaseGrantResponse;
import io.e3fx.messages.LeaseKeepAliveResponse;
import io.e3fx.messages.LockRequest;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.WatchRequest;
import io.e3fx.messages.WatchResponse;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.BidiStream;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.faults.ClientFaults;
import io.e3fx.node.stats.ClientStats;
import io.e3fx.node.stats.RecordedCall;
import io.e3fx.node.stats.RecordedKeys;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Records a call's messages, watches and leases in the per-client statistics. */
final class RecordedStream<Q extends Message, R extends Message> implements BidiStream<Q, R>, Call {
    private final Call call;
    private final RecordedCall recorded;
    private final String name;
    private final boolean isStream;
    private final BidiStream<Q, R> delegate;
    private StatusCode outcome = StatusCode.CANCELLED;
    private String claimedUser = "";

    private RecordedStream(Rpc<Q, R> method, String name, Call call, ClientStats clients) {
        this.call = call;
        this.name = name;
        recorded = clients.begin(call.origin(), name);
        isStream = !method.isUnary();
        // Count a unary call now, because the transport may reject its request before receive() is called.
        recorded.count(isStream ? 0 : 1, 0, 0);
        delegate = method.opener().open(this);
    }

    static <Q extends Message, R extends Message> Rpc<Q, R> wrap(Rpc<Q, R> method, ClientStats clients) {
        String last = method.path().substring(method.path().lastIndexOf('/') + 1);
        String name = method.path().startsWith("/grpc.health") ? "Health" + last : last;
        return method.withOpener(call -> new RecordedStream<>(method, name, call, clients));
    }

    @Override
    public void receive(Q request) {
        recorded.count(isStream ? 1 : 0, request.getSerializedSize(), 0);
        String method =
                request instanceof RangeRequest range && !range.getRangeEnd().isEmpty()
                        ? name + (range.getCountOnly() ? " (count)" : " (list)")
                        : name;
        recorded.describe(method, () -> keys(request));
        if (request instanceof AuthenticateRequest login) {
            claimedUser = login.getName();
        }
        delegate.receive(request);
    }

    @Override
    public Next<R> next() {
        Next<R> next = delegate.next();
        if (next instanceof Next.Response<R>(R response)) {
            observe(response);
        }
        return next;
    }

    private void observe(Message response) {
        switch (response) {
            case WatchResponse watch when watch.getCreated() && watch.getCanceled() -> recorded.flush("WatchRejected");
            // watchOpened() takes the watch's keys from the most recent request. That is always this watch's create
            // request, because the stream accepts no further request until it has responded to the create.
            case WatchResponse watch when watch.getCreated() -> recorded.watchOpened(watch.getWatchId());
            case WatchResponse watch
            when watch.getCanceled() -> {
                recorded.flush(watch.getCompactRevision() > 0 ? "Compacted" : "");
                recorded.watchClosed(watch.getWatchId());
            }
            case LeaseGrantResponse lease -> recorded.recordLease(lease.getID());
            case LeaseKeepAliveResponse lease when lease.getTTL() > 0 -> recorded.recordLease(lease.getID());
            case AuthenticateResponse _ -> authenticated(claimedUser);
            default -> {}
        }
    }

    record Span(ByteString key, ByteString end) {}

    /**
     * Selects the keys to record for a request. In a transaction, prefers a range to a single key, because a range is
     * more likely to be expensive.
     */
    private static RecordedKeys keys(Message request) {
        List<Span> all = spans(request).toList();
        return all.stream()
                .min(Comparator.comparing(span -> span.end().isEmpty()))
                .map(span -> RecordedKeys.of(
                        span.key().asReadOnlyByteBuffer(),
                        span.end().asReadOnlyByteBuffer(),
                        !all.stream().allMatch(span::equals)))
                .orElse(RecordedKeys.NONE);
    }

    static Stream<Span> spans(Message request) {
        return switch (request) {
            case RangeRequest range -> span(range.getKey(), range.getRangeEnd());
            case PutRequest put -> span(put.getKey(), ByteString.EMPTY);
            case DeleteRangeRequest delete -> span(delete.getKey(), delete.getRangeEnd());
            case Compare compare -> span(compare.getKey(), compare.getRangeEnd());
            case TxnRequest txn ->
                Stream.of(txn.getSuccessList(), txn.getFailureList(), txn.getCompareList())
                        .<Message>flatMap(List::stream)
                        .flatMap(RecordedStream::spans);
            case RequestOp op when op.hasRequestRange() -> spans(op.getRequestRange());
            case RequestOp op when op.hasRequestPut() -> spans(op.getRequestPut());
            case RequestOp op -> spans(op.hasRequestTxn() ? op.getRequestTxn() : op.getRequestDeleteRange());
            case WatchRequest watch ->
                span(watch.getCreateRequest().getKey(), watch.getCreateRequest().getRangeEnd());
            case LockRequest lock -> span(lock.getName(), ByteString.EMPTY);
            case CampaignRequest campaign -> span(campaign.getName(), ByteString.EMPTY);
            default -> Stream.empty();
        };
    }

    private static Stream<Span> span(ByteString key, ByteString end) {
        return Stream.of(new Span(key, end));
    }

    @Override
    public void onSend(int bytes) {
        recorded.count(0, 0, bytes);
        if (isStream) {
            recorded.flush("");
        }
    }

    @Override
    public void onEnd(CallStatus status) {
        outcome = status.code();
        delegate.onEnd(status);
    }

    @Override
    public void close() {
        delegate.close();
        boolean isNormal = outcome == StatusCode.OK || (isStream && outcome == StatusCode.CANCELLED);
        recorded.end(isNormal ? "" : outcome.goName(), isStream);
    }

    @Override
    public void authenticated(String user) {
        recorded.authenticated(user);
    }

    @Override
    public boolean acceptsRequests() {
        return delegate.acceptsRequests();
    }

    @Override
    public void onHalfClose() {
        delegate.onHalfClose();
    }

    @Override
    public Optional<String> metadata(String key) {
        return call.metadata(key);
    }

    @Override
    public Optional<String> sharedHost() {
        return call.sharedHost();
    }

    @Override
    public Optional<String> certificateUser() {
        return call.certificateUser();
    }

    @Override
    public Optional<ClientFaults> faults() {
        return call.faults();
    }

    @Override
    public Executor pool() {
        return call.pool();
    }

    @Override
    public void wakeUp() {
        call.wakeUp();
    }
}
