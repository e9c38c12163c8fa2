package io.e3fx.client.v2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.FakeMember;
import io.e3fx.client.RejectedException;
import io.e3fx.client.auth.Permission.Access;
import io.e3fx.client.auth.User;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the v2 auth client against request and response bodies that were recorded from etcd 3.4. */
class AuthClientTest {

    private static final String READERS =
            "{\"role\":\"readers\",\"permissions\":{\"kv\":{\"read\":[\"/a/*\",\"/b\"],\"write\":[]}}}";

    @Test
    void listsUsersWithRoleNames() throws Exception {
        try (FakeMember member = FakeMember.json(
                        200, "{\"users\":[{\"user\":\"ann\",\"roles\":[" + READERS + "]},{\"user\":\"bob\"}]}\n");
                V2Client client = Clients.client(member.endpoint())) {
            assertThat(client.auth().users().value())
                    .containsExactly(new User("ann", List.of("readers")), new User("bob", List.of()));
        }
    }

    @Test
    void returnsEmptyListIfThereAreNoUsers() throws Exception {
        try (FakeMember member = FakeMember.json(200, "{\"users\":null}\n");
                V2Client client = Clients.client(member.endpoint())) {
            assertThat(client.auth().users().value()).isEmpty();
        }
    }

    @Test
    void listsRolesWithPermissions() throws Exception {
        try (FakeMember member = FakeMember.json(200, "{\"roles\":[" + READERS + "]}\n");
                V2Client client = Clients.client(member.endpoint())) {
            assertThat(client.auth().roles().value())
                    .containsExactly(new AuthRole("readers", List.of("/a/*", "/b"), List.of()));
        }
    }

    @Test
    void putUserAcceptsCreationAndChange() throws Exception {
        try (FakeMember member = new FakeMember((request, out) -> FakeMember.write(
                        out,
                        request.body().contains("new") ? 201 : 200,
                        "application/json",
                        "",
                        "{\"user\":\"ü n\",\"roles\":null}\n"));
                V2Client client = Clients.client(member.endpoint())) {
            assertThat(client.auth().putUser("ü n", "new").value()).isEqualTo("ü n");
            assertThat(client.auth().putUser("ü n", "\"old\"").value()).isEqualTo("ü n");
            assertThat(member.lines())
                    .containsOnly("PUT /v2/auth/users/%C3%BC%20n")
                    .hasSize(2);
            assertThat(member.requests().getLast().header("Content-Type")).contains("application/json");
            assertThat(member.requests().getLast().body())
                    .isEqualTo("{\"user\":\"ü n\",\"password\":\"\\\"old\\\"\",\"roles\":null}");
        }
    }

    @Test
    void rolesAreGrantedAndRevokedByName() throws Exception {
        try (FakeMember member = FakeMember.json(200, "{\"user\":\"ann\",\"roles\":[\"a\",\"b\"]}\n");
                V2Client client = Clients.client(member.endpoint())) {
            assertThat(client.auth().grantRoles("ann", List.of("a", "b")).value())
                    .isEqualTo(new User("ann", List.of("a", "b")));
            client.auth().revokeRoles("ann", List.of("c"));

            assertThat(member.requests())
                    .extracting(FakeMember.RecordedRequest::body)
                    .containsExactly(
                            "{\"user\":\"ann\",\"roles\":null,\"grant\":[\"a\",\"b\"]}",
                            "{\"user\":\"ann\",\"roles\":null,\"revoke\":[\"c\"]}");
        }
    }

    @Test
    void permissionsAreGrantedAndRevokedByPattern() throws Exception {
        try (FakeMember member = FakeMember.json(200, READERS);
                V2Client client = Clients.client(member.endpoint())) {
            assertThat(client.auth()
                            .grant("readers", Access.READ, List.of("/a/*"))
                            .value()
                            .read())
                    .containsExactly("/a/*", "/b");
            client.auth().revoke("readers", Access.READ_WRITE, List.of("/x"));
            client.auth().createRole("readers");

            String none = "{\"kv\":{\"read\":null,\"write\":null}}";
            assertThat(member.requests())
                    .extracting(FakeMember.RecordedRequest::body)
                    .containsExactly(
                            "{\"role\":\"readers\",\"permissions\":"
                                    + none
                                    + ",\"grant\":{\"kv\":{\"read\":[\"/a/*\"],\"write\":null}}}",
                            "{\"role\":\"readers\",\"permissions\":"
                                    + none
                                    + ",\"revoke\":{\"kv\":{\"read\":[\"/x\"],\"write\":[\"/x\"]}}}",
                            "{\"role\":\"readers\",\"permissions\":" + none + "}");
        }
    }

    @Test
    void readsAndSetsAuthEnabled() throws Exception {
        try (FakeMember member = FakeMember.json(200, "{\"enabled\":true}\n");
                V2Client client = Clients.client(member.endpoint())) {
            assertThat(client.auth().isEnabled().value()).isTrue();
            client.auth().enable();
            client.auth().disable();

            assertThat(member.lines())
                    .containsExactly("GET /v2/auth/enable", "PUT /v2/auth/enable", "DELETE /v2/auth/enable");
        }
    }

    @Test
    void rejectionIncludesServerMessage() throws Exception {
        try (FakeMember member = FakeMember.json(404, "{\"message\":\"auth: User x does not exist.\"}");
                V2Client client = Clients.client(member.endpoint())) {
            assertThatThrownBy(() -> client.auth().user("x"))
                    .isInstanceOf(RejectedException.class)
                    .hasMessage("auth: User x does not exist.");
        }
    }

    @Test
    void usersAndRolesAreRemoved() throws Exception {
        try (FakeMember member = new FakeMember((_, out) -> FakeMember.write(out, 200, "application/json", "", ""));
                V2Client client = Clients.client(member.endpoint())) {
            client.auth().removeUser("ann");
            client.auth().removeRole("readers");

            assertThat(member.lines()).containsExactly("DELETE /v2/auth/users/ann", "DELETE /v2/auth/roles/readers");
        }
    }
}
