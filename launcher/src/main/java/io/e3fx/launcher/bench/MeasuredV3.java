package io.e3fx.launcher.bench;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.bench.V3Connection.Calls;
import io.e3fx.messages.Compare;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.LeaseGrantRequest;
import io.e3fx.messages.LeaseKeepAliveRequest;
import io.e3fx.messages.LeaseRevokeRequest;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Benchmarks a cluster through the v3 API. */
final class MeasuredV3 extends MeasuredCluster {
    private static final int WATCHERS = 1000;
    private static final int LEASES = 10_000;
    private static final int LEASE_SECONDS = 300;
    private static final int KEYS_PER_RANGE = 100_000;
    private static final int PUTS_PER_TXN = 100;
    private static final int KEYS_PER_DELETE = 1000;

    /** The pause that puts consecutive writes in separate backend batches. etcd commits a batch every 100 ms. */
    private static final int BATCH_MILLIS = 150;

    private static final int SETUP_CONNECTIONS = 16;

    /** The exclusive end of the prefix's key range. */
    private static final ByteString END = text(PREFIX.replaceAll("/$", "0"));

    private static final String RANGE = "etcdserverpb.KV/Range";
    static final String PUT = "etcdserverpb.KV/Put";
    private static final String TXN = "etcdserverpb.KV/Txn";
    private static final String DELETE = "etcdserverpb.KV/DeleteRange";
    private static final String GRANT = "etcdserverpb.Lease/LeaseGrant";
    private static final String REVOKE = "etcdserverpb.Lease/LeaseRevoke";

    /** The first lease ID of this run; random, to avoid collisions with existing leases. */
    private final long firstLease = ThreadLocalRandom.current().nextLong(1L << 40, 1L << 60);

    private int leases;

    MeasuredV3(Endpoint leader, Optional<Endpoint> follower, ClientOptions options) {
        super(leader, follower, options);
    }

    @Override
    public Generator prepare(Load load, int connections) throws IOException, InterruptedException {
        Endpoint member = memberFor(load);
        BenchLogin login = BenchLogin.of(member, options);
        return switch (load) {
            case PUT, PUT_FOLLOWER -> calls(member, login, PUT, connections, puts(KEYS));
            case TXN -> calls(member, login, TXN, connections, messages(KEYS, MeasuredV3::transaction));
            case GET, QUORUM_GET, QUORUM_GET_FOLLOWER -> {
                send(PUT, puts(1));
                yield reads(load, member, login, connections);
            }
            case WATCH -> watchers(member, login, connections);
            case LEASE -> renewals(member, connections, LEASES);
            case RANGE -> {
                send(TXN, messages(KEYS_PER_RANGE / PUTS_PER_TXN, MeasuredV3::manyPuts));
                RangeRequest read = RangeRequest.newBuilder()
                        .setKey(rangeKey(0))
                        .setRangeEnd(rangeKey(KEYS_PER_RANGE))
                        .build();
                yield calls(member, login, RANGE, connections, List.of(read.toByteArray()));
            }
        };
    }

    /** Grants {@code count} leases, and returns a generator that sends keep-alive requests for them. */
    Generator renewals(Endpoint member, int connections, int count) throws IOException, InterruptedException {
        send(GRANT, messages(count, i -> grant(firstLease + i)));
        leases = count;
        BenchLogin login = BenchLogin.of(member, options);
        List<byte[]> renewals = messages(
                count,
                i -> LeaseKeepAliveRequest.newBuilder().setID(firstLease + i).build());
        return new Generator(renewals, connections, () -> stream(member, login, "etcdserverpb.Lease/LeaseKeepAlive"));
    }

    /** Returns a generator that puts {@code count} keys through the JSON gateway, on one connection. */
    static Generator gatewayPuts(Endpoint member, int count) throws IOException {
        Base64.Encoder base64 = Base64.getEncoder();
        String value = base64.encodeToString(text(VALUE).toByteArray());
        List<byte[]> requests = IntStream.range(0, count)
                .mapToObj(i -> "{\"key\":\"%s\",\"value\":\"%s\"}"
                        .formatted(base64.encodeToString(key(i).toByteArray()), value))
                .map(body -> "POST /v3/kv/put HTTP/1.1\r\nHost: " + member.authority() + "\r\nContent-Length: "
                        + body.length() + "\r\n\r\n" + body)
                .map(request -> request.getBytes(StandardCharsets.US_ASCII))
                .toList();
        return new Generator(requests, 1, () -> new V2Connection(member, Optional.empty()));
    }

    /**
     * Returns a generator that repeatedly reads one key. If {@code load} is {@code Load.GET}, the reads are
     * serializable. Otherwise they are linearizable, so they wait until the member has caught up.
     */
    static Generator reads(Load load, Endpoint member, BenchLogin login, int connections) throws IOException {
        RangeRequest read = RangeRequest.newBuilder()
                .setKey(key(0))
                .setSerializable(load == Load.GET)
                .build();
        return calls(member, login, RANGE, connections, List.of(read.toByteArray()));
    }

