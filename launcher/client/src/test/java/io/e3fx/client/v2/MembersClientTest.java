package io.e3fx.client.v2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.FakeMember;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.cluster.Member;
import io.e3fx.testkit.Untimed;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MembersClientTest {

    private static final List<URI> URLS = List.of(URI.create("http://a:2380"), URI.create("http://b:2380"));

    @Test
    void addReturnsRegisteredMember() throws Exception {
        try (FakeMember member = FakeMember.json(
                        201,
                        "{\"id\":\"ad\",\"name\":\"\",\"peerURLs\":[\"http://a:2380\",\"http://b:2380\"],"
                                + "\"clientURLs\":[]}\n");
                V2Client client = Clients.client(member.endpoint())) {
            assertThat(client.membership().add(URLS).value()).isEqualTo(new Member("ad", "", URLS, List.of()));
            assertThat(member.lines()).containsExactly("POST /v2/members");
            assertThat(member.requests().getFirst().body())
                    .isEqualTo("{\"peerURLs\":[\"http://a:2380\",\"http://b:2380\"]}");
        }
    }

    @Test
    void updateSendsAllUrls() throws Exception {
        try (FakeMember member = noContent(204);
                V2Client client = Clients.client(member.endpoint())) {
            client.membership().update("ad", URLS);

            assertThat(member.lines()).containsExactly("PUT /v2/members/ad");
            assertThat(member.requests().getFirst().body())
                    .isEqualTo("{\"peerURLs\":[\"http://a:2380\",\"http://b:2380\"]}");
        }
    }

    @ParameterizedTest
    @CsvSource({"204", "410"})
    void removeAcceptsMemberThatIsGone(int status) throws Exception {
        try (FakeMember member = noContent(status);
                V2Client client = Clients.client(member.endpoint())) {
            assertThat(client.membership().remove("ad").value()).isEqualTo("ad");
            assertThat(member.lines()).containsExactly("DELETE /v2/members/ad");
        }
    }

    @Test
    void reportsUnknownMemberAsRejection() throws Exception {
        try (FakeMember member = FakeMember.json(404, "{\"message\":\"No such member: ad\"}");
                V2Client client = Clients.client(member.endpoint())) {
            assertThatThrownBy(() -> client.membership().remove("ad"))
                    .isInstanceOf(RejectedException.class)
                    .hasMessage("No such member: ad");
        }
    }

    @Test
    void doesNotRetryChangeAfterServerError() throws Exception {
        try (FakeMember member = FakeMember.json(500, "{\"message\":\"Internal Server Error\"}");
                V2Client client = new V2Client(List.of(member.endpoint(), member.endpoint()), Untimed.options())) {
            assertThatThrownBy(() -> client.membership().add(URLS)).isInstanceOf(OutcomeUnknownException.class);
            assertThat(member.lines()).hasSize(1);
        }
    }

    private static FakeMember noContent(int status) throws java.io.IOException {
        return new FakeMember((_, out) -> {
            out.write(("HTTP/1.1 " + status + " Whatever\r\nContent-Length: 0\r\n\r\n")
                    .getBytes(java.nio.charset.StandardCharsets.US_ASCII));
            out.flush();
        });
    }
}
