package io.e3fx.launcher.cluster.spec;

import static io.e3fx.testkit.ExternalProgram.CURL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cluster.NodeCommand;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.messages.CompactionRequest;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.MessageJson;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchRequest;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A member with a small heap survives reads of all its data. Requires curl, which is used to read and discard the
 * responses.
 */
@Tag("long")
@Timeout(600)
@Needs(CURL)
class LargeReadsIT {
    private static final int READERS = 16;
    private static final ByteString FIRST = ByteString.copyFromUtf8("k");
    private static final ByteString END = ByteString.copyFromUtf8("l");
    private static final RangeRequest ALL =
            RangeRequest.newBuilder().setKey(FIRST).setRangeEnd(END).build();

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private Path folder;

    private Process process;
    private URI member;

    @BeforeEach
    void start() throws Exception {
        ClusterSettings smallHeap = ClusterSettings.NONE.withMemory(Optional.of(new MemberMemory(192)));
        List<Integer> ports = ClusterFixture.freePorts(2);
        ClusterLayout cluster = ClusterLayout.of(
                folder,
                ClusterRecord.bootstrap(Map.of("etcd1", new MemberPorts(ports.get(0), ports.get(1))))
                        .with(smallHeap));
        MemberLayout only = cluster.members().getFirst();
        List<String> command = new ArrayList<>(
                NodeCommand.of(NodeRuntime.find(), cluster, only).arguments());
        // Disable automatic compaction near the quota. It would discard the deleted values before the watchers have
        // read them.
        command.remove("--auto-compaction-near-quota");
        // Unlike most members in tests, this one works hard enough to need the optimizing compiler.
        command.add(command.indexOf("-jar"), "-XX:TieredStopAtLevel=4");
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(only.logFile().toFile())
                .start();
        member = only.endpoint().uri();
        ClusterFixture.await("the member is healthy", ClusterFixture.TIMEOUT, this::isHealthy);
    }

    @AfterEach
    void stop() throws InterruptedException {
        http.shutdownNow();
        process.destroyForcibly().waitFor();
    }

    @ParameterizedTest(name = "values of {0} bytes")
    @ValueSource(ints = {250, 1_000_000})
    void memberFilledToQuotaServesConcurrentReadsAndWatchesOfAllKeys(int valueBytes) throws Exception {
        int keys = fillToQuota(valueBytes);
        long storedBytes = (long) keys * valueBytes;

        List<Process> readers = new ArrayList<>();
        for (int i = 0; i < READERS / 2; i++) {
            readers.add(grpc("Range", ALL));
            readers.add(json("kv/range", ALL));
        }
        assertEachReadsMoreThan(storedBytes, readers);

        long deletion = revision() + 1;
        var delete =
                DeleteRangeRequest.newBuilder().setKey(FIRST).setRangeEnd(END).setPrevKv(true);
        assertEachReadsMoreThan(storedBytes, List.of(grpc("DeleteRange", delete.build())));

        var watch = WatchCreateRequest.newBuilder()
                .setKey(FIRST)
                .setRangeEnd(END)
                .setPrevKv(true)
                .setStartRevision(deletion);
        List<InputStream> watchers = new ArrayList<>();
        for (int i = 0; i < READERS; i++) {
            watchers.add(open(
                    "watch",
                    WatchRequest.newBuilder()
                            .setCreateRequest(watch.setFragment(i % 2 == 0))
                            .build()));
        }
        for (InputStream watcher : watchers.subList(0, 2)) {
            watcher.skipNBytes(storedBytes);
        }
        assertThat(revision()).isEqualTo(deletion);
    }