    private static Generator watchers(Endpoint member, BenchLogin login, int connections)
            throws IOException, InterruptedException {
        ByteString key = text(PREFIX + "watched");
        WatchRequest watch = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key))
                .build();
        Generator generator = new Generator(
                messages(WATCHERS, _ -> watch), connections, () -> stream(member, login, "etcdserverpb.Watch/Watch"));
        var _ = generator.sendAll();
        generator.listen(new V3Connection(member, login, PUT, Calls.UNARY), messages(1, _ -> put(key)), WATCHERS);
        return generator;
    }

    /**
     * Revokes the leases and deletes the keys. The range workload's keys are deleted in batches of 1,000, so that other
     * clients are not blocked for long.
     */
    @Override
    public void clean() throws IOException, InterruptedException {
        if (leases > 0) {
            List<byte[]> revocations = messages(leases, i -> revocation(firstLease + i));
            leases = 0;
            send(REVOKE, revocations);
        }
        send(
                DELETE,
                messages(
                        KEYS_PER_RANGE / KEYS_PER_DELETE,
                        i -> deletion(rangeKey(i * KEYS_PER_DELETE), rangeKey((i + 1) * KEYS_PER_DELETE))));
        send(DELETE, messages(1, _ -> deletion(text(PREFIX), END)));
        shrinkReadBuffer();
    }

    /**
     * Shrinks etcd's read buffer by making etcd commit a few backend batches that contain no keys. In etcd 3.4, that
     * buffer grows to the size of the largest write batch, and every read copies it. A large buffer limits etcd to a
     * few hundred reads per second.
     */
    private void shrinkReadBuffer() throws IOException, InterruptedException {
        for (int i = 0; i < 3; i++) {
            Thread.sleep(BATCH_MILLIS);
            send(GRANT, messages(1, _ -> grant(firstLease)));
            send(REVOKE, messages(1, _ -> revocation(firstLease)));
        }
    }

    private void send(String method, List<byte[]> payloads) throws IOException, InterruptedException {
        int connections = Math.min(SETUP_CONNECTIONS, payloads.size());
        try (Generator generator = calls(leader(), BenchLogin.of(leader(), options), method, connections, payloads)) {
            var _ = generator.sendAll();
        }
    }

    /** Returns a generator that makes unary calls to one gRPC method. */
    static Generator calls(Endpoint member, BenchLogin login, String method, int connections, List<byte[]> payloads)
            throws IOException {
        return new Generator(payloads, connections, () -> new V3Connection(member, login, method, Calls.UNARY));
    }

    private static BenchConnection stream(Endpoint member, BenchLogin login, String method) throws IOException {
        return new V3Connection(member, login, method, Calls.STREAMING);
    }

    private static List<byte[]> messages(int count, IntFunction<Message> message) {
        return IntStream.range(0, count)
                .mapToObj(i -> message.apply(i).toByteArray())
                .toList();
    }

    /** Returns one put request for each of {@code count} keys. */
    static List<byte[]> puts(int count) {
        return messages(count, i -> put(key(i)));
    }

    private static ByteString key(int number) {
        return text(PREFIX + number);
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static PutRequest put(ByteString key) {
        return PutRequest.newBuilder().setKey(key).setValue(text(VALUE)).build();
    }

    /**
     * Returns a transaction like a Kubernetes update: it puts the key if a mod revision comparison succeeds, and
     * otherwise reads the key. In this benchmark, the comparison always succeeds.
     */
    private static TxnRequest transaction(int number) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key(number))
                        .setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.GREATER)
                        .setModRevision(-1))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put(key(number))))
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key(number))))
                .build();
    }

    private static TxnRequest manyPuts(int number) {
        TxnRequest.Builder all = TxnRequest.newBuilder();
        for (int i = 0; i < PUTS_PER_TXN; i++) {
            ByteString key = rangeKey(number * PUTS_PER_TXN + i);
            all.addSuccess(RequestOp.newBuilder().setRequestPut(put(key)));
        }
        return all.build();
    }

    /** Returns the key with the given number, among the keys that the range benchmark reads. */
    private static ByteString rangeKey(int number) {
        return text(PREFIX + "range/" + (KEYS_PER_RANGE + number));
    }

    private static DeleteRangeRequest deletion(ByteString first, ByteString end) {
        return DeleteRangeRequest.newBuilder().setKey(first).setRangeEnd(end).build();
    }

    private static LeaseGrantRequest grant(long lease) {
        return LeaseGrantRequest.newBuilder().setID(lease).setTTL(LEASE_SECONDS).build();
    }

    private static LeaseRevokeRequest revocation(long lease) {
        return LeaseRevokeRequest.newBuilder().setID(lease).build();
    }
}
