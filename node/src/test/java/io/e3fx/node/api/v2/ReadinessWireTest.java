package io.e3fx.node.api.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.InMemoryNode;
import io.e3fx.node.RawClient;
import io.e3fx.node.RawClient.Response;
import io.e3fx.node.api.http.SetupGate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a member that has started but has not caught up with its cluster yet. */
final class ReadinessWireTest {
    private static final Duration SHORT = Duration.ofMillis(50);

    private InMemoryNode node;
    private RawClient client;

    private void start(Duration timeout) throws IOException {
        node = InMemoryNode.startBehind(timeout);
        client = new RawClient(node.port());
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        node.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v2/keys/a",
                "/v2/keys/a?wait=true&waitIndex=1",
                "/v2/members",
                "/v2/stats/self",
                "/v2/auth/users"
            })
    void rejectsReadsWithNoQuorumErrorUntilReady(String path) throws IOException {
        start(SHORT);
        Response response = client.send("GET", path).response();
        assertThat(response.status()).isEqualTo(500);
        assertThat(response.body()).contains("\"errorCode\":300").contains("request timed out");
    }

    @Test
    void rejectsWritesUntilReady() throws IOException {
        start(SHORT);
        assertThat(client.send("PUT", "/v2/keys/a?value=1").response().status()).isEqualTo(500);
        node.ready();
        assertThat(client.send("GET", "/v2/keys/a").response().status()).isEqualTo(404);
    }

    @Test
    void servesWaitingRequestOnceReady() throws IOException {
        start(InMemoryNode.REQUEST_TIMEOUT);
        client.send("PUT", "/v2/keys/a?value=1");
        node.ready();
        assertThat(client.response().status()).isEqualTo(201);
        assertThat(client.send("GET", "/v2/keys/a").response().body()).contains("\"value\":\"1\"");
    }

    @Test
    void servesOnlyRequestsWithTheTokenUntilTheSetupFileIsDeleted(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("setup"), "secret\n");
        node = InMemoryNode.start(SetupGate.of(file));
        client = new RawClient(node.port());
        List<String> paths = List.of(
                "/health",
                "/health?serializable=true",
                "/readyz",
                "/readyz/linearizable_read",
                "/v2/keys/",
                "/v2/members");

        for (String path : paths) {
            for (String header : List.of("User-Agent: e3fx", SetupGate.HEADER + ": guess")) {
                Response response = client.send("GET", path, header).response();
                assertThat(response.status()).as(path).isIn(500, 503);
                assertThat(response.body()).as(path).containsIgnoringCase("not ready");
            }
            assertThat(client.send("GET", path, SetupGate.HEADER + ": secret")
                            .response()
                            .status())
                    .as(path)
                    .isEqualTo(200);
        }
        Response put =
                client.sendJson("POST", "/v3/kv/put", "{\"key\":\"YQ==\"}").response();
        assertThat(put.status()).isEqualTo(503);
        assertThat(put.body()).contains("\"code\":14", "not ready");
        assertThat(client.send("GET", "/livez").response().status()).isEqualTo(200);

        Files.delete(file);
        for (String path : paths) {
            assertThat(client.send("GET", path).response().status()).as(path).isEqualTo(200);
        }
        assertThat(client.sendJson("POST", "/v3/kv/range", "{\"key\":\"YQ==\"}")
                        .response()
                        .body())
                .contains("revision")
                .doesNotContain("kvs");
    }

    @Test
    void servesMonitoringEndpointsBeforeReady() throws IOException {
        start(InMemoryNode.REQUEST_TIMEOUT);
        assertThat(client.send("GET", "/version").response().status()).isEqualTo(200);
        assertThat(client.send("GET", "/metrics").response().status()).isEqualTo(200);
        Response health = client.send("GET", "/health").response();
        assertThat(health.status()).isEqualTo(503);
        assertThat(health.body()).isEqualTo("{\"health\":\"false\",\"reason\":\"NOT READY\"}\n");
        node.ready();
        assertThat(client.send("GET", "/health").response().status()).isEqualTo(200);
    }
}
