package io.e3fx.node.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.InMemoryNode;
import io.e3fx.node.RawClient;
import io.e3fx.node.RawClient.Response;
import io.e3fx.node.api.v2.V2Limits;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Large bodies share a memory budget. A request whose body does not fit is rejected without being executed. */
final class BodyMemoryTest {
    private static final int CAPACITY = 100_000;
    private static final String LONG = "value=" + "x".repeat(60_000);
    private static final String NO_CAPACITY = """
            {"errorCode":300,"message":"Raft Internal Error","cause":"too many concurrent large requests: try again","index":0}
            """;

    private InMemoryNode node;
    private RawClient first;
    private RawClient second;

    @BeforeEach
    void start() throws IOException {
        ApiLimits usual = ApiLimits.DEFAULT;
        node = InMemoryNode.start(
                new ApiLimits(CAPACITY, usual.head(), usual.idleTimeout(), usual.rpc()), V2Limits.DEFAULT);
        first = new RawClient(node.port());
        second = new RawClient(node.port());
    }

    @AfterEach
    void stop() throws IOException {
        first.close();
        second.close();
        node.close();
    }

    @Test
    void rejectsOnlyLargeBodiesWhenBudgetIsExhausted() throws IOException {
        assertThat(occupyBudget().body()).isEqualTo(NO_CAPACITY);
        assertThat(second.send("GET", "/v2/keys/second").response().status()).isEqualTo(404);
        String shortForm = "value=" + "x".repeat(8_000);
        assertThat(second.sendForm("PUT", "/v2/keys/short", shortForm)
                        .response()
                        .status())
                .isEqualTo(201);
        String json = "{\"user\":\"ann\",\"password\":\"" + "x".repeat(60_000) + "\"}";
        Response rejected = second.send("PUT", "/v2/auth/users/ann", "Content-Length: " + json.length())
                .sendRaw(json)
                .response();
        assertThat(rejected.status()).isEqualTo(503);
        assertThat(rejected.body()).isEqualTo("{\"message\":\"too many concurrent large requests: try again\"}");

        first.sendRaw(LONG.substring(50_000));
        assertThat(first.response().status()).isEqualTo(201);
        assertThat(second.sendForm("PUT", "/v2/keys/second", LONG).response().status())
                .isEqualTo(201);
    }

    @Test
    void releasesMemoryWhenClientDisconnectsMidBody() throws IOException {
        second.sendForm("PUT", "/v2/keys/probe", LONG).response();
        occupyBudget();

        first.close();

        awaitStatus(200);
    }

    @Test
    void wholeBudgetCanBeReservedButNotOneByteMore() {
        BodyMemory memory = new BodyMemory(10);
        assertThat(memory.tryReserve(10)).isTrue();
        assertThat(memory.tryReserve(1)).isFalse();
        memory.release(10);
        assertThat(memory.heldBytes()).isZero();
    }

    @Test
    void releasesMemoryOfRejectedBody() throws IOException {
        String tooLong = "value=" + "x".repeat(V2Limits.DEFAULT.form().maxBytes());
        assertThat(first.sendForm("PUT", "/v2/keys/a", tooLong).response().status())
                .isEqualTo(500);
        assertThat(first.sendForm("PUT", "/v2/keys/a", LONG).response().status())
                .isEqualTo(201);
    }

    /**
     * Uses up the memory budget by sending only part of a large request. Returns the error response that a second large
     * request then gets. Starts over if the second request is not rejected, which happens if it reserves its memory
     * first.
     */
    private Response occupyBudget() throws IOException {
        long end = System.nanoTime() + Duration.ofSeconds(10).toNanos();
        while (true) {
            sendHalf();
            for (int attempt = 0; attempt < 20; attempt++) {
                Response response =
                        second.sendForm("PUT", "/v2/keys/probe", LONG).response();
                if (response.status() == 500) {
                    return response;
                }
            }
            assertThat(System.nanoTime()).as("no request is rejected").isLessThan(end);
            first.close();
            first = new RawClient(node.port());
        }
    }

    private void sendHalf() throws IOException {
        first.sendRaw("PUT /v2/keys/first HTTP/1.1\r\nHost: x\r\n"
                + "Content-Type: application/x-www-form-urlencoded\r\nContent-Length: "
                + LONG.length()
                + "\r\n\r\n"
                + LONG.substring(0, 50_000));
    }

    /** Repeats a large form request until it gets this status. */
    private void awaitStatus(int status) throws IOException {
        long end = System.nanoTime() + Duration.ofSeconds(10).toNanos();
        while (true) {
            Response response = second.sendForm("PUT", "/v2/keys/probe", LONG).response();
            if (response.status() == status) {
                return;
            }
            assertThat(System.nanoTime()).as("waiting for " + status).isLessThan(end);
        }
    }
}
