package io.e3fx.node.api.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.InMemoryNode;
import io.e3fx.node.RawClient;
import io.e3fx.node.RawClient.Response;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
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
