package io.e3fx.app.bench;

import com.google.protobuf.ByteString;
import io.e3fx.app.CuttableProxy;
import io.e3fx.app.OneMember;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.LeaseGrantRequest;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.TxnRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Real etcd that advertises the address of a relay. The methods that read and write keys bypass the relay. */
final class FarEtcd implements AutoCloseable {

    private static final int MAX_TXN_OPS = 128;
    private static final int MAX_TXN_BYTES = 1 << 20;
    private static final int WRITERS = 8;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration LEASE_TTL = Duration.ofHours(2);

    private final CuttableProxy link = new CuttableProxy();
    private final OneMember member;
    private final V3Client client;

    FarEtcd(Path folder, String... flags) throws IOException, InterruptedException {
        member = OneMember.ofEtcdWithoutV2(
                folder,
                link.port(),
                Stream.concat(Stream.of("--unsafe-no-fsync", "--logger=zap"), Stream.of(flags))
                        .toArray(String[]::new));
        link.connect(member.awaitReady().port());
        client = new V3Client(
                Endpoint.parseList(member.url()),
                ClientOptions.defaults().withLimits(ClientLimits.defaults().withTimeouts(TIMEOUT, TIMEOUT)));
    }

    CuttableProxy link() {
        return link;
    }

    OneMember member() {
        return member;
    }

    /** Writes keys with values of one size, in as few transactions as etcd allows. */
    void fill(int count, IntFunction<String> key, int valueBytes) throws InterruptedException, ExecutionException {
        ByteString value = ByteString.copyFromUtf8("x".repeat(valueBytes));
        write(
                count,
                Math.min(MAX_TXN_OPS, MAX_TXN_BYTES / valueBytes),
                number -> () -> putRequest(key.apply(number), value).build());
    }

    /** Writes keys that each have their own lease. */
    void fillLeased(int count, IntFunction<String> key) throws InterruptedException, ExecutionException {
        var grant = LeaseGrantRequest.newBuilder().setTTL(LEASE_TTL.toSeconds()).build();
        write(
                count,
                MAX_TXN_OPS,
                number -> () -> putRequest(key.apply(number), ByteString.copyFromUtf8("up"))
                        .setLease(client.calls()
                                .call(V3Method.GRANT, grant)
                                .value()
                                .getID())
                        .build());
    }

    private void write(int count, int putsPerTxn, IntFunction<Callable<PutRequest>> put)
            throws InterruptedException, ExecutionException {
        List<Callable<Object>> txns = IntStream.iterate(0, first -> first < count, first -> first + putsPerTxn)
                .<Callable<Object>>mapToObj(first -> () -> {
                    TxnRequest.Builder txn = TxnRequest.newBuilder();
                    for (int number = first; number < Math.min(count, first + putsPerTxn); number++) {
                        txn.addSuccessBuilder().setRequestPut(put.apply(number).call());
                    }
                    return client.calls().call(V3Method.TXN, txn.build());
                })
                .toList();
        try (ExecutorService writers = Executors.newFixedThreadPool(WRITERS)) {
            for (Future<Object> txn : writers.invokeAll(txns)) {
                txn.get();
            }
        }
    }

    void put(String key, String value) throws EtcdException, InterruptedException {
        var _ = client.calls()
                .call(
                        V3Method.PUT,
                        putRequest(key, ByteString.copyFromUtf8(value)).build());
    }

    private static PutRequest.Builder putRequest(String key, ByteString value) {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setValue(value);
    }

    long countBelow(String directory) throws EtcdException, InterruptedException {
        return client.keys()
                .count(List.of(TreePath.of(directory).range()))
                .count()
                .keys();
    }

    KeyAccess keys() {
        return client.keys();
    }

    /** Deletes the keys below a directory, and returns their number. */
    long deleteBelow(String directory) throws EtcdException, InterruptedException {
        DeleteRangeRequest delete = DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(directory + "/"))
                .setRangeEnd(ByteString.copyFromUtf8(directory + "0"))
                .build();
        return client.calls().call(V3Method.DELETE_RANGE, delete).value().getDeleted();
    }

    @Override
    public void close() throws IOException {
        client.close();
        member.close();
        link.close();
    }
}