    /**
     * A transaction that exhausts the heap is especially dangerous, because every member applies it and replays it
     * after a restart.
     */
    @Test
    void servesTransactionWithManyFullRangeReads() throws Exception {
        int keys = fillToQuota(1_200);
        RequestOp keysOnly = RequestOp.newBuilder()
                .setRequestRange(ALL.toBuilder().setKeysOnly(true).setMinModRevision(1))
                .build();
        TxnRequest txn = TxnRequest.newBuilder()
                .addAllSuccess(Collections.nCopies(128, keysOnly))
                .build();

        assertEachReadsMoreThan(128L * keys * "k0".length(), List.of(grpc("Txn", txn)));

        // Only a transaction that contains a write goes through the Raft log.
        RequestOp delete = RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("missing")))
                .build();
        assertEachReadsMoreThan(
                127L * keys * "k0".length(),
                List.of(grpc("Txn", txn.toBuilder().setSuccess(0, delete).build())));
    }

    @Test
    void stalledResponsesDoNotExhaustHeapByRetainingCompactedValues() throws Exception {
        List<InputStream> stalled = new ArrayList<>();
        for (int round = 0; round < 14; round++) {
            for (int key = 0; key < 15; key++) {
                assertThat(put(key, 1, 1_000_000).statusCode()).isEqualTo(200);
            }
            stalled.add(open("kv/range", ALL));
            var compaction =
                    CompactionRequest.newBuilder().setRevision(revision()).setPhysical(true);
            assertThat(post("kv/compaction", compaction.build()).statusCode()).isEqualTo(200);
        }

        assertEachReadsMoreThan(15_000_000, List.of(json("kv/range", ALL)));
        assertThatIOException().isThrownBy(() -> stalled.getFirst().transferTo(OutputStream.nullOutputStream()));
    }

    private boolean isHealthy() throws InterruptedException {
        try {
            HttpRequest request =
                    HttpRequest.newBuilder(member.resolve("/health")).build();
            return http.send(request, BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException notListening) {
            return false;
        }
    }

    /** Writes keys until the quota is reached, and returns their number. */
    private int fillToQuota(int valueBytes) throws Exception {
        int batch = Math.clamp(1_000_000 / valueBytes, 1, 128);
        for (int keys = 0; ; keys += batch) {
            HttpResponse<String> response = put(keys, batch, valueBytes);
            if (response.statusCode() != 200) {
                assertThat(response.body()).contains("database space exceeded");
                return keys;
            }
        }
    }

    private HttpResponse<String> put(int first, int count, int valueBytes) throws Exception {
        PutRequest.Builder put = PutRequest.newBuilder().setValue(ByteString.copyFrom(new byte[valueBytes]));
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int key = first; key < first + count; key++) {
            txn.addSuccess(RequestOp.newBuilder().setRequestPut(put.setKey(ByteString.copyFromUtf8("k" + key))));
        }
        return post("kv/txn", txn.build());
    }

    private long revision() throws Exception {
        String response =
                post("kv/range", ALL.toBuilder().setCountOnly(true).build()).body();
        return JsonObject.parse(response).object("header").number("revision");
    }

    private HttpResponse<String> post(String method, Message request) throws Exception {
        return http.send(request(method, request), BodyHandlers.ofString());
    }

    private InputStream open(String method, Message request) throws Exception {
        return http.send(request(method, request), BodyHandlers.ofInputStream()).body();
    }

    private HttpRequest request(String method, Message request) {
        return HttpRequest.newBuilder(member.resolve("/v3/" + method))
                .POST(HttpRequest.BodyPublishers.ofString(MessageJson.text(request)))
                .build();
    }

    private Process json(String method, Message request) throws IOException {
        return curl("/v3/" + method, MessageJson.text(request).getBytes(UTF_8), "--http1.1", "application/json");
    }

    private Process grpc(String method, Message request) throws IOException {
        byte[] message = request.toByteArray();
        byte[] frame = ByteBuffer.allocate(5 + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message)
                .array();
        return curl("/etcdserverpb.KV/" + method, frame, "--http2-prior-knowledge", "application/grpc");
    }

    private Process curl(String path, byte[] body, String protocol, String contentType) throws IOException {
        Path file = Files.write(Files.createTempFile(folder, "request", ""), body);
        return new ProcessBuilder(
                        CURL.path(),
                        "-sSf",
                        protocol,
                        "-H",
                        "Content-Type: " + contentType,
                        "--data-binary",
                        "@" + file,
                        "-o",
                        "/dev/null",
                        "-w",
                        "%{size_download}",
                        member.resolve(path).toString())
                .redirectErrorStream(true)
                .start();
    }

    private static void assertEachReadsMoreThan(long bytes, List<Process> readers) throws Exception {
        for (Process reader : readers) {
            String output = new String(reader.getInputStream().readAllBytes(), UTF_8);
            assertThat(reader.waitFor()).as(output).isZero();
            assertThat(Long.parseLong(output)).isGreaterThan(bytes);
        }
    }
}
