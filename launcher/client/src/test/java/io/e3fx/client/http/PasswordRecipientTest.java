package io.e3fx.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.Credentials;
import io.e3fx.client.FakeMember;
import io.e3fx.client.OtherClusterException;
import io.e3fx.client.PasswordGuard;
import io.e3fx.testkit.Untimed;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests who gets the password if {@code /v2/members} does not reveal the cluster ID. */
@Timeout(30)
class PasswordRecipientTest {

    private static final String CLUSTER_ID = "8f2a2ec5c0087dcb";

    @ParameterizedTest
    @ValueSource(strings = {FakeMember.INDEXES, ""})
    void clusterBehindAProxyGetsThePassword(String forwardedHeaders) throws Exception {
        try (FakeMember proxy = keysOnlyProxy(404, forwardedHeaders)) {
            read(proxy, CLUSTER_ID);
            assertThat(proxy.requests().getLast().header("Authorization")).isPresent();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {404, 405})
    void otherClusterBehindAProxyDoesNot(int status) throws Exception {
        try (FakeMember proxy = keysOnlyProxy(status, FakeMember.INDEXES)) {
            assertThatThrownBy(() -> read(proxy, "1")).isInstanceOf(OtherClusterException.class);
            assertThat(proxy.requests()).noneMatch(PasswordRecipientTest::hasPassword);
        }
    }

    @Test
    void serverWithoutV2DoesNot() throws Exception {
        try (FakeMember member =
                new FakeMember((_, out) -> FakeMember.write(out, 404, "text/plain", "", "404 page not found"))) {
            read(member, CLUSTER_ID);
            assertThat(member.requests()).noneMatch(PasswordRecipientTest::hasPassword);
        }
    }

    @Test
    void clusterThatTakesThePortBetweenTwoRequestsDoesNot() throws Exception {
        AtomicReference<String> headers = new AtomicReference<>(FakeMember.INDEXES);
        ClientOptions options = options(CLUSTER_ID);
        try (FakeMember port = new FakeMember(
                        (_, out) -> FakeMember.write(out, 200, "application/json", headers.get(), "{}"));
                Transport transport = new Transport(options)) {
            read(transport, port);
            read(transport, port);
            assertThat(port.lines()).containsOnlyOnce("GET /v2/members");

            headers.set("X-Etcd-Cluster-Id: 1\r\n");
            port.requests().clear();
            port.closeConnections();
            while (options.passwordGuard().isHttpRecipient(port.endpoint()).isPresent()) {
                assertThat(Thread.interrupted()).as("the test has timed out").isFalse();
                Thread.yield();
            }

            assertThatThrownBy(() -> read(transport, port)).isInstanceOf(OtherClusterException.class);
            assertThat(port.requests()).isNotEmpty().noneMatch(PasswordRecipientTest::hasPassword);
        }
    }

    private static boolean hasPassword(FakeMember.RecordedRequest request) {
        return request.header("Authorization").isPresent();
    }

    private static FakeMember keysOnlyProxy(int statusOfOtherPaths, String headers) throws IOException {
        return new FakeMember((request, out) -> {
            if (request.line().contains(" /v2/keys")) {
                FakeMember.write(out, 404, "application/json", headers, "{\"errorCode\":100}");
            } else {
                FakeMember.write(out, statusOfOtherPaths, "text/html", "", "<html>nginx</html>");
            }
        });
    }

    private static void read(FakeMember member, String expectedId) throws Exception {
        try (Transport transport = new Transport(options(expectedId))) {
            read(transport, member);
        }
    }

    private static void read(Transport transport, FakeMember member) throws Exception {
        try (Response response = transport.send(member.endpoint(), Request.get("/v2/keys/a"))) {
            response.text();
        }
    }

    private static ClientOptions options(String expectedId) {
        ClientOptions options = Untimed.options().withCredentials(new Credentials("anna", "secret"));
        ClusterIdentity expected =
                new ClusterIdentity("/", options.scheduler(), Optional.of(expectedId), new PasswordGuard.Sightings());
        return options.withPasswordGuard(expected.passwordGuard());
    }
}
