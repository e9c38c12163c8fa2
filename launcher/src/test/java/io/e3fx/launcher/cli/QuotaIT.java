package io.e3fx.launcher.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a local member that reaches its quota, which is 24 MiB here. */
@Tag("long")
@Timeout(300)
class QuotaIT {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private Path home;

    private String url;

    @BeforeEach
    void start() throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters").resolve("default"), 1);
        run(0, "up", "--detach", "--memory", "128m");
        url = new KnownCluster(folder).endpoints().getFirst().toString();
    }

    @AfterEach
    void stop() {
        http.close();
        var _ = CommandRun.of(home, "down");
    }

    @Test
    void commandsReportNospaceAlarmAndWritesResumeWithLargerHeap() throws Exception {
        int written = 0;
        while (put("key" + written, 1_000_000) == 200) {
            written++;
        }

        assertThat(written).isEqualTo(25);
        assertThat(run(4, "status")).contains("degraded", "24 MiB of 24 MiB", "alarm NOSPACE", "--memory");
        assertThat(run(4, "status", "--json")).contains("\"alarms\":[\"NOSPACE\"]");
        assertThat(run(0, "ps")).contains("alarm NOSPACE", "alarm disarm");
        assertThat(run(1, "doctor")).contains("alarm NOSPACE", "alarm disarm");
        assertThat(run(0, "logs")).contains("alarm raised alarm=NOSPACE", "alarm disarm");
        assertThat(run(0, "up", "--detach", "--memory", "256m")).contains("running members keep their current heap");

        run(0, "down");
        assertThat(run(0, "up", "--detach")).contains("-Xmx256m", "alarm NOSPACE");
        assertThat(post("maintenance/alarm", "{\"action\":\"DEACTIVATE\",\"alarm\":\"NOSPACE\"}"))
                .isEqualTo(200);

        assertThat(put("more", 1_000_000)).isEqualTo(200);
        assertThat(run(0, "status")).contains("healthy", "of 48 MiB");
    }

    @Test
    void rewritingOneKeyDoesNotRaiseNospace() throws Exception {
        for (int i = 0; i < 2_000; i++) {
            assertThat(put("one", 20_000)).as("write %d", i).isEqualTo(200);
        }
    }

    private int put(String key, int valueBytes) throws Exception {
        Base64.Encoder base64 = Base64.getEncoder();
        return post(
                "kv/put",
                "{\"key\":\"%s\",\"value\":\"%s\"}"
                        .formatted(
                                base64.encodeToString(key.getBytes(UTF_8)),
                                base64.encodeToString(new byte[valueBytes])));
    }

    private int post(String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/v3/" + path))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    /** Runs a command and checks its exit status. Only {@code up} needs a separate process. */
    private String run(int status, String... arguments) throws Exception {
        boolean isUp = arguments[0].equals("up");
        CommandRun run = isUp ? CommandProcess.run(home, arguments) : CommandRun.of(home, arguments);
        assertThat(run.status()).as("%s", run).isEqualTo(status);
        return run.out();
    }
}
