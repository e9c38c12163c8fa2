package io.e3fx.client.v3.range;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.client.v3.rpc.V3Transport;
import io.e3fx.client.v3.tree.V3Tree;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.ResponseOp;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.StatusResponse;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.TxnResponse;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Serves reads as etcd 3.5 does, and records what they cost it. Values are empty, and padding in an unknown field gives
 * each key-value its size. The client pages by that size, but does not copy the padding, which amounts to gigabytes.
 */
final class SimulatedStore implements V3Transport {

    /** The sort key has one character per byte of the key. Strings compare much faster than byte strings. */
    private record Row(String sortKey, KeyValue pair) {}

    private static final ResponseHeader HEADER =
            ResponseHeader.newBuilder().setRevision(2).build();

    private static final Duration ROUND_TRIP = Duration.ofMillis(150);
    private static final int PADDING_FIELD = 15;

    private final List<Row> rows = new ArrayList<>();
    private String[] sortKeys = {};
    private long databaseBytes;
    private long loadedBytes;
    private String version = "3.5.30";
    private Optional<Scheduler> slowLink = Optional.empty();

    int requests;
    long maxLoadedBytes;
    long walkedKeys;

    SimulatedStore add(int count, IntFunction<String> name, int valueBytes) {
        UnknownFieldSet.Field bytes = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFrom(new byte[valueBytes]))
                .build();
        UnknownFieldSet padding =
                UnknownFieldSet.newBuilder().addField(PADDING_FIELD, bytes).build();
        for (int i = 0; i < count; i++) {
            KeyValue pair = KeyValue.newBuilder()
                    .setKey(ByteString.copyFromUtf8(name.apply(i)))
                    .setUnknownFields(padding)
                    .build();
            rows.add(new Row(pair.getKey().toString(ISO_8859_1), pair));
            databaseBytes += pair.getSerializedSize() * 5L / 4 + 33;
        }
        rows.sort(Comparator.comparing(Row::sortKey));
        sortKeys = rows.stream().map(Row::sortKey).toArray(String[]::new);
        return this;
    }

    /** Adds old revisions, so that the database's size rules nothing out. */
    SimulatedStore withHistory() {
        databaseBytes *= 3;
        return this;
    }

    /** Makes the database's size unknown, as it is for a user who may not read it. */
    SimulatedStore withUnknownSize() {
        databaseBytes = 0;
        return this;
    }

    SimulatedStore withVersion(String reported) {
        version = reported;
        return this;
    }

    List<ByteString> names() {
        return rows.stream().map(row -> row.pair().getKey()).toList();
    }

    V3Tree keys() {
        return keys(ClientOptions.defaults());
    }

    private V3Tree keys(ClientOptions options) {
        return new V3Tree(new V3Calls(List.of(Endpoint.parse("http://store.invalid")), options, this));
    }

    /** Runs a scan over a slow link, and counts its sequential round trips. */
    long roundTrips(Scan scan) throws Exception {
        try (TestKit kit = new TestKit()) {
            slowLink = Optional.of(kit.clock());
            long start = kit.clock().nanoTime();
            var _ = kit.clock().call(() -> keys(kit.options()).scan(scan, _ -> {}));
            return kit.clock().since(start).dividedBy(ROUND_TRIP);
        } finally {
            slowLink = Optional.empty();
        }
    }

    @Override
    public <A extends Message> A call(
            Endpoint endpoint, V3Method<A> rpc, Message request, Optional<String> token, Runnable onHeaders)
            throws InterruptedException {
        if (slowLink.isPresent()) {
            slowLink.get().sleep(ROUND_TRIP);
        }
        onHeaders.run();
        return serve(rpc, request);
    }

    @SuppressWarnings("unchecked") // The request type determines the response type.
    private synchronized <A extends Message> A serve(V3Method<A> rpc, Message request) {
        requests++;
        loadedBytes = 0;
        Message response = switch (request) {
            case RangeRequest range -> range(range);
            case TxnRequest txn ->
                TxnResponse.newBuilder()
                        .setHeader(HEADER)
                        .addAllResponses(txn.getSuccessList().stream()
                                .map(op -> ResponseOp.newBuilder()
                                        .setResponseRange(range(op.getRequestRange()))
                                        .build())
                                .toList())
                        .build();
            case StatusRequest _ ->
                StatusResponse.newBuilder()
                        .setVersion(version)
                        .setDbSizeInUse(databaseBytes)
                        .build();
            default -> throw new UnsupportedOperationException(rpc.path());
        };
        maxLoadedBytes = Math.max(maxLoadedBytes, loadedBytes);
        return (A) response;
    }

    private RangeResponse range(RangeRequest request) {
        ByteRange range = ByteRange.of(request.getKey(), request.getRangeEnd());
        List<Row> found = rows.subList(index(range.from()), range.end().isEmpty() ? rows.size() : index(range.end()));
        walkedKeys += found.size();
        long limit = request.getCountOnly() ? 0 : request.getLimit() > 0 ? request.getLimit() : found.size();
        RangeResponse.Builder response =
                RangeResponse.newBuilder().setHeader(HEADER).setCount(found.size());
        for (int i = 0; i < Math.min(limit, found.size()); i++) {
            KeyValue pair = found.get(i).pair();
            loadedBytes += pair.getSerializedSize();
            response.addKvs(
                    request.getKeysOnly()
                            ? KeyValue.newBuilder().setKey(pair.getKey()).build()
                            : pair);
        }
        return response.setMore(limit < found.size()).build();
    }

    private int index(ByteString key) {
        int found = Arrays.binarySearch(sortKeys, key.toString(ISO_8859_1));
        return found < 0 ? -found - 1 : found;
    }

    @Override
    public <A extends Message> Responses<A> open(
            Endpoint endpoint, V3Method<A> rpc, List<? extends Message> messages, Optional<String> token) {
        throw new UnsupportedOperationException(rpc.path());
    }

    @Override
    public V3Transport withLongTimeouts() {
        return this;
    }

    @Override
    public V3Transport withMaxReplyBytes(long maxBytes) {
        return this;
    }

    @Override
    public void close() {}
}
