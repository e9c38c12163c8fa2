package io.e3fx.client.v3.kv;

import com.google.protobuf.Message;
import io.e3fx.client.Key;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Request.Method;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Write;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.messages.MessageJson;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchRequest;
import java.util.List;
import java.util.Optional;

/** Builds the JSON gateway equivalents of the key requests that {@link V3Keys} sends over gRPC. Stateless. */
public final class KeyCalls {

    private KeyCalls() {}

    public static Request read(Key key) {
        return request("kv/range", RangeRequest.newBuilder().setKey(Pairs.bytes(key.bytes())));
    }

    public static Request read(KeyRange keys) {
        ByteRange range = ByteRange.of(keys);
        return request("kv/range", RangeRequest.newBuilder().setKey(range.key()).setRangeEnd(range.rangeEnd()));
    }

    /** Builds the request that watches one key, starting now. */
    public static Request watch(Key key) {
        return request(
                "watch",
                WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(Pairs.bytes(key.bytes()))));
    }

    /** Builds the request that watches a range, starting now. */
    public static Request watch(KeyRange keys) {
        ByteRange range = ByteRange.of(keys);
        return request(
                "watch",
                WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setKey(range.key())
                                .setRangeEnd(range.rangeEnd())));
    }

    /**
     * Builds the request for a write.
     *
     * <p>A write with a TTL needs a lease that has not been granted yet. Its request therefore holds a placeholder as
     * the lease ID: the negated TTL in seconds. When the user copies the request as a command, {@code ShellSteps} adds
     * a step that grants the lease, and replaces the placeholder with that lease's ID.
     *
     * @return absent if the write needs several requests or has no v3 equivalent
     */
    public static Optional<Request> of(Write write) {
        if (!TxnPart.isSupported(write)) {
            return Optional.empty();
        }
        long seconds = MutationLeases.grantedSeconds(write);
        TxnPart part = TxnPart.of(write, seconds > 0 ? -seconds : MutationLeases.referencedLease(write), true);
        // An unguarded delete needs no compare, because its response shows whether the key existed.
        boolean isPlain = part.operations().size() == 1
                && (part.compares().isEmpty() || (write instanceof Write.Delete && !write.isGuarded()));
        return Optional.of(
                isPlain
                        ? plain(part.operations().getFirst())
                        : request("kv/txn", TxnPart.request(List.of(part), false).toBuilder()));
    }

    private static Request plain(RequestOp change) {
        return change.hasRequestPut()
                ? request("kv/put", change.getRequestPut().toBuilder())
                : request("kv/deleterange", change.getRequestDeleteRange().toBuilder());
    }

    private static Request request(String method, Message.Builder message) {
        return Request.of(Method.POST, "/v3/" + method).json(MessageJson.text(message.build()));
    }
}
