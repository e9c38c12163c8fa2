package io.e3fx.launcher.cli;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.AwkwardFolder;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.net.InetAddress;
import java.net.ServerSocket;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that {@code --json} prints exactly the fields and types listed in docs/commands.md. Combines the output from
 * several cluster states, so that every field is seen.
 */
@Timeout(300)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGSTOP to pause a process")
@Tag("long")
class JsonFieldsIT {

    @TempDir(factory = AwkwardFolder.class)
    private Path home;

    private final Map<String, JsonShape> shapes = new TreeMap<>();

    @Test
    void jsonOutputMatchesDocumentation() throws Exception {
        Path clusters = home.resolve("clusters");
        Path corrupt = Files.createDirectories(clusters.resolve("damaged"));
        Files.writeString(corrupt.resolve("cluster.json"), "{\"form");
        Path folder = ClusterFixture.prepare(clusters.resolve("default"));
        collectShapesWithBusyPort();
        collectStatusOfExposedCluster(clusters.resolve("exposed"));
        collectStatusAfterRemoval(clusters.resolve("shrunk"));
        try (LocalCluster cluster = LocalCluster.open(folder, NodeRuntime.find(), _ -> {})) {
            cluster.start();
            cluster.awaitReady(TIMEOUT);
            AuthIT.send(
                    cluster.layout().members().getFirst(),
                    "POST",
                    "/v3/maintenance/alarm",
                    "{\"action\":\"ACTIVATE\",\"alarm\":\"CORRUPT\",\"memberID\":1}");
            AuthIT.enableAuth(cluster.layout().members().getFirst(), "v2");
            injectFaults(cluster.layout().members());
            collectShapes();
            cluster.commandReceiver().executeCommand(new ClusterCommand.Kill("etcd2"));
            failToStart(cluster, "etcd2");
            assertThat(CommandRun.of(home, "pause", "etcd3").status()).isZero();
            collectShapes();
            assertThat(CommandRun.of(home, "ls", "--json").out()).contains("\"members\":3,\"up\":2,");
            assertThat(CommandRun.of(home, "ls").out()).containsPattern("default +no quorum +2 of 3");
            assertThat(CommandRun.of(home, "resume", "etcd3").status()).isZero();
        }

        for (String command : JsonFieldsTest.listings()) {
            assertThat(shapes.get(command)).as(command).isEqualTo(CommandDocument.json(command));
        }
    }

    /** Makes the member fail to start, so that the JSON output has a value for {@code lastWords}. */
    private static void failToStart(LocalCluster cluster, String member) throws Exception {
        int port = cluster.layout().member(member).ports().peerPort();
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            cluster.start(member);
        }
    }

    private void collectShapes() {
        for (String command : JsonFieldsTest.listings()) {
            shapes.merge(
                    command, JsonShape.of(CommandRun.of(home, command, "--json").out()), JsonShape::and);
        }
    }

    /** The cluster is never started, so nothing listens. */
    private void collectStatusOfExposedCluster(Path folder) throws Exception {
        ClusterRecord plain =
                new ClusterFiles(ClusterFixture.prepare(folder)).record().orElseThrow();
        ClusterSpec exposed = ClusterSpec.ANY.withListen(Optional.of(ListenAddress.parse("0.0.0.0")));
        new ClusterFiles(folder).save(plain.with(plain.settings().changedBy(exposed)));
        shapes.merge(
                "status",
                JsonShape.of(CommandRun.of(home, "status", "exposed", "--json").out()),
                JsonShape::and);
    }

    /** Another client removes a member, so that {@code removedMembers} has an item. */
    private void collectStatusAfterRemoval(Path folder) throws Exception {
        try (LocalCluster cluster = LocalCluster.open(ClusterFixture.prepare(folder, 2), NodeRuntime.find(), _ -> {})) {
            cluster.start();
            cluster.awaitReady(TIMEOUT);
            String id;
            try (V2Client client =
                    new V2Client(List.of(cluster.layout().member("etcd2").endpoint()))) {
                id = client.stats().value().id();
            }
            String endpoints = "--endpoints=" + cluster.layout().member("etcd1").endpoint();
            // Like etcd, the members reject a removal until they have been connected for some seconds.
            ClusterFixture.await("the removal", TIMEOUT, () -> {
                var _ = CommandRun.of(home, "ctl", endpoints, "member", "remove", id);
                return cluster.layout().isRemoved("etcd2");
            });
            shapes.merge(
                    "status",
                    JsonShape.of(
                            CommandRun.of(home, "status", "shrunk", "--json").out()),
                    JsonShape::and);
        }
    }

    /** Occupies a port, so that {@code doctor} reports a problem. */
    private void collectShapesWithBusyPort() throws Exception {
        int port = Integer.parseInt(
                CommandRun.of(home, "ls", "--json").out().replaceFirst("(?s).*?http://127.0.0.1:(\\d+).*", "$1"));
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            collectShapes();
        }
    }

    /**
     * Injects faults into the first member: one affects all peers, one a single peer, and two the clients. Uses
     * the admin API, because the command line cannot target a single peer.
     */
    private static void injectFaults(List<MemberLayout> members) throws Exception {
        MemberLayout first = members.getFirst();
        String token = Files.readString(first.dataDirectory().resolve("member").resolve("admin-token"));
        String peer;
        try (V2Client client = new V2Client(List.of(members.getLast().endpoint()))) {
            peer = client.stats().value().id();
        }
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (String query : List.of(
                    "effect=delay&delayMillis=1",
                    "effect=drop&peer=" + peer,
                    "kind=stall-watches",
                    "kind=lose-responses&count=5&prefix=/unused")) {
                HttpRequest request = HttpRequest.newBuilder(
                                URI.create(first.endpoint() + "/e3fx/v1/admin/faults?lastingMillis=600000&" + query))
                        .header("Authorization", "Bearer " + token.trim())
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build();
                assertThat(http.send(request, HttpResponse.BodyHandlers.discarding())
                                .statusCode())
                        .isEqualTo(200);
            }
        }
    }
}
