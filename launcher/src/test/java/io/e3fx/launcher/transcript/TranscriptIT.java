package io.e3fx.launcher.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replays a transcript of curl commands, recorded on a three-member etcd cluster, against three e3fx members. */
@Timeout(300)
class TranscriptIT {
    /**
     * The index of the transcript's first write. The actual indexes differ from the transcript's by a constant offset.
     */
    private static final long FIRST_INDEX = 20;

    private static final Pattern INDEX = Pattern.compile("(modified|created)Index\":(\\d+)");

    private static final int WRITER = 0;
    private static final int READER = 2;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private Path temporary;

    /** A request in the transcript, with its target member and recorded response. */
    private record Line(int member, String method, String path, String form, String response) {}

    private static final List<Line> LINES = List.of(
            put("/foo", "Hello foo", """
                            {"action":"set","node":{"key":"/foo","value":"Hello foo","modifiedIndex":20,"createdIndex":20}}
                            """),
            put("/foo1/foo1", "Hello foo1", """
                            {"action":"set","node":{"key":"/foo1/foo1","value":"Hello foo1","modifiedIndex":21,"createdIndex":21}}
                            """),
            put("/foo2/foo2", "Hello foo2", """
                            {"action":"set","node":{"key":"/foo2/foo2","value":"Hello foo2","modifiedIndex":22,"createdIndex":22}}
                            """),
            put("/foo2/foo21/foo21", "Hello foo21", """
                            {"action":"set","node":{"key":"/foo2/foo21/foo21","value":"Hello foo21","modifiedIndex":23,"createdIndex":23}}
                            """),
            get("/foo", """
                            {"action":"get","node":{"key":"/foo","value":"Hello foo","modifiedIndex":20,"createdIndex":20}}
                            """),
            get("/foo2", """
                            {"action":"get","node":{"key":"/foo2","dir":true,"nodes":[{"key":"/foo2/foo2","value":"Hello foo2","modifiedIndex":22,"createdIndex":22},{"key":"/foo2/foo21","dir":true,"modifiedIndex":23,"createdIndex":23}],"modifiedIndex":22,"createdIndex":22}}
                            """),
            get("/foo2?recursive=true", """
                            {"action":"get","node":{"key":"/foo2","dir":true,"nodes":[{"key":"/foo2/foo2","value":"Hello foo2","modifiedIndex":22,"createdIndex":22},{"key":"/foo2/foo21","dir":true,"nodes":[{"key":"/foo2/foo21/foo21","value":"Hello foo21","modifiedIndex":23,"createdIndex":23}],"modifiedIndex":23,"createdIndex":23}],"modifiedIndex":22,"createdIndex":22}}
                            """),
            get("/foo2?recursive=false", """
                            {"action":"get","node":{"key":"/foo2","dir":true,"nodes":[{"key":"/foo2/foo2","value":"Hello foo2","modifiedIndex":22,"createdIndex":22},{"key":"/foo2/foo21","dir":true,"modifiedIndex":23,"createdIndex":23}],"modifiedIndex":22,"createdIndex":22}}
                            """));

    private static Line put(String key, String value, String response) {
        return new Line(WRITER, "PUT", "/v2/keys" + key, "value=" + value, response);
    }

    private static Line get(String path, String response) {
        return new Line(READER, "GET", "/v2/keys" + path, "", response);
    }

    @Test
    void keyResponsesMatchTranscriptExceptForIndexOffset() throws Exception {
        Path folder = ClusterFixture.prepare(temporary.resolve("default"));
        // An election could interrupt a write, and repeating that would shift the indexes.
        ClusterSpec stableLeader = ClusterSpec.ANY.withMemberFlags(Optional.of(List.of("--election-timeout=10000")));
        try (LocalCluster cluster = LocalCluster.open(folder, stableLeader, NodeRuntime.find(), event -> {})) {
            cluster.start();
            cluster.awaitReady(ClusterFixture.TIMEOUT);
            // Wait until the cluster version is set. Setting it consumes an etcd index, which would shift the indexes
            // in the middle of the replay.
            Line version = new Line(WRITER, "GET", "/version", "", "");
            ClusterFixture.await(
                    "the cluster version",
                    ClusterFixture.TIMEOUT,
                    () -> !send(cluster, version).contains("not_decided"));
            String first = send(cluster, LINES.getFirst());
            long offset = firstIndexIn(first) - FIRST_INDEX;
            assertThat(first).isEqualTo(shifted(LINES.getFirst().response(), offset));
            for (Line line : LINES.subList(1, LINES.size())) {
                String expected = shifted(line.response(), offset);
                // Retry reads, because the member that serves them may not yet have applied a write that another member
                // acknowledged.
                if (line.member() == READER) {
                    ClusterFixture.await(
                            line.path(),
                            Duration.ofSeconds(10),
                            () -> send(cluster, line).equals(expected));
                }
                assertThat(send(cluster, line)).as(line.path()).isEqualTo(expected);
            }
        }
    }

    private String send(LocalCluster cluster, Line line) throws Exception {
        MemberLayout member = cluster.layout().members().get(line.member());
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(member.endpoint() + line.path()));
        HttpRequest built = line.method().equals("PUT")
                ? request.header("Content-Type", "application/x-www-form-urlencoded")
                        .PUT(HttpRequest.BodyPublishers.ofString(line.form()))
                        .build()
                : request.GET().build();
        return http.send(built, BodyHandlers.ofString()).body();
    }

    private static long firstIndexIn(String response) {
        return INDEX.matcher(response)
                .results()
                .mapToLong(hit -> Long.parseLong(hit.group(2)))
                .findFirst()
                .orElseThrow();
    }

    private static String shifted(String response, long offset) {
        return INDEX.matcher(response)
                .replaceAll(hit -> hit.group(1) + "Index\":" + (Long.parseLong(hit.group(2)) + offset));
    }
}
