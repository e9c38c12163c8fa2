package io.e3fx.node.api.v3;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.DeleteRangeResponse;
import io.e3fx.messages.Event;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.PutResponse;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.ResponseOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.TxnResponse;
import io.e3fx.node.api.http.rpc.LazyMessage;
import io.e3fx.node.v3.Compare;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.LazyList;
import io.e3fx.node.v3.Option;
import io.e3fx.node.v3.RevisionFilter;
import io.e3fx.node.v3.Sort;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Response;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Converts KV protobuf messages to store requests, and store responses to messages. */
final class KvMessages {
    private KvMessages() {}

    static V3Request.Range range(RangeRequest message) {
        RevisionFilter filter = new RevisionFilter(
                message.getMinModRevision(),
                message.getMaxModRevision(),
                message.getMinCreateRevision(),
                message.getMaxCreateRevision());
        return new V3Request.Range(
                keys(message.getKey(), message.getRangeEnd()),
                message.getRevision(),
                message.getLimit(),
                new Sort(target(message.getSortTarget()), order(message.getSortOrder())),
                filter,
                options(
                        message.getKeysOnly(), Option.KEYS_ONLY,
                        message.getCountOnly(), Option.COUNT_ONLY));
    }

    static V3Request.Put put(PutRequest message) {
        Set<Option> options = options(
                message.getIgnoreValue(), Option.IGNORE_VALUE,
                message.getIgnoreLease(), Option.IGNORE_LEASE);
        if (message.getPrevKv()) {
            options.add(Option.PREV_KV);
        }
        return new V3Request.Put(bytes(message.getKey()), bytes(message.getValue()), message.getLease(), options);
    }

    static V3Request.DeleteRange deleteRange(DeleteRangeRequest message) {
        return new V3Request.DeleteRange(
                keys(message.getKey(), message.getRangeEnd()), message.getPrevKv() ? Set.of(Option.PREV_KV) : Set.of());
    }

    /** Returns whether every operation, including nested ones, has its request set. */
    static boolean isComplete(TxnRequest message) {
        return Stream.of(message.getSuccessList(), message.getFailureList())
                .flatMap(List::stream)
                .allMatch(op -> switch (op.getRequestCase()) {
                    case REQUEST_NOT_SET -> false;
                    case REQUEST_TXN -> isComplete(op.getRequestTxn());
                    case REQUEST_RANGE, REQUEST_PUT, REQUEST_DELETE_RANGE -> true;
                });
    }

    /** Converts a transaction. Every operation must have its request set. */
    static V3Request.Txn txn(TxnRequest message) {
        return new V3Request.Txn(
                message.getCompareList().stream().map(KvMessages::compare).toList(),
                ops(message.getSuccessList()),
                ops(message.getFailureList()));
    }

    private static List<V3Request.Op<?>> ops(List<RequestOp> messages) {
        return messages.stream().<V3Request.Op<?>>map(KvMessages::op).toList();
    }

    private static V3Request.Op<?> op(RequestOp message) {
        return switch (message.getRequestCase()) {
            case REQUEST_RANGE -> range(message.getRequestRange());
            case REQUEST_PUT -> put(message.getRequestPut());
            case REQUEST_DELETE_RANGE -> deleteRange(message.getRequestDeleteRange());
            case REQUEST_TXN -> txn(message.getRequestTxn());
            case REQUEST_NOT_SET -> throw new IllegalArgumentException("the operation has no request");
        };
    }

    private static Compare compare(io.e3fx.messages.Compare message) {
        Compare.Result result = switch (message.getResult()) {
            case EQUAL -> Compare.Result.EQUAL;
            case GREATER -> Compare.Result.GREATER;
            case LESS -> Compare.Result.LESS;
            case NOT_EQUAL -> Compare.Result.NOT_EQUAL;
            case UNRECOGNIZED -> Compare.Result.UNKNOWN;
        };
        // If the operand does not match the target, such as a value in a VERSION comparison, the comparison uses
        // protobuf's default: 0 or an empty value.
        Compare.Target target = switch (message.getTarget()) {
            case VERSION -> new Compare.Version(message.getVersion());
            case CREATE -> new Compare.Create(message.getCreateRevision());
            case MOD -> new Compare.Mod(message.getModRevision());
            case VALUE -> new Compare.Value(bytes(message.getValue()));
            case LEASE -> new Compare.Lease(message.getLease());
            case UNRECOGNIZED -> new Compare.Unknown();
        };
        return new Compare(keys(message.getKey(), message.getRangeEnd()), result, target);
    }

    private static Sort.Order order(RangeRequest.SortOrder order) {
        return switch (order) {
            case NONE, UNRECOGNIZED -> Sort.Order.NONE;
            case ASCEND -> Sort.Order.ASCEND;
            case DESCEND -> Sort.Order.DESCEND;
        };
    }

    private static Sort.Target target(RangeRequest.SortTarget target) {
        return switch (target) {
            case KEY, UNRECOGNIZED -> Sort.Target.KEY;
            case VERSION -> Sort.Target.VERSION;
            case CREATE -> Sort.Target.CREATE;
            case MOD -> Sort.Target.MOD;
            case VALUE -> Sort.Target.VALUE;
        };
    }

    private static Set<Option> options(boolean hasFirst, Option first, boolean hasSecond, Option second) {
        Set<Option> options = EnumSet.noneOf(Option.class);
        if (hasFirst) {
            options.add(first);
        }
        if (hasSecond) {
            options.add(second);
        }
        return options;
    }

    static KeyRange keys(ByteString key, ByteString rangeEnd) {
        return new KeyRange(bytes(key), bytes(rangeEnd));
    }

