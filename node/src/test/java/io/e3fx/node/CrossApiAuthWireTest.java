package io.e3fx.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.machine.Command;
import io.e3fx.node.v2.TextList;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v2.V2PasswordHash;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3PasswordHash;
import java.io.IOException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.security.crypto.bcrypt.BCrypt;

/**
 * Tests that enabling auth on one API (v2 or v3) also protects the cluster from changes through the other. Each API has
 * the users root and ann. Their password is "v2" in the v2 API and "v3" in the v3 API.
 */
@Timeout(60)
class CrossApiAuthWireTest {
    private static final String MEMBER = "{\"peerURLs\":[\"http://127.0.0.1:1\"]}";

    private InMemoryNode node;

    @BeforeEach
    void start() throws IOException {
        setUp(InMemoryNode.start());
    }

    private void setUp(InMemoryNode started) {
        node = started;
        for (String user : List.of("root", "ann")) {
            apply(new V2AuthChange.PutUser(user, Optional.of(new V2PasswordHash(hash("v2"))), TextList.ABSENT));
            apply(new V3AuthChange.AddUser(user, Optional.of(new V3PasswordHash(hash("v3")))));
        }
        apply(new V3AuthChange.GrantRole("root", "root"));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', 201",
        "v3, '', 401",
        "v3, root:v2, 401",
        "v3, ann:v3, 401",
        "v3, unknown:v3, 401",
        "v3, root:v3, 201",
        "v2, root:v3, 401",
        "v2, root:v2, 201",
        "v2 v3, '', 401",
        "v2 v3, root:v3, 401",
        "v2 v3, root:v2, 201"
    })
    void checksCredentialsWhenAddingMemberThroughV2(String enabled, String user, int status) throws IOException {
        enable(enabled);

        assertThat(send("POST", "/v2/members", MEMBER, basic(user)).status()).isEqualTo(status);
        assertThat(memberCount()).isEqualTo(status == 201 ? 2 : 1);
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', 200",
        "'', root:v2, 200",
        "v2, '', 403",
        "v2, root:v3, 403",
        "v2, ann:v2, 403",
        "v2, root:v2, 200",
        "v3, root:v2, 400",
        "v3, root:v3, 200",
        "v2 v3, root:v2, 400",
        "v2 v3, root:v3, 200"
    })
    void checksCredentialsWhenAddingMemberThroughV3(String enabled, String user, int status) throws IOException {
        enable(enabled);

        assertThat(send("POST", "/v3/cluster/member/add", MEMBER, login(user)).status())
                .isEqualTo(status);
        assertThat(memberCount()).isEqualTo(status == 200 ? 2 : 1);
    }

    /**
     * While only v3 has auth enabled, these v2 requests need the v3 root user. Otherwise anyone could make themselves
     * the v2 root user and then change the membership.
     */
    @ParameterizedTest
    @CsvSource({
        "PUT, /v2/auth/enable",
        "PUT, /v2/auth/users/root",
        "DELETE, /v2/auth/users/ann",
        "PUT, /v2/auth/roles/r",
        "DELETE, /v2/auth/roles/r",
        "PUT, /v2/members/1",
        "DELETE, /v2/members/1"
    })
    void v2AuthAndMemberChangesRequireV3RootUser(String method, String path) throws IOException {
        enable("v3");

        RawClient.Response denied = send(method, path, "{}", "");
        assertThat(denied.status()).isEqualTo(401);
        assertThat(denied.body()).contains("v3 user with the root role");
        assertThat(send(method, path, "{}", basic("root:v3")).status()).isNotEqualTo(401);
    }

    @Test
    void v3AuthDoesNotProtectV2Listings() throws IOException {
        enable("v3");

        for (String path : List.of("members", "auth/users", "auth/users/ann")) {
            assertThat(send("GET", "/v2/" + path, "", "").status()).as(path).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @CsvSource({"PUT, /a?value=2", "POST, /dir", "DELETE, /a", "GET, /a", "GET, /a?wait=true&waitIndex=1"})
    void v2KeysRequireV3RootWhileOnlyV3HasAuth(String method, String key) throws IOException {
        assertThat(send("PUT", "/v2/keys/a?value=1", "", "").status()).isEqualTo(201);
        enable("v3");

        for (String user : List.of("", "ann:v3", "root:v2", "unknown:v3")) {
            RawClient.Response denied = send(method, "/v2/keys" + key, "", basic(user));
            assertThat(denied.status()).as(user).isEqualTo(401);
            assertThat(denied.body()).contains("\"errorCode\":110", "v3 user with the root role");
        }
        assertThat(send(method, "/v2/keys" + key, "", basic("root:v3")).status())
                .isBetween(200, 201);
        assertThat(send("GET", "/v2/auth/enable", "", "").body()).contains("\"v3RootRequired\":true");
        assertThat(unprotectedKeyspace()).doesNotContain("v2");
    }

    @Test
    void cachedV3RootLoginEndsWithItsPassword() throws IOException {
        enable("v3");
        assertThat(acceptingApis("root:v3")).isEqualTo("v2v3");
        assertThat(acceptingApis("root:wrong")).isEmpty();

        assertThat(changePassword("v3", "root:v3")).isEqualTo(200);

        assertThat(acceptingApis("root:v3")).isEmpty();
        assertThat(acceptingApis("root:second")).isEqualTo("v2v3");
    }

    @Test
    void explicitEnableV2LeavesTheKeysOpenButNotTheMembers() throws IOException {
        node.close();
        setUp(InMemoryNode.startWithOpenV2());
        enable("v3");

        assertThat(send("PUT", "/v2/keys/a?value=1", "", "").status()).isEqualTo(201);
        assertThat(send("GET", "/v2/auth/enable", "", "").body()).isEqualTo("{\"enabled\":false}\n");
        assertThat(unprotectedKeyspace()).contains("\"v2\"");
        assertThat(send("POST", "/v2/members", MEMBER, "").status()).isEqualTo(401);
    }

    private String unprotectedKeyspace() throws IOException {
        return send("GET", "/e3fx/v1/admin/auth", "", "Bearer " + InMemoryNode.TOKEN)
                .body();
    }

    @Test
    void v2RootTokenIsInvalidOnceV3AuthIsEnabled() throws IOException {
        enable("v2");
        String token = login("root:v2");

        assertThat(send("POST", "/v3/auth/enable", "{}", token).status()).isEqualTo(200);

        assertThat(send("POST", "/v3/cluster/member/add", MEMBER, token).body()).contains("invalid auth token");
    }

    /**
     * If only v2 has auth enabled, v3 clients that send credentials must still be able to use v3 keys. Their login must
     * fail with "authentication is not enabled", because clients then continue without a token.
     */
    @ParameterizedTest
    @CsvSource({"root:v3", "ann:v2", "unknown:v2"})
    void v3LoginReportsAuthDisabledUnlessCallerIsV2Root(String user) throws IOException {
        enable("v2");

        assertThat(authenticate(user).body()).contains("authentication is not enabled");
    }

    @ParameterizedTest
    @CsvSource({"v2", "v3", "v2 v3"})
    void adminTokenPermitsMemberChangesButNotUserChanges(String enabled) throws IOException {
        enable(enabled);
        String token = "Bearer " + InMemoryNode.TOKEN;

        assertThat(send("POST", "/v2/members", MEMBER, token + "0").status()).isEqualTo(401);
        assertThat(send("POST", "/v2/members", MEMBER, token).status()).isEqualTo(201);
        assertThat(send("DELETE", "/v2/auth/users/ann", "", token).status()).isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource({"'', root:v3, 401", "v3, '', 401", "v3, ann:v3, 401", "v3, root:v2, 401", "v3, root:v3, 200"})
    void adminEndpointsAcceptTheV3Root(String enabled, String user, int status) throws IOException {
        enable(enabled);

        assertThat(send("GET", "/e3fx/v1/admin/raft", "", basic(user)).status()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"v2", "v3"})
    void sharedRootChangesInBothApis(String api) throws IOException {
        shareRoot();
        assertThat(changePassword(api, "root:wrong")).isNotEqualTo(200);
        assertThat(changePassword(api, "root:first")).isEqualTo(200);
        assertThat(acceptingApis("root:first")).isEmpty();
        assertThat(acceptingApis("root:second")).isEqualTo("v2v3");

        var disabled = api.equals("v2")
                ? send("DELETE", "/v2/auth/enable", "", basic("root:second"))
                : send("POST", "/v3/auth/disable", "{}", login("root:second"));
        assertThat(disabled.status()).isEqualTo(200);
        assertThat(node.consensus().applied().state().v2().auth().isEnabled()).isEqualTo(api.equals("v3"));
        assertThat(node.consensus().applied().state().v3Auth().isEnabled()).isEqualTo(api.equals("v2"));
    }

    @ParameterizedTest
    @CsvSource({"v2", "v3"})
    void separateRootsStayIndependent(String api) throws IOException {
        enable("v2 v3");

        assertThat(changePassword(api, "root:" + api)).isEqualTo(200);
        assertThat(acceptingApis("root:second")).isEqualTo(api);
    }

    @ParameterizedTest
    @CsvSource({"v2", "v3"})
    void guestOfOpenApiCannotChangeSharedPassword(String open) throws IOException {
        shareRoot();
        if (open.equals("v2")) {
            apply(new V2AuthChange.Disable());
        } else {
            apply(new V3AuthChange.Disable());
        }

        assertThat(changePassword(open, "guest:none")).isNotEqualTo(200);
        assertThat(acceptingApis("root:first")).contains(open.equals("v2") ? "v3" : "v2");
    }

    private void shareRoot() throws IOException {
        assertThat(send("PUT", "/e3fx/v1/admin/root", "{\"password\":\"first\"}", "Bearer " + InMemoryNode.TOKEN)
                        .status())
                .isEqualTo(200);
    }

    private int changePassword(String api, String user) throws IOException {
        var response = api.equals("v2")
                ? send("PUT", "/v2/auth/users/root", "{\"user\":\"root\",\"password\":\"second\"}", basic(user))
                : send("POST", "/v3/auth/user/changepw", "{\"name\":\"root\",\"password\":\"second\"}", login(user));
        return response.status();
    }

    private String acceptingApis(String user) throws IOException {
        return (send("GET", "/v2/keys/", "", basic(user)).status() == 200 ? "v2" : "")
                + (login(user).isEmpty() ? "" : "v3");
    }

    private void enable(String apis) {
        if (apis.contains("v2")) {
            apply(new V2AuthChange.Enable());
        }
        if (apis.contains("v3")) {
            apply(new V3AuthChange.Enable());
        }
    }

    /** Logs in as etcdctl does; empty if the member issues no token. */
    private String login(String user) throws IOException {
        if (user.isEmpty()) {
            return "";
        }
        RawClient.Response response = authenticate(user);
        return response.status() == 200 ? response.body().replaceFirst("(?s).*\"token\":\"([^\"]+)\".*", "$1") : "";
    }

    private RawClient.Response authenticate(String user) throws IOException {
        String body = "{\"name\":\"" + user.replace(":", "\",\"password\":\"") + "\"}";
        return send("POST", "/v3/auth/authenticate", body, "");
    }

    private RawClient.Response send(String method, String path, String json, String authorization) throws IOException {
        String type = "Content-Type: application/json";
        String[] headers =
                authorization.isEmpty() ? new String[] {type} : new String[] {type, "Authorization: " + authorization};
        try (RawClient client = new RawClient(node.port())) {
            return client.sendJson(method, path, json, headers).response();
        }
    }

    private int memberCount() {
        return node.consensus().applied().state().membership().members().size();
    }

    private void apply(V2AuthChange change) {
        node.consensus().propose(new Command.ChangeAuth(change, Instant.EPOCH)).join();
    }

    private void apply(V3AuthChange change) {
        node.consensus()
                .propose(new Command.ChangeV3Auth(change, new Caller.Member(), Instant.EPOCH))
                .join();
    }

    private static String basic(String user) {
        return user.isEmpty() ? "" : "Basic " + Base64.getEncoder().encodeToString(user.getBytes(UTF_8));
    }

    private static String hash(String password) {
        return BCrypt.hashpw(password, BCrypt.gensalt("$2b", 4));
    }
}
