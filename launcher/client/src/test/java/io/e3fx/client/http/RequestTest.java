package io.e3fx.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.FakeMember;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.http.Request.Method;
import io.e3fx.client.v2.Clients;
import io.e3fx.client.v2.V2Client;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequestTest {

    @Test
    void treatsLeaseRenewalAsWrite() {
        assertThat(Request.of(Method.POST, "/v3/lease/keepalive").isRead()).isFalse();
        assertThat(Request.of(Method.POST, "/v3/lease/timetolive").isRead()).isTrue();
    }

    @Test
    void treatsAuthQueriesAsReadsAndAuthChangesAsWrites() {
        assertThat(List.of("status", "user/get", "user/list", "role/get", "role/list"))
                .allMatch(route -> Request.of(Method.POST, "/v3/auth/" + route).isRead());
        assertThat(List.of("enable", "disable", "user/add", "user/grant", "role/delete"))
                .noneMatch(route -> Request.of(Method.POST, "/v3/auth/" + route).isRead());
    }

    @Test
    void sentRequestRoundTripsThroughParse() {
        Request request = Request.ofKey(Method.PUT, "/a b/ü+%/c")
                .query("prevIndex", "3")
                .form("value", "x=1&y\n+\u00fc\ud83d\ude00")
                .form("ttl", "5");

        assertThat(Request.parse("PUT", request.target(), request.bodyText())).isEqualTo(request);
    }

    @Test
    void doesNotParseJsonBodyAsForm() {
        Request request = Request.parse("put", "/v2/auth/users/u", Optional.of("{\"user\":\"a=b&c\"}"));

        assertThat(request.bodyText()).contains("{\"user\":\"a=b&c\"}");
        assertThat(request.isRead()).isFalse();
    }

    @Test
    void rejectsInvalidUtf8AndUnsupportedMethod() {
        assertThatThrownBy(() -> Request.parse("GET", "/v2/keys/%FF", Optional.empty()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> Request.parse("PATCH", "/v2/keys/a", Optional.empty()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(Request.parse("GET", "/v2/keys/%ef%bf%bd", Optional.empty()).path())
                .isEqualTo("/v2/keys/\uFFFD");
    }

    @Test
    void returnsResponseUnchanged() throws Exception {
        try (FakeMember member = FakeMember.json(404, "{\"errorCode\":100}");
                V2Client client = Clients.client(Clients.unreachable(), member.endpoint())) {
            RawReply reply = client.send(Request.ofKey(Method.GET, "/k").query("quorum", "true"));

            assertThat(reply.status()).isEqualTo(404);
            assertThat(reply.body()).isEqualTo("{\"errorCode\":100}");
            assertThat(member.requests().getFirst().line()).isEqualTo("GET /v2/keys/k?quorum=true HTTP/1.1");
        }
    }

    @Test
    void doesNotRetryWriteAfterLostResponse() throws Exception {
        try (FakeMember cut = new FakeMember((_, _) -> FakeMember.Script.cut());
                FakeMember other = FakeMember.json(200, "{}");
                V2Client client = Clients.client(cut.endpoint(), other.endpoint())) {
            assertThatThrownBy(() -> client.send(Request.ofKey(Method.DELETE, "/k")))
                    .isInstanceOf(OutcomeUnknownException.class);
            assertThat(other.requests()).isEmpty();
        }
    }

    @Test
    void usesUpdatedEndpoints() throws Exception {
        try (FakeMember first = FakeMember.json(200, "{}");
                FakeMember second = FakeMember.json(200, "{}");
                V2Client client = Clients.client(first.endpoint())) {
            client.send(Request.ofKey(Method.GET, "/k"));
            client.useEndpoints(List.of(second.endpoint(), first.endpoint()));
            client.send(Request.ofKey(Method.GET, "/k"));
            assertThat(first.requests()).hasSize(2);

            client.useEndpoints(List.of(second.endpoint()));
            client.send(Request.ofKey(Method.GET, "/k"));
            assertThat(second.requests()).hasSize(1);
            assertThat(client.endpoints()).containsExactly(second.endpoint());
        }
    }
}