    static io.e3fx.node.v3.ByteString bytes(ByteString message) {
        return io.e3fx.node.v3.ByteString.owning(message.toByteArray());
    }

    /**
     * Converts the store's bytes to protobuf's without copying. It wraps the backing array, because protobuf would copy
     * a read-only buffer.
     */
    static ByteString message(io.e3fx.node.v3.ByteString bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.unsafeArray());
    }

    /**
     * Converts a result to a {@link RangeResponse}. If it has many key-value pairs, they are converted lazily, while
     * the response is sent.
     */
    static Message range(V3Response.Range response, ResponseHeader header) {
        RangeResponse.Builder message = RangeResponse.newBuilder()
                .setHeader(header)
                .setMore(response.more())
                .setCount(response.count());
        List<KeyValue> kvs = LazyList.map(response.kvs(), KvMessages::pair);
        return kvs instanceof LazyList
                ? new LazyMessage(message.build(), RangeResponse.KVS_FIELD_NUMBER, kvs)
                : message.addAllKvs(kvs).build();
    }

    static PutResponse put(V3Response.Put response, ResponseHeader header) {
        PutResponse.Builder message = PutResponse.newBuilder().setHeader(header);
        response.prevKv().map(KvMessages::pair).ifPresent(message::setPrevKv);
        return message.build();
    }

    /**
     * Converts a result to a {@link DeleteRangeResponse}. If it has many key-value pairs, they are converted lazily,
     * while the response is sent.
     */
    static Message deleteRange(V3Response.DeleteRange response, ResponseHeader header) {
        DeleteRangeResponse.Builder message =
                DeleteRangeResponse.newBuilder().setHeader(header).setDeleted(response.deleted());
        List<KeyValue> kvs = LazyList.map(response.prevKvs(), KvMessages::pair);
        return kvs instanceof LazyList
                ? new LazyMessage(message.build(), DeleteRangeResponse.PREV_KVS_FIELD_NUMBER, kvs)
                : message.addAllPrevKvs(kvs).build();
    }

    /**
     * Converts a result to a {@link TxnResponse}. If the transaction returns many key-value pairs in total, the pairs
     * are converted lazily, while the response is sent.
     */
    static Message txn(V3Response.Txn response, ResponseHeader header) {
        TxnResponse.Builder message = TxnResponse.newBuilder().setHeader(header).setSucceeded(response.succeeded());
        List<V3Response> parts = response.responses();
        if (pairCount(response) > LazyList.MAX_EAGER_SIZE) {
            return new LazyMessage(
                    message.build(),
                    TxnResponse.RESPONSES_FIELD_NUMBER,
                    LazyList.lazy(parts.size(), () -> parts.stream().map(KvMessages::responseOp)));
        }
        parts.forEach(part -> message.addResponses((ResponseOp) responseOp(part)));
        return message.build();
    }

    private static long pairCount(V3Response response) {
        return switch (response) {
            case V3Response.Range range -> range.kvs().size();
            case V3Response.DeleteRange deleted -> deleted.prevKvs().size();
            case V3Response.Txn txn ->
                txn.responses().stream().mapToLong(KvMessages::pairCount).sum();
            case V3Response.Put _, V3Response.Alarms _, V3Response.Done _ -> 0;
        };
    }

    /**
     * Converts the result of one operation in a transaction. The result's header has only the revision, or is empty if
     * the operation is a nested transaction.
     */
    private static Message responseOp(V3Response response) {
        ResponseHeader header =
                ResponseHeader.newBuilder().setRevision(response.revision()).build();
        return switch (response) {
            case V3Response.Range range -> responseOp(ResponseOp.RESPONSE_RANGE_FIELD_NUMBER, range(range, header));
            case V3Response.Put put -> responseOp(ResponseOp.RESPONSE_PUT_FIELD_NUMBER, put(put, header));
            case V3Response.DeleteRange deleted ->
                responseOp(ResponseOp.RESPONSE_DELETE_RANGE_FIELD_NUMBER, deleteRange(deleted, header));
            case V3Response.Txn txn ->
                responseOp(ResponseOp.RESPONSE_TXN_FIELD_NUMBER, txn(txn, ResponseHeader.getDefaultInstance()));
            case V3Response.Alarms _, V3Response.Done _ ->
                throw new IllegalStateException("not a transaction operation");
        };
    }

    private static Message responseOp(int fieldNumber, Message response) {
        ResponseOp.Builder op = ResponseOp.newBuilder();
        return switch (response) {
            case RangeResponse range -> op.setResponseRange(range).build();
            case PutResponse put -> op.setResponsePut(put).build();
            case DeleteRangeResponse deleted ->
                op.setResponseDeleteRange(deleted).build();
            case TxnResponse txn -> op.setResponseTxn(txn).build();
            default -> new LazyMessage(op.build(), fieldNumber, List.of(response));
        };
    }

    static Event event(io.e3fx.node.v3.V3Event event, boolean withPrevKv) {
        Event.Builder message = Event.newBuilder().setKv(pair(event.kv()));
        if (event.kv().isDeletion()) {
            message.setType(Event.EventType.DELETE);
        }
        if (withPrevKv) {
            event.prevKv().map(KvMessages::pair).ifPresent(message::setPrevKv);
        }
        return message.build();
    }

    static KeyValue pair(io.e3fx.node.v3.KeyValue pair) {
        return KeyValue.newBuilder()
                .setKey(message(pair.key()))
                .setValue(message(pair.value()))
                .setCreateRevision(pair.createRevision())
                .setModRevision(pair.modRevision())
                .setVersion(pair.version())
                .setLease(pair.lease())
                .build();
    }
}
