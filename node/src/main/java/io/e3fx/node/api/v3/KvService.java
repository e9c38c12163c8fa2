package io.e3fx.node.api.v3;

import com.google.protobuf.Message;
import io.e3fx.messages.CompactionRequest;
import io.e3fx.messages.CompactionResponse;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeStreamResponse;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.api.http.rpc.ResponseStream;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.v3.RequestCheck;
import io.e3fx.node.v3.RequiredPermission;
import io.e3fx.node.v3.RevisionFilter;
import io.e3fx.node.v3.Sort;
import io.e3fx.node.v3.V3Outcome;
import io.e3fx.node.v3.V3Rejection;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Response;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** etcd's KV service: reads, writes, transactions and compaction. */
final class KvService {
    private static final Service SERVICE = new Service("/etcdserverpb.KV/", "kv/");
    private static final CallStatus TOO_LARGE =
            new CallStatus(StatusCode.INVALID_ARGUMENT, "etcdserver: request is too large");

    private final ServiceContext context;
    private final V3Limits limits;

    KvService(ServiceContext context, V3Limits limits) {
        this.context = context;
        this.limits = limits;
    }

    List<Rpc<?, ?>> methods() {
        return List.of(
                SERVICE.unary(
                        "Range",
                        "range",
                        RangeRequest.getDefaultInstance(),
                        (call, request, responder) -> range(call, request, responder, KvMessages::range)),
                Rpc.serverStreaming(
                        SERVICE.prefix() + "RangeStream",
                        List.of(),
                        RangeRequest.getDefaultInstance(),
                        this::rangeStream),
                SERVICE.unary(
                        "Put",
                        "put",
                        PutRequest.getDefaultInstance(),
                        (call, request, responder) ->
                                propose(call, KvMessages.put(request), responder, KvMessages::put)),
                SERVICE.unary(
                        "DeleteRange",
                        "deleterange",
                        DeleteRangeRequest.getDefaultInstance(),
                        (call, request, responder) ->
                                propose(call, KvMessages.deleteRange(request), responder, KvMessages::deleteRange)),
                SERVICE.unary("Txn", "txn", TxnRequest.getDefaultInstance(), this::txn),
                SERVICE.unary("Compact", "compaction", CompactionRequest.getDefaultInstance(), this::compact));
    }

    private <R extends V3Response, M> void propose(
            Call call, V3Request<R> request, Responder<M> responder, ServiceContext.ResponseMapper<R, M> response) {
        if (isWellFormed(request, responder)) {
            context.propose(call, request, responder, response);
        }
    }

    /** Validates the request. If it is invalid, rejects the call and returns false. */
    private boolean isWellFormed(V3Request<?> request, Responder<?> responder) {
        if (request.bytes() > limits.maxRequestBytes()) {
            responder.reject(TOO_LARGE);
            return false;
        }
        Optional<V3Rejection> rejection = RequestCheck.rejection(request, limits.maxTxnOps());
        rejection.ifPresent(reason -> responder.reject(Statuses.of(reason)));
        return rejection.isEmpty();
    }

    /**
     * Streams a range. Rejects the options that etcd 3.7 cannot stream, so that a program tested against e3fx also
     * works with etcd.
     */
    private ResponseStream<RangeStreamResponse> rangeStream(Call call, RangeRequest message) {
        var sender = new PartSender<RangeStreamResponse>(call, "range");
        V3Request.Range request = KvMessages.range(message);
        if (request.sort().order() != Sort.Order.NONE
                && !request.sort().equals(new Sort(Sort.Target.KEY, Sort.Order.ASCEND))) {
            sender.reject(new CallStatus(StatusCode.UNIMPLEMENTED, "RangeStream does not support custom sort orders"));
        } else if (!request.filter().equals(RevisionFilter.NONE)) {
            sender.reject(new CallStatus(StatusCode.UNIMPLEMENTED, "RangeStream does not support revision filters"));
        } else {
            range(call, message, sender, RangeParts::new);
        }
        return sender;
    }

    private <M> void range(
            Call call,
            RangeRequest message,
            Responder<M> responder,
            ServiceContext.ResponseMapper<V3Response.Range, M> response) {
        V3Request.Range request = KvMessages.range(message);
        if (!isWellFormed(request, responder)) {
            return;
        }
        Consumer<Applied> reader = applied -> {
            switch (applied.state().v3().range(request)) {
                case V3Outcome.Succeeded<V3Response.Range>(var found) ->
                    responder.send(response.of(found, context.header(applied, found.revision())));
                case V3Outcome.Rejected<V3Response.Range>(var rejection) -> responder.reject(Statuses.of(rejection));
            }
        };
        context.read(
                call,
                consistency(message.getSerializable()),
                RequiredPermission.of(request),
                responder,
                message.getRangeEnd().isEmpty() ? reader : onPool(call, responder, reader));
    }

    private void txn(Call call, TxnRequest message, Responder<Message> responder) {
        if (!KvMessages.isComplete(message)) {
            // etcd reports an empty operation as "key not found" (recorded case txn-empty-op).
            responder.reject(Statuses.of(V3Rejection.KEY_NOT_FOUND));
            return;
        }
        V3Request.Txn request = KvMessages.txn(message);
        List<RequestOp> ops = Stream.concat(message.getSuccessList().stream(), message.getFailureList().stream())
                .toList();
        if (!ops.stream().allMatch(RequestOp::hasRequestRange)) {
            propose(call, request, responder, KvMessages::txn);
        } else if (isWellFormed(request, responder)) {
            // A transaction is serializable only if it has at least one range and all its ranges are serializable.
            boolean isSerializable = !ops.isEmpty()
                    && ops.stream().allMatch(op -> op.getRequestRange().getSerializable());
            readOnlyTxn(call, request, consistency(isSerializable), responder);
        }
    }

    /** Executes a read-only transaction without a Raft log entry, as etcd does. */
    private void readOnlyTxn(
            Call call, V3Request.Txn request, ServiceContext.Consistency consistency, Responder<Message> responder) {
        context.read(call, consistency, RequiredPermission.of(request), responder, onPool(call, responder, applied -> {
            switch (applied.state().v3().apply(request).outcome()) {
                case V3Outcome.Succeeded<V3Response.Txn>(var result) ->
                    responder.send(KvMessages.txn(result, context.header(applied, result.revision())));
                case V3Outcome.Rejected<V3Response.Txn>(var rejection) -> responder.reject(Statuses.of(rejection));
            }
        }));
    }

    /**
     * Runs a scan on the thread pool. A scan may count, filter or sort a million keys, and must not delay other clients
     * or the apply thread.
     */
    private static Consumer<Applied> onPool(Call call, Responder<?> responder, Consumer<Applied> scan) {
        return applied -> ServiceContext.whenDone(
                responder, CompletableFuture.runAsync(() -> scan.accept(applied), call.pool()), _ -> {});
    }

    private static ServiceContext.Consistency consistency(boolean isSerializable) {
        return isSerializable ? ServiceContext.Consistency.SERIALIZABLE : ServiceContext.Consistency.LINEARIZABLE;
    }

    private void compact(Call call, CompactionRequest message, Responder<CompactionResponse> responder) {
        context.propose(
                call,
                new V3Request.Compact(message.getRevision()),
                message.getPhysical() ? context.afterSweep(responder) : responder,
                (_, header) -> CompactionResponse.newBuilder().setHeader(header).build());
    }
}
