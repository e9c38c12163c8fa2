package io.e3fx.launcher.cluster;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.User;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Request.Method;
import io.e3fx.client.v2.V2Client;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import io.e3fx.launcher.cluster.spec.Security;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that data from earlier releases remains fully readable. The fixtures are clusters in data format 1 with keys,
 * TTLs, users, and log entries after a snapshot. They are migrated to the newest format, which adds the v3 keyspace.
 * The cluster of release 1.1.0 has a README.md. The clusters use ports 9710 to 9761.
 */
@Timeout(300)
@Tag("extended")
class RecordedDataIT {
    private static final ClientOptions ROOT =
            ClientOptions.defaults().withCredentials(new Credentials("root", "secret"));
    private static final ByteSequence V3_VALUE = bytes("of the newest format");

    private final Path folder;

    /** A cluster also has a lock file in its parent directory, which must not be shared with other users. */
    RecordedDataIT(@TempDir Path clusters) {
        folder = clusters.resolve("recorded");
    }

    @ParameterizedTest
    @ValueSource(strings = "three")
    @Tag("long")
    void upgradesFormat1DataOfSeveralMembers(String recorded) throws Exception {
        upgradesFormat1DataWithoutLossAndServesV3(recorded);
    }

    @ParameterizedTest
    @ValueSource(strings = "one")
    void upgradesFormat1DataWithoutLossAndServesV3(String recorded) throws Exception {
        unpack("format-1/" + recorded + ".zip");
        String tree = resource("format-1/" + recorded + ".json");
        try (LocalCluster cluster = LocalCluster.open(folder, NodeRuntime.find(), _ -> {})) {
            cluster.start();
            cluster.awaitReady(TIMEOUT);
            for (MemberLayout member : cluster.layout().members()) {
                assertIntact(member, tree);
                try (Client client = v3(member)) {
                    client.getKVClient().put(bytes(member.name()), V3_VALUE).get(30, SECONDS);
                }
            }
            for (MemberLayout member : cluster.layout().members()) {
                takeSnapshot(member);
            }
            cluster.stop();
            cluster.start();
            cluster.awaitReady(TIMEOUT);
            for (MemberLayout member : cluster.layout().members()) {
                assertIntact(member, tree);
                assertV3Intact(member, cluster.layout().members());
            }
        }
    }

    @Test
    void clusterOfRelease110KeepsItsSettingsAndResponses() throws Exception {
        unpack("release-1.1.0/cluster.zip");
        try (LocalCluster cluster = LocalCluster.open(folder, NodeRuntime.find(), _ -> {})) {
            cluster.start();
            cluster.awaitReady(TIMEOUT);
            ClusterSettings settings = cluster.layout().settings();
            assertThat(settings.token()).contains("e3fx-ed10f4fccf5771dc");
            assertThat(settings.memory()).contains(MemberMemory.parse("256m"));
            assertThat(settings.security()).isEqualTo(new Security(Security.Transport.SERVER_TLS, true));
            assertThat(settings.memberFlags()).containsExactly("--max-txn-ops=200");
            assertRecordedResponses(cluster.layout());
        }
    }

    private static void assertRecordedResponses(ClusterLayout layout) throws Exception {
        URI api = URI.create(layout.endpoints().getFirst() + "/v3/");
        JsonObject root = JsonObject.EMPTY
                .with("name", "root")
                .with(
                        "password",
                        Files.readString(layout.access().passwordFile()).strip());
        try (HttpClient http = HttpClient.newBuilder()
                .sslContext(layout.access().tlsFiles().context())
                .build()) {
            String token = post(http, HttpRequest.newBuilder(api.resolve("auth/authenticate")), root)
                    .text("token");
            for (String line : resource("release-1.1.0/reads.jsonl").lines().toList()) {
                JsonObject read = JsonObject.parse(line);
                HttpRequest.Builder request =
                        HttpRequest.newBuilder(api.resolve(read.text("method"))).header("Authorization", token);
                assertThat(post(http, request, read.object("request")).fields())
                        .containsAllEntriesOf(read.object("response").fields());
            }
        }
    }

    private static JsonObject post(HttpClient http, HttpRequest.Builder request, JsonObject body) throws Exception {
        request.POST(HttpRequest.BodyPublishers.ofString(body.toString()));
        return JsonObject.parse(
                http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body());
    }

    private static void assertV3Intact(MemberLayout queried, List<MemberLayout> written) throws Exception {
        try (Client client = v3(queried)) {
            for (MemberLayout member : written) {
                assertThat(client.getKVClient()
                                .get(bytes(member.name()))
                                .get(30, SECONDS)
                                .getKvs())
                        .extracting(KeyValue::getValue)
                        .containsExactly(V3_VALUE);
            }
        }
    }

    private static Client v3(MemberLayout member) {
        return Client.builder().endpoints(member.endpoint().toString()).build();
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    /** Takes a Raft snapshot, so that a restart must recover all writes from the snapshot rather than from the log. */
    private static void takeSnapshot(MemberLayout member) throws Exception {
        String token = Files.readString(member.dataDirectory().resolve("member").resolve("admin-token"));
        HttpRequest request = HttpRequest.newBuilder(URI.create(member.endpoint() + "/e3fx/v1/admin/snapshot"))
                .header("Authorization", "Bearer " + token.strip())
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            assertThat(http.send(request, HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    private static void assertIntact(MemberLayout member, String tree) throws Exception {
        try (V2Client client = new V2Client(List.of(member.endpoint()), ROOT)) {
            // Wait for the overdue key to disappear, because the leader deletes expired keys only periodically.
            ClusterFixture.await(
                    "/app/soon has expired",
                    TIMEOUT,
                    () -> get(client, "/app/soon").contains("\"errorCode\":100"));
            assertThat(get(client, "/")).isEqualTo(tree);
            assertThat(get(client, "/app/_hidden")).contains("\"value\":\"unseen\"");
            assertThat(client.auth().users().value()).extracting(User::name).containsExactly("ann", "root");
        }
    }

    /** Reads a key, ignoring the remaining TTL, which varies. */
    private static String get(V2Client client, String key) throws Exception {
        Request request = new Request(
                Method.GET,
                "/v2/keys" + key,
                new TreeMap<>(Map.of("recursive", "true", "sorted", "true", "quorum", "true")),
                Optional.empty());
        return client.send(request).body().replaceFirst(",\"ttl\":\\d+", "");
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = RecordedDataIT.class.getResourceAsStream("/" + name)) {
            return new String(in.readAllBytes(), UTF_8).strip();
        }
    }

    private void unpack(String name) throws IOException {
        try (ZipInputStream in = new ZipInputStream(RecordedDataIT.class.getResourceAsStream("/" + name))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(in, file);
            }
        }
    }
}
