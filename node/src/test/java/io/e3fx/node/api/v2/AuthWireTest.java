package io.e3fx.node.api.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.RawClient.Response;
import io.e3fx.node.WireTest;
import io.e3fx.node.machine.CommitUnknownException;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the {@code /v2/auth} endpoints, in addition to the cases recorded from etcd. Permission checks are not tested
 * here.
 */
final class AuthWireTest extends WireTest {
    private static final String TOO_LONG = "the request body is longer than 1048576 bytes";

    @Test
    void creatingUserWithoutRolesReturns201() throws IOException {
        Response response = put("/v2/auth/users/al", "{\"user\":\"al\",\"password\":\"p\"}");

        assertResponse(response, 201, "{\"user\":\"al\",\"roles\":null}\n");
        assertThat(response.header("Content-Type")).isEqualTo("application/json");
        assertThat(response.header("X-Etcd-Cluster-Id")).isEqualTo("cdf818194e3a8c32");
        assertThat(response.header("X-Etcd-Index")).isEqualTo("absent");
        assertThat(etcdIndex()).as("3, four directories and the user").isEqualTo("8");
    }

    @Test
    void creatingUserWithRolesReturns200() throws IOException {
        assertResponse(
                put("/v2/auth/users/al/", "{\"user\":\"al\",\"password\":\"p\",\"roles\":[\"r\"]}"),
                200,
                "{\"user\":\"al\",\"roles\":[\"r\"]}\n");
        assertResponse(get("/v2/auth/users/al"), 404, "{\"message\":\"auth: Role r does not exist.\"}");
        assertResponse(get("/v2/auth/users"), 200, "{\"users\":[{\"user\":\"al\"}]}\n");
    }

    @Test
    void returnsUserWithRoleDefinitions() throws IOException {
        put("/v2/auth/roles/r", "{\"role\":\"r\",\"permissions\":{\"kv\":{\"read\":[\"/<a>*\"]}}}");
        put("/v2/auth/users/al", "{\"user\":\"al\",\"password\":\"p\",\"roles\":[\"r\",\"root\"]}");
        String user = "{\"user\":\"al\",\"roles\":["
                + "{\"role\":\"r\",\"permissions\":{\"kv\":{\"read\":[\"/\\u003ca\\u003e*\"],"
                + "\"write\":null}}},"
                + "{\"role\":\"root\",\"permissions\":{\"kv\":{\"read\":[\"/*\"],"
                + "\"write\":[\"/*\"]}}}]}";

        assertResponse(get("/v2/auth/users/al"), 200, user + "\n");
        assertResponse(get("/v2/auth/users"), 200, "{\"users\":[" + user + "]}\n");
    }

    @Test
    void sendsCompleteResponseThatSpansSeveralChunks() throws IOException {
        String patterns = IntStream.range(0, 10_000)
                .mapToObj("\"/some/key/%d\""::formatted)
                .collect(Collectors.joining(","));
        String permissions = "{\"kv\":{\"read\":[" + patterns + "],\"write\":[]}}";
        put("/v2/auth/roles/r", "{\"role\":\"r\",\"permissions\":" + permissions + "}");
        put("/v2/auth/users/al", "{\"user\":\"al\",\"password\":\"p\",\"roles\":[\"r\",\"r\",\"r\"]}");
        String role = "{\"role\":\"r\",\"permissions\":" + permissions + "}";

        assertResponse(
                get("/v2/auth/users/al"),
                200,
                "{\"user\":\"al\",\"roles\":[" + String.join(",", role, role, role) + "]}\n");
    }

