package io.e3fx.launcher.cli;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.launcher.usage.ClusterScan;
import io.e3fx.launcher.usage.Usage;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code e3fx du} on one real etcd member. The tests that change the cluster run last. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Needs(ETCD)
@Tag("extended")
class DuIT {
    private static final int JOBS = 6_000;
    private static final int KEYS = JOBS + 4;

    @TempDir
    static Path folder;

    private static RealEtcdCluster etcd;
    private static V3Client client;
    private static String url;

    @BeforeAll
    static void start() throws Exception {
        etcd = RealEtcdCluster.start(folder.resolve("etcd"), 1);
        url = etcd.endpoints().getFirst().toString();
        client = new V3Client(etcd.endpoints(), ClientOptions.defaults());
        for (int first = 0; first < JOBS; first += 100) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int i = first; i < first + 100; i++) {
                txn.addSuccess(RequestOp.newBuilder().setRequestPut(request("/jobs/%04d".formatted(i), 10)));
            }
            var _ = client.calls().call(V3Method.TXN, txn.build());
        }
        put("/app/big", 500_000);
        for (int i = 0; i < 3; i++) {
            put("/app/hot", 92);
        }
        put("/gone/a", 993);
        put("back", 6);
        etcdctl("del", "/gone/a");
        etcdctl("del", "back");
        put("back", 6);
        put("zone", 0);
    }

    @AfterAll
    static void stop() {
        if (etcd != null) {
            client.close();
            etcd.close();
        }
    }

    @Test
    @Order(1)
    void snapshotReportsSameUsageAsLiveClusterPlusHistory() throws Exception {
        String file = folder.resolve("backup.db").toString();
        try (OutputStream out = Files.newOutputStream(Path.of(file))) {
            client.maintenance().snapshot(etcd.endpoints().getFirst(), (part, _) -> {
                out.write(part);
                return true;
            });
        }

        String liveText = du("--endpoints", url, "--json");
        String savedText = du(file, "--json");

        JsonObject live = JsonObject.parse(liveText);
        JsonObject saved = JsonObject.parse(savedText);
        assertThat(rows(live, "prefixes", "keys", "bytes"))
                .containsExactly(" 6004 620122", "/app/ 2 500108", "/jobs/ 6000 120000", " 2 14");
        assertThat(rows(saved, "prefixes", "keys", "bytes", "historyBytes"))
                .containsExactly(
                        " 6004 620122 1221",
                        "/app/ 2 500108 200",
                        "/jobs/ 6000 120000 0",
                        "/gone/ 0 0 1007",
                        " 2 14 14");
        assertThat(rows(live, "largest", "bytes")).isEqualTo(rows(saved, "largest", "bytes"));
        assertThat(rows(live, "largest", "bytes")).hasSize(10).startsWith("/app/big 500008");
        assertThat(rows(live, "mostRewritten", "version")).containsExactly("/app/hot 3");
        assertThat(live.number("quotaBytes")).isEqualTo(2L << 30);
        var documented = CommandDocument.json("du").types();
        assertThat(JsonShape.of(liveText).and(JsonShape.of(savedText)).types())
                .containsOnlyKeys(documented.keySet())
                .allSatisfy((field, types) ->
                        assertThat(documented.get(field)).as(field).containsAll(types));
        assertThat(du("--endpoints", url)).contains("history and overhead (estimate)", "of the quota of 2.0 GiB");
        assertThat(du("--endpoints", url, "--prefix", "/app/"))
                .contains("keys that were not scanned")
                .doesNotContain("/jobs/");
        assertThat(du("--file", file, "--depth", "0", "--top", "0"))
                .contains("(all keys)", "a snapshot has no quota")
                .doesNotContain("/app/", "estimate");
    }

    @Test
    @Order(2)
    void scanReportsItsTotalAndIgnoresLaterWrites() throws Exception {
        List<Long> known = new ArrayList<>();

        Usage usage = scan().run(Bytes.EMPTY, '/', (_, total) -> {
            known.add(total);
            if (known.size() == 1) {
                etcdctl("put", "zzz", "written during the scan");
            }
        });

        assertThat(usage.root().keys()).isEqualTo(KEYS);
        assertThat(known).hasSizeGreaterThan(1).containsOnly((long) KEYS);
    }

    @Test
    @Order(3)
    void scanAbortsOnInterruptOrCompaction() {
        assertThatThrownBy(() -> scan().run(
                                Bytes.EMPTY,
                                '/',
                                (_, _) -> Thread.currentThread().interrupt()))
                .isInstanceOf(InterruptedException.class);
        ClusterScan.Progress compacting = (_, _) -> {
            try {
                put("zzz", 1);
                client.maintenance().compact(client.confirm().etcdIndex().orElseThrow());
            } catch (EtcdException | InterruptedException e) {
                throw new AssertionError(e);
            }
        };
        assertThatThrownBy(() -> scan().run(Bytes.EMPTY, '/', compacting))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        rejected -> assertThat(rejected.is(EtcdException.Reason.COMPACTED))
                                .isTrue());
    }

    @Test
    @Order(4)
    void reportsOnlyKeysReadableByUser() {
        etcdctl("user", "add", "root:secret");
        etcdctl("user", "grant-role", "root", "root");
        etcdctl("user", "add", "ann:secret");
        etcdctl("role", "add", "reader");
        etcdctl("role", "grant-permission", "reader", "read", "/app/", "--prefix");
        etcdctl("role", "grant-permission", "reader", "read", "zone");
        etcdctl("user", "grant-role", "ann", "reader");
        etcdctl("auth", "enable");

        assertThat(du("--endpoints", url, "--user", "ann:secret"))
                .contains("Only the keys that this user may read", "Database of", "/app/big", "zone")
                .doesNotContain("/jobs/");
        assertThat(CommandRun.of(folder, "du", "--endpoints", url).status()).isEqualTo(1);
    }

    @Test
    @Order(5)
    void rejectsInvalidFilesAndOptions() throws IOException {
        Path text = Files.writeString(folder.resolve("notes.txt"), "hello\n".repeat(2_000));

        assertThat(CommandRun.of(folder, "du", text.toString()).err())
                .contains("not an etcd snapshot")
                .hasLineCount(1);
        assertThat(CommandRun.of(folder, "du", text + ".gone").err()).contains("no such file");
        assertThat(CommandRun.of(folder, "du", "demo", "--endpoints", url).status())
                .isEqualTo(2);
        assertThat(CommandRun.of(folder, "du", "--top", "101").status()).isEqualTo(2);
    }

    private static ClusterScan scan() {
        return new ClusterScan(client, _ -> Optional.empty());
    }

    private static List<String> rows(JsonObject report, String list, String... numbers) {
        return report.objects(list).stream()
                .map(row -> Stream.of(numbers)
                        .map(field -> " " + row.number(field))
                        .reduce(row.text("name"), String::concat))
                .toList();
    }

    private static String du(String... arguments) {
        return run(Stream.concat(Stream.of("du"), Stream.of(arguments)));
    }

    private static void etcdctl(String... arguments) {
        var _ = run(Stream.concat(
                Stream.of("etcdctl", "--endpoints", url, "--command-timeout", "60s"), Stream.of(arguments)));
    }

    private static String run(Stream<String> arguments) {
        CommandRun runResult = CommandRun.of(folder, arguments.toArray(String[]::new));
        assertThat(runResult.status()).as(runResult.err()).isZero();
        return runResult.out();
    }

    private static void put(String key, int valueBytes) throws EtcdException, InterruptedException {
        var _ = client.calls().call(V3Method.PUT, request(key, valueBytes));
    }

    private static PutRequest request(String key, int valueBytes) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(new byte[valueBytes]))
                .build();
    }
}
