package io.e3fx.node.api.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.InMemoryNode;
import io.e3fx.node.RawClient;
import io.e3fx.node.machine.Command;
import io.e3fx.node.tls.ServerTls;
import io.e3fx.node.tls.TestTls;
import io.e3fx.node.tls.TlsSettings.Certificates;
import io.e3fx.node.v2.TextList;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v2.V2PasswordHash;
import io.e3fx.node.v2.V2Permissions;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.V3AuthChange;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests authentication with a client certificate whose common name is {@code client}. The guest can read {@code /pub}.
 */
final class CertificateUserTest {
    private static final V2PasswordHash HASH =
            new V2PasswordHash("$2b$04$ZcdLW/If27j0/hoUDYxP..R7PUzsTUqTKqM2YIcVB9lfOmvnfNuzy");

    @Test
    void certificateUserGetsRolePermissionsWithoutPassword() throws Exception {
        try (InMemoryNode node = start(Certificates.NAMES_USER, "client", "r")) {
            assertThat(get(node, "/v2/keys/r")).isEqualTo(404);
            assertThat(get(node, "/v2/keys/pub"))
                    .as("guest permissions do not apply")
                    .isEqualTo(401);
            assertThat(get(node, "/v2/auth/users")).isEqualTo(401);
        }
    }

    @Test
    void rootRoleGrantsFullAccess() throws Exception {
        try (InMemoryNode node = start(Certificates.NAMES_USER, "client", "root")) {
            assertThat(get(node, "/v2/auth/users")).isEqualTo(200);
            assertThat(get(node, "/v2/keys")).isEqualTo(200);
        }
    }

    @Test
    void basicCredentialsTakePrecedenceOverCertificate() throws Exception {
        try (InMemoryNode node = start(Certificates.NAMES_USER, "client", "root")) {
            assertThat(get(node, "/v2/keys", "Authorization: Basic cm9vdDpwcA=="))
                    .isEqualTo(401);
        }
    }

    @Test
    void unknownCertificateUserIsGuest() throws Exception {
        try (InMemoryNode node = start(Certificates.NAMES_USER, "somebody", "root")) {
            assertThat(get(node, "/v2/keys/pub")).isEqualTo(404);
            assertThat(get(node, "/v2/auth/users")).isEqualTo(401);
        }
    }

    @Test
    void ignoresCertificateUserWithoutClientCertAuth() throws Exception {
        try (InMemoryNode node = start(Certificates.REQUIRED, "client", "root")) {
            assertThat(get(node, "/v2/keys/pub")).isEqualTo(404);
            assertThat(get(node, "/v2/auth/users")).isEqualTo(401);
        }
    }

    @ParameterizedTest
    @CsvSource({"client, 404", "somebody, 401"})
    void memberChangeRequiresCertificateOfV3RootUserWhenOnlyV3AuthIsEnabled(String v3Root, int status)
            throws Exception {
        try (InMemoryNode node = start(Certificates.NAMES_USER, "client", "root")) {
            node.consensus()
                    .propose(new Command.ChangeAuth(new V2AuthChange.Disable(), Instant.EPOCH))
                    .join();
            for (V3AuthChange change : List.of(
                    new V3AuthChange.AddUser("root", Optional.empty()),
                    new V3AuthChange.GrantRole("root", "root"),
                    new V3AuthChange.AddUser(v3Root, Optional.empty()),
                    new V3AuthChange.GrantRole(v3Root, "root"),
                    new V3AuthChange.Enable())) {
                node.consensus()
                        .propose(new Command.ChangeV3Auth(change, new Caller.Member(), Instant.EPOCH))
                        .join();
            }

            assertThat(send(node, "DELETE", "/v2/members/1")).isEqualTo(status);
        }
    }

    private static InMemoryNode start(Certificates certificates, String user, String role) throws IOException {
        InMemoryNode node = InMemoryNode.start(ServerTls.open(TestTls.files("ec", TestTls.signed(certificates))));
        V2Permissions readR = new V2Permissions(TextList.of("/r"), TextList.ABSENT);
        V2Permissions readPub = new V2Permissions(TextList.of("/pub"), TextList.ABSENT);
        List<V2AuthChange> changes = List.of(
                new V2AuthChange.CreateRole("r", readR),
                new V2AuthChange.CreateRole("guest", readPub),
                new V2AuthChange.PutUser("root", Optional.of(HASH), TextList.ABSENT),
                new V2AuthChange.PutUser(user, Optional.of(HASH), TextList.of(role)),
                new V2AuthChange.Enable());
        for (V2AuthChange change : changes) {
            node.consensus()
                    .propose(new Command.ChangeAuth(change, Instant.EPOCH))
                    .join();
        }
        return node;
    }

    private static int get(InMemoryNode node, String target, String... headers) throws Exception {
        return send(node, "GET", target, headers);
    }

    private static int send(InMemoryNode node, String method, String target, String... headers) throws Exception {
        try (RawClient client = new RawClient(TestTls.client("client")
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), node.port()))) {
            return client.send(method, target, headers).response().status();
        }
    }
}