    @Test
    void deletingRoleReturnsEmptyBody() throws IOException {
        put("/v2/auth/roles/r", "{\"role\":\"r\"}");

        Response response = client.send("DELETE", "/v2/auth/roles/r").response();

        assertResponse(response, 200, "");
        assertThat(response.header("Content-Type")).isEqualTo("application/json");
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /v2/auth, 404",
        "GET, /v2/auth/, 404",
        "GET, /v2/auth/usersx, 404",
        "GET, /v2/auth/enable/, 404",
        "GET, /v2/auth/users//, 301",
        "GET, /v2/auth/users/a/b, 400",
        "PATCH, /v2/auth/users/a%2Fb, 400",
        "GET, /v2/auth/users/%ff, 400",
        "DELETE, /v2/auth/roles/%ED%A0%80, 400",
        "GET, /v2/auth/users?a;b, 500",
        "GET, /v2/auth/roles?a=%zz, 500",
        "GET, /v2/auth/roles/root?a=%zz, 200",
        "POST, /v2/auth/users, 405",
        "HEAD, /v2/auth/roles/, 405",
        "POST, /v2/auth/users/a, 405",
        "POST, /v2/auth/enable, 405",
    })
    void handlesUnusualPathsLikeEtcd(String method, String target, int status) throws IOException {
        assertThat(client.send(method, target).head().status()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({
        "%C3%A9, \u00e9",
        "%F0%9F%98%80, \ud83d\ude00",
        "a%20b, a b",
        "%00, \\u0000",
        "_h, _h",
    })
    void acceptsSpecialCharactersInName(String inTarget, String inJson) throws IOException {
        String json = "{\"user\":\"" + inJson + "\",\"password\":\"p\"}";

        assertThat(put("/v2/auth/users/" + inTarget, json).status()).isEqualTo(201);
        assertThat(get("/v2/auth/users/" + inTarget).status()).isEqualTo(200);
        assertThat(client.send("DELETE", "/v2/auth/users/" + inTarget)
                        .response()
                        .status())
                .isEqualTo(200);
    }

    @Test
    void acceptsLongUserNameUnlessRequestLineIsTooLong() throws IOException {
        String name = "n".repeat(4000);
        String json = "{\"user\":\"" + name + "\",\"password\":\"p\"}";

        assertThat(put("/v2/auth/users/" + name, json).status()).isEqualTo(201);
        String longer = "n".repeat(5000);
        assertThat(put("/v2/auth/users/" + longer, json).status()).isEqualTo(414);
    }

    @Test
    void enforcesBodySizeLimit() throws IOException {
        String start = "{\"user\":\"a\",\"password\":\"p\",\"x\":\"";
        int capacity = V2Limits.DEFAULT.json().maxBytes() - start.length() - 2;
        String longest = start + "x".repeat(capacity) + "\"}";

        assertThat(put("/v2/auth/users/a", longest).status()).isEqualTo(201);
        assertResponse(put("/v2/auth/users/a", longest + " "), 413, message(TOO_LONG));
        assertThat(put("/v2/auth/users/a", longest).status()).isEqualTo(200);
    }

    @Test
    void missingBodyIsInvalidJson() throws IOException {
        assertResponse(
                client.send("PUT", "/v2/auth/users/a").response(), 400, message("Invalid JSON in request body."));
    }

    @Test
    void consensusFailureReturns500() throws IOException {
        node.consensus().failWith(new CommitUnknownException("no quorum"));

        assertResponse(put("/v2/auth/roles/r", "{\"role\":\"r\"}"), 500, message("Internal Server Error"));
        assertThat(get("/v2/auth/roles").status()).isEqualTo(200);
    }

    private String etcdIndex() throws IOException {
        return client.send("GET", "/v2/keys/none").response().header("X-Etcd-Index");
    }

    private Response get(String target) throws IOException {
        return client.send("GET", target).response();
    }

    private Response put(String target, String json) throws IOException {
        return client.sendJson("PUT", target, json).response();
    }

    private static String message(String text) {
        return "{\"message\":\"" + text + "\"}";
    }

    private static void assertResponse(Response response, int status, String body) {
        assertThat(response.body()).isEqualTo(body);
        assertThat(response.status()).isEqualTo(status);
    }
}
