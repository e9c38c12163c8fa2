package io.e3fx.node.api.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.InMemoryNode;
import io.e3fx.node.RawClient;
import io.e3fx.node.RawClient.Response;
import io.e3fx.node.WireTest;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.NotPossibleException;
import java.io.IOException;
import java.util.Base64;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the authorization and responses of {@code /e3fx/v1/admin}. */
final class AdminWireTest extends WireTest {
    private static final String RAFT = "/e3fx/v1/admin/raft";
    private static final String LEADER = "/e3fx/v1/admin/leader";
    private static final String SNAPSHOT = "/e3fx/v1/admin/snapshot";
    private static final String TOKEN = "Authorization: Bearer " + InMemoryNode.TOKEN;
    private static final String INSUFFICIENT = "{\"message\":\"Insufficient credentials\"}";

    @Test
    void tokenGrantsAccess() throws IOException {
        Response response = client.send("GET", RAFT, TOKEN).response();
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.header("Content-Type")).isEqualTo("application/json");
        assertThat(response.body())
                .matches("\\{\"member\":\"8e9e05c52164694d\",\"role\":\"leader\","
                        + "\"leader\":\"8e9e05c52164694d\",\"raftTerm\":1,\"leaderSince\":\"[^\"]+Z\","
                        + "\"leaderChanges\":2,\"uptimeMillis\":\\d+,\"etcdIndex\":3,"
                        + "\"log\":\\{\"firstIndex\":1,\"lastIndex\":12,\"flushedIndex\":11,"
                        + "\"committedIndex\":10,\"appliedIndex\":3,\"snapshotIndex\":5},"
                        + "\"proposals\":\\{\"pending\":3,\"failed\":4},"
                        + "\"followers\":\\[\\{\"member\":\"abc\",\"nextIndex\":13,\"matchIndex\":12,"
                        + "\"sinceAnswerMillis\":7}],\"voters\":\\[\"8e9e05c52164694d\"],\"learners\":\\[]}");
    }

    @Test
    void barrierRequestCommitsRaftEntryWithoutChangingEtcdIndex() throws IOException {
        Response response = client.send("POST", "/e3fx/v1/admin/barrier", TOKEN).response();

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body()).matches("\\{\"raftIndex\":\\d+}");
        assertThat(client.send("GET", RAFT, TOKEN).response().body()).contains("\"etcdIndex\":3,");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "X-Other: 1",
                "Authorization:",
                "Authorization: Bearer",
                "Authorization: Bearer ",
                "Authorization: Bearer 0123456789abcdef",
                "Authorization: Basic cm9vdDpwdw==",
                "Authorization: 0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
            })
    void rejectsMissingOrWrongTokenWithoutDetails(String header) throws IOException {
        for (String path : new String[] {RAFT, "/e3fx/v1/admin", "/e3fx/v1/admin/nothing"}) {
            Response response = client.send("GET", path, header).response();
            assertThat(response.status()).isEqualTo(401);
            assertThat(response.body()).isEqualTo(INSUFFICIENT);
            assertThat(response.headers()).doesNotContainKey("WWW-Authenticate");
        }
        assertThat(client.send("POST", LEADER, header).response().status()).isEqualTo(401);
        assertThat(node.administration().madeLeader()).isEmpty();
    }

    @Test
    void rejectsTokenThatDiffersInOneDigit() throws IOException {
        for (int i = 0; i < InMemoryNode.TOKEN.length(); i++) {
            StringBuilder wrong = new StringBuilder(InMemoryNode.TOKEN);
            wrong.setCharAt(i, 'x');
            Response response =
                    client.send("GET", RAFT, "Authorization: Bearer " + wrong).response();
            assertThat(response.status()).isEqualTo(401);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Origin: http://x",
                "Origin: null",
                "Origin:",
                "Sec-Fetch-Site: same-origin",
                "Sec-Fetch-Site: none"
            })
    void rejectsBrowserRequestsEvenWithToken(String header) throws IOException {
        for (String method : new String[] {"GET", "POST", "OPTIONS"}) {
            Response response = client.send(method, RAFT, TOKEN, header).response();
            assertThat(response.status()).isEqualTo(403);
            assertThat(response.headers())
                    .doesNotContainKeys("Access-Control-Allow-Origin", "Access-Control-Allow-Headers");
        }
    }

    @Test
    void responsesHaveNoCorsHeaders() throws IOException {
        assertThat(client.send("GET", RAFT, TOKEN).response().headers())
                .doesNotContainKey("Access-Control-Allow-Origin");
    }

    @Test
    void acceptsOnlyTokenOrRootUserWhileAuthIsEnabled() throws IOException {
        put("/v2/auth/users/root", "{\"user\":\"root\",\"password\":\"pw\"}");
        put("/v2/auth/users/al", "{\"user\":\"al\",\"password\":\"pw\"}");
        assertThat(client.send("PUT", "/v2/auth/enable").response().status()).isEqualTo(200);

        assertThat(statusAs("root:pw")).isEqualTo(200);
        assertThat(statusAs("root:wrong")).isEqualTo(401);
        assertThat(statusAs("al:pw")).isEqualTo(401);
        assertThat(client.send("GET", RAFT).response().status()).isEqualTo(401);
        assertThat(client.send("GET", RAFT, TOKEN).response().status()).isEqualTo(200);
    }

    @Test
    void rejectsRootCredentialsWhileAuthIsDisabled() throws IOException {
        put("/v2/auth/users/root", "{\"user\":\"root\",\"password\":\"pw\"}");
        assertThat(statusAs("root:pw")).isEqualTo(401);
    }

    @Test
    void changesRequirePost() throws IOException {
        for (String path : new String[] {LEADER, SNAPSHOT}) {
            for (String method : new String[] {"GET", "PUT", "DELETE"}) {
                Response response = client.send(method, path, TOKEN).response();
                assertThat(response.status()).isEqualTo(405);
                assertThat(response.header("Allow")).isEqualTo("POST");
            }
        }
        Response response = client.send("POST", RAFT, TOKEN).response();
        assertThat(response.status()).isEqualTo(405);
        assertThat(response.header("Allow")).isEqualTo("GET");
        assertThat(node.administration().madeLeader()).isEmpty();
    }

    @Test
    void leadershipTransferDefaultsToThisMember() throws IOException {
        Response response = client.send("POST", LEADER, TOKEN).response();
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("{\"leader\":\"8e9e05c52164694d\",\"raftTerm\":1}");
        assertThat(node.administration().madeLeader()).isEqualTo(MemberId.parse("8e9e05c52164694d"));

        assertThat(client.send("POST", LEADER + "?member=8E9E05C52164694D", TOKEN)
                        .response()
                        .status())
                .isEqualTo(200);
    }

    @Test
    void rejectsLeadershipTransferToNonMember() throws IOException {
        Response unknown = client.send("POST", LEADER + "?member=7", TOKEN).response();
        assertThat(unknown.status()).isEqualTo(404);
        assertThat(unknown.body()).isEqualTo("{\"message\":\"No such member: 7\"}");
        for (String query : new String[] {"member=", "member=x", "member=%zz", "member=1;2"}) {
            Response response = client.send("POST", LEADER + "?" + query, TOKEN).response();
            assertThat(response.status()).isEqualTo(400);
        }
        assertThat(node.administration().madeLeader()).isEmpty();
    }

    @Test
    void takesSnapshotAndReturnsItsIndex() throws IOException {
        Response response = client.send("POST", SNAPSHOT, TOKEN).response();
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("{\"raftIndex\":5,\"file\":\"m1.etcd\\\\a.snap\"}");
    }

    @Test
    void impossibleOperationReturns409WithReason() throws IOException {
        node.administration().failWith(new NotPossibleException("this member is stopping"));
        Response response = client.send("POST", SNAPSHOT, TOKEN).response();
        assertThat(response.status()).isEqualTo(409);
        assertThat(response.body()).isEqualTo("{\"message\":\"this member is stopping\"}");
        assertThat(client.send("POST", LEADER, TOKEN).response().status()).isEqualTo(409);
    }

    @Test
    void timeoutReturns504() throws IOException {
        node.administration().failWith(new TimeoutException("not seen to lead"));
        Response response = client.send("POST", LEADER, TOKEN).response();
        assertThat(response.status()).isEqualTo(504);
        assertThat(response.body()).isEqualTo("{\"message\":\"not seen to lead\"}");
    }

    @Test
    void diskFailureReturns500() throws IOException {
        node.administration().failWith(new IOException("no space left"));
        assertThat(client.send("POST", SNAPSHOT, TOKEN).response().status()).isEqualTo(500);
    }

    @Test
    void neverExposesToken() throws IOException {
        for (String path : new String[] {"/debug/vars", "/metrics", "/v2/stats/self"}) {
            assertThat(client.send("GET", path).response().body()).doesNotContain(InMemoryNode.TOKEN);
        }
        assertThat(new AdminToken(InMemoryNode.TOKEN)).hasToString("AdminToken[]");
    }

    @Test
    void isAvailableWithV2Disabled() throws IOException {
        try (InMemoryNode bare = InMemoryNode.startWithoutV2();
                RawClient other = new RawClient(bare.port())) {
            assertThat(other.send("GET", RAFT, TOKEN).response().status()).isEqualTo(200);
        }
    }

    private int statusAs(String userAndPassword) throws IOException {
        String encoded = Base64.getEncoder().encodeToString(userAndPassword.getBytes(UTF_8));
        return client.send("GET", RAFT, "Authorization: Basic " + encoded)
                .response()
                .status();
    }

    private void put(String path, String json) throws IOException {
        Response response = client.sendRaw("PUT %s HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n%s"
                        .formatted(path, json.length(), json))
                .response();
        assertThat(response.status()).isEqualTo(201);
    }
}
