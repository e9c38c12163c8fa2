package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v2.V2Node;
import io.e3fx.launcher.cluster.AwkwardFolder;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Saves a cluster to a file and bootstraps another cluster from it. */
@Timeout(300)
@Tag("long")
class SaveIT {

    /** The JSON field for the key {@code foo}, in Base64. */
    private static final String KEY = "\"key\":\"Zm9v\"";

    private static final String READ_FIRST_VERSION = "{" + KEY + ",\"revision\":2}";

    @TempDir(factory = AwkwardFolder.class)
    private Path home;

    private final HttpClient http = HttpClient.newHttpClient();

    @AfterEach
    void stop() {
        http.close();
        var _ = CommandRun.of(home, "down");
        var _ = CommandRun.of(home, "down", "copy");
    }

    @Test
    void restoresBothKeyspacesWithHistory() throws Exception {
        Path running = home.resolve("running.e3fx");
        Path stopped = home.resolve("stopped.e3fx");
        KnownCluster first = createCluster("default");
        Endpoint member = first.endpoints().getFirst();
        String identity = v3(member, "put", "{" + KEY + ",\"value\":\"b25l\"}");
        var _ = v3(member, "put", "{" + KEY + ",\"value\":\"dHdv\"}");
        V2Node before;
        try (V2Client client = new V2Client(List.of(member))) {
            client.set("/foo", "Hello foo");
            before = client.get("/foo").value();
        }
        String now = keys(v3(member, "range", "{" + KEY + "}"));
        String past = keys(v3(member, "range", READ_FIRST_VERSION));
        assertThat(now).contains("dHdv");
        assertThat(past).contains("b25l");

        assertThat(run("save", running.toString()).out()).startsWith("default: saved to ");
        assertThat(run("down").status()).isZero();
        assertThat(run("save", stopped.toString()).out()).startsWith("default: saved to ");
        assertThat(Files.size(running)).isPositive();

        KnownCluster copy = createCluster("copy", "--from", stopped.toString());
        assertThat(run("add", "-c", "copy").out()).startsWith("etcd4 is ready at ");
        assertThat(run("down", "copy").status()).isZero();
        assertThat(copy.folder().resolve("initial.snap")).doesNotExist();
        Files.delete(stopped);
        assertThat(CommandProcess.run(home, "up", "copy", "--detach", "--memory", "1g")
                        .status())
                .isZero();
        assertThat(copy.endpoints()).hasSize(4);
        for (Endpoint each : copy.endpoints()) {
            assertThat(keys(v3(each, "range", "{" + KEY + "}"))).isEqualTo(now);
            assertThat(keys(v3(each, "range", READ_FIRST_VERSION))).isEqualTo(past);
            try (V2Client client = new V2Client(List.of(each))) {
                assertThat(client.get("/foo").value()).isEqualTo(before);
            }
        }
        String other = v3(copy.endpoints().getFirst(), "put", "{" + KEY + "}");
        assertThat(cluster(other)).isNotEqualTo(cluster(identity));
        assertThat(other).contains("\"revision\":\"4\"");

        assertThat(run("down", "copy").status()).isZero();
        assertThat(run("reset", "copy", "--yes").status()).isZero();
        CommandRun again = CommandProcess.run(home, "up", "copy", "-d", "-m", "1", "--from", running.toString());
        assertThat(again.status()).as(again.out()).isZero();
        assertThat(again.out() + again.err()).contains("discards the backup's history", "e3fx reset copy --forget");
        assertThat(again.out()).as("the heap is the stored one").doesNotContain("so that the snapshot fits");
    }

    private CommandRun run(String... arguments) {
        return CommandRun.of(home, arguments);
    }

    private KnownCluster createCluster(String name, String... options) throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters").resolve(name));
        String[] arguments = new String[options.length + 3];
        arguments[0] = "up";
        arguments[1] = name;
        arguments[2] = "--detach";
        System.arraycopy(options, 0, arguments, 3, options.length);
        CommandRun up = CommandProcess.run(home, arguments);
        assertThat(up.status()).as(up.out()).isZero();
        assertThat(up.out() + up.err()).doesNotContain("discards");
        return new KnownCluster(folder);
    }

    private String v3(Endpoint member, String method, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(member + "/v3/kv/" + method))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    private static String keys(String response) {
        return response.substring(response.indexOf("\"kvs\""));
    }

    private static String cluster(String response) {
        return response.replaceFirst(".*\"cluster_id\":\"(\\d+)\".*", "$1");
    }
}
