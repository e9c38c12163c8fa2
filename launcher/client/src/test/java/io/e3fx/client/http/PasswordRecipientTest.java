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
        ClientOptions options = Untimed.options().withCredentials(new Credentials("anna", "secret"));
        ClusterIdentity expected =
                new ClusterIdentity("/", options.scheduler(), Optional.of(expectedId), new PasswordGuard.Sightings());
        try (Transport transport = new Transport(options.withPasswordGuard(expected.passwordGuard()));
                Response response = transport.send(member.endpoint(), Request.get("/v2/keys/a"))) {
            response.text();
        }
    }
}
