package io.e3fx.launcher.robustness;

import com.google.protobuf.ByteString;
import io.e3fx.launcher.robustness.History.Entry;
import io.e3fx.launcher.robustness.History.Event;
import io.e3fx.launcher.robustness.History.Response;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.Event.EventType;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.util.List;
import java.util.Optional;

/**
 * Converts the test's requests and responses to and from jetcd's gRPC messages. The test uses jetcd because it shares
 * no code with the server.
 */
final class Wire {
    private Wire() {}

    static Response send(KVGrpc.KVBlockingStub kv, Request request) {
        RequestOp op = op(request);
        return switch (request) {
            case Request.Put _ -> {
                PutResponse put = kv.put(op.getRequestPut());
                yield response(put.getHeader(), true, previous(put));
            }
            case Request.Delete _ -> {
                DeleteRangeResponse delete = kv.deleteRange(op.getRequestDeleteRange());
                yield response(delete.getHeader(), true, delete.getPrevKvsList());
            }
            case Request.Range _ -> {
                RangeResponse range = kv.range(op.getRequestRange());
                yield response(range.getHeader(), true, range.getKvsList());
            }
            case Request.Txn _ -> {
                TxnResponse txn = kv.txn(op.getRequestTxn());
                yield response(txn.getHeader(), txn.getSucceeded(), results(txn));
            }
        };
    }

    static Event event(io.etcd.jetcd.api.Event event) {
        Entry entry = entry(event.getKv());
        return new Event(
                entry.modRevision(), entry.key(), Optional.of(entry).filter(_ -> event.getType() == EventType.PUT));
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /** Returns the range end for a prefix. Appending 0x7f is enough, because all keys are ASCII. */
    static ByteString prefixEnd(String prefix) {
        return bytes(prefix + Character.toString(0x7f));
    }

    private static RequestOp op(Request request) {
        RequestOp.Builder op = RequestOp.newBuilder();
        switch (request) {
            case Request.Put(var key, var value, var lease) ->
                op.setRequestPut(PutRequest.newBuilder()
                        .setKey(bytes(key))
                        .setValue(bytes(value))
                        .setLease(lease)
                        .setPrevKv(true));
            case Request.Delete(var key) ->
                op.setRequestDeleteRange(
                        DeleteRangeRequest.newBuilder().setKey(bytes(key)).setPrevKv(true));
            case Request.Range(var prefix, var revision, var serializable) ->
                op.setRequestRange(RangeRequest.newBuilder()
                        .setKey(bytes(prefix))
                        .setRangeEnd(prefixEnd(prefix))
                        .setRevision(revision)
                        .setSerializable(serializable));
            case Request.Txn(var key, var modRevision, var success, var failure) ->
                op.setRequestTxn(TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder()
                                .setKey(bytes(key))
                                .setTarget(Compare.CompareTarget.MOD)
                                .setModRevision(modRevision))
                        .addAllSuccess(success.stream().map(Wire::op).toList())
                        .addAllFailure(failure.stream().map(Wire::op).toList()));
        }
        return op.build();
    }

    private static List<KeyValue> results(TxnResponse txn) {
        return txn.getResponsesList().stream()
                .map(Wire::results)
                .flatMap(List::stream)
                .toList();
    }

    private static List<KeyValue> results(ResponseOp op) {
        return switch (op.getResponseCase()) {
            case RESPONSE_PUT -> previous(op.getResponsePut());
            case RESPONSE_DELETE_RANGE -> op.getResponseDeleteRange().getPrevKvsList();
            case RESPONSE_RANGE -> op.getResponseRange().getKvsList();
            case RESPONSE_TXN -> results(op.getResponseTxn());
            case RESPONSE_NOT_SET -> List.of();
        };
    }

    private static List<KeyValue> previous(PutResponse put) {
        return put.hasPrevKv() ? List.of(put.getPrevKv()) : List.of();
    }

    private static Response response(ResponseHeader header, boolean succeeded, List<KeyValue> results) {
        return new Response(
                header.getRevision(),
                succeeded,
                results.stream().map(Wire::entry).toList());
    }

    private static Entry entry(KeyValue kv) {
        return new Entry(
                kv.getKey().toStringUtf8(),
                kv.getValue().toStringUtf8(),
                kv.getCreateRevision(),
                kv.getModRevision(),
                kv.getVersion(),
                kv.getLease());
    }
}
