package io.e3fx.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.e3fx.client.FakeMember.RecordedRequest;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.v2.Clients;
import io.e3fx.client.v2.V2Client;
import io.e3fx.testkit.Untimed;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that a connection accepts only the first cluster that responded. */
@Timeout(30)
class ClusterIdentityTest {

    private static final String CONFIRMATION = "GET /v2/keys/_e3fx?quorum=true";

    private final ClusterIdentity identity =
            new ClusterIdentity("/", Scheduler.SYSTEM, Optional.empty(), new PasswordGuard.Sightings());
    private volatile String clusterId = "aa";
    private volatile int etcdIndex = 20;
    private volatile boolean hasQuorum = true;
    private FakeMember member;
    private V2Client client;

    @BeforeEach
    void start() throws IOException {
        member = new FakeMember(this::respond);
        client = new V2Client(List.of(member.endpoint()), Untimed.options().withCluster(identity));
    }

    @AfterEach
    void end() throws IOException {
        client.close();
        member.close();
    }

    @Test
    void rejectsResponseFromAnotherCluster() throws Exception {
        client.get("/a");
        assertThat(identity.id()).contains("aa");
        clusterId = "bb";
        assertThat(failure(() -> client.get("/a"))).isEqualTo(Attempt.Kind.OTHER_CLUSTER);
        clusterId = "aa";
        assertThat(client.get("/a").clusterId()).contains("aa");
    }

    @Test
    void readFailsOverToMemberOfSameCluster() throws Exception {
        client.get("/a");
        try (FakeMember unknownPeer = new FakeMember(
                        (_, out) -> FakeMember.write(out, 200, "application/json", "X-Etcd-Cluster-Id: bb\r\n", "{}"));
                V2Client both = new V2Client(
                        List.of(unknownPeer.endpoint(), member.endpoint()),
                        Untimed.options().withCluster(identity))) {
            assertThat(both.get("/a").endpoint()).isEqualTo(member.endpoint());
        }
    }

    @Test
    void noWriteIsSentToAnotherCluster() throws Exception {
        client.get("/a");
        clusterId = "bb";
        assertThat(failure(() -> client.set("/a", "1"))).isEqualTo(Attempt.Kind.OTHER_CLUSTER);
        assertThat(member.lines()).noneMatch(line -> line.startsWith("PUT"));
    }

    @Test
    void sendsNoWriteIfMemberReportsLowerIndexThanBefore() throws Exception {
        client.get("/a");
        etcdIndex = 5;
        assertThat(client.get("/a").etcdIndex()).as("a read may be stale").hasValue(5);
        assertThat(failure(() -> client.set("/a", "1"))).isEqualTo(Attempt.Kind.OTHER_CLUSTER);
        assertThat(member.lines()).noneMatch(line -> line.startsWith("PUT"));
    }

    @Test
    void sendsNoWriteToRolledBackMemberEvenAfterItsIndexCatchesUp() throws Exception {
        client.get("/a");
        assertThat(identity.retireIfRolledBack()).isEmpty();
        etcdIndex = 5;
        assertThat(failure(client::confirm)).isEqualTo(Attempt.Kind.OTHER_CLUSTER);
        etcdIndex = 25;
        assertThat(failure(() -> client.set("/a", "1"))).isEqualTo(Attempt.Kind.OTHER_CLUSTER);
        assertThat(member.lines()).noneMatch(line -> line.startsWith("PUT"));

        assertThat(identity.retireIfRolledBack()).contains(new ClusterIdentity.Rollback(20, 5));
        try (FakeMember later = new FakeMember(this::respond)) {
            assertThat(failure(() -> client.via(later.endpoint()).set("/a", "1")))
                    .isEqualTo(Attempt.Kind.OTHER_CLUSTER);
        }
    }

    @Test
    void noWriteIsSentWithoutAQuorum() throws Exception {
        hasQuorum = false;
        assertThat(failure(() -> client.set("/a", "1"))).isEqualTo(Attempt.Kind.NO_QUORUM);
        assertThat(failure(() -> client.confirm())).isEqualTo(Attempt.Kind.NO_QUORUM);
        assertThat(member.lines()).noneMatch(line -> line.startsWith("PUT"));
    }

    @Test
    void verifiesIdentityAgainAfterConnectionLoss() throws Exception {
        client.set("/a", "1");
        identity.lost(member.endpoint());
        client.set("/a", "2");
        assertThat(member.lines()).containsExactly(CONFIRMATION, "PUT /v2/keys/a", CONFIRMATION, "PUT /v2/keys/a");
    }

    @Test
    void clientWithoutClusterIdentitySendsNoVerificationRequests() throws Exception {
        try (V2Client any = Clients.client(member.endpoint())) {
            any.set("/a", "1");
            clusterId = "bb";
            any.set("/a", "1");
        }
        assertThat(member.lines()).containsExactly("PUT /v2/keys/a", "PUT /v2/keys/a");
    }

    @Test
    void sharesIdentityAmongClientsOfOneConnection() throws Exception {
        client.get("/a");
        clusterId = "bb";
        try (V2Client other =
                new V2Client(List.of(member.endpoint()), Untimed.options().withCluster(identity))) {
            assertThatThrownBy(other::members).isInstanceOf(UnavailableException.class);
        }
    }

    private void respond(RecordedRequest request, OutputStream out) throws IOException {
        String headers = "X-Etcd-Cluster-Id: " + clusterId + "\r\nX-Etcd-Index: " + etcdIndex + "\r\n";
        if (!request.line().contains("quorum=true")) {
            String node = "{\"key\":\"/a\",\"value\":\"1\",\"modifiedIndex\":4,\"createdIndex\":4}";
            String body = "{\"action\":\"get\",\"node\":" + node + "}";
            FakeMember.write(out, 200, "application/json", headers, body);
        } else if (hasQuorum) {
            String error = "{\"errorCode\":100,\"message\":\"Key not found\",\"cause\":\"/_e3fx\",\"index\":"
                    + etcdIndex
                    + "}";
            FakeMember.write(out, 404, "application/json", headers, error);
        } else {
            String error =
                    "{\"errorCode\":300,\"message\":\"Raft Internal Error\",\"cause\":\"etcdserver: request timed out\","
                            + "\"index\":0}";
            FakeMember.write(out, 500, "application/json", "X-Etcd-Cluster-Id: aa\r\n", error);
        }
    }

    private static Attempt.Kind failure(org.assertj.core.api.ThrowableAssert.ThrowingCallable call) {
        return catchThrowableOfType(UnavailableException.class, call)
                .attempts()
                .getLast()
                .kind();
    }
}
