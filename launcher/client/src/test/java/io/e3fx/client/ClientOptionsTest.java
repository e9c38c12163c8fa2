package io.e3fx.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Exchange;
import io.e3fx.client.transport.RequestListener;
import io.e3fx.client.v2.Clients;
import io.e3fx.client.v2.V2Client;
import io.e3fx.testkit.Untimed;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ClientOptionsTest {

    private static final String SET =
            "{\"action\":\"set\",\"node\":{\"key\":\"/k\",\"value\":\"v\",\"modifiedIndex\":1,\"createdIndex\":1}}";

    @Test
    void sendsCredentialsWithEachRequest() throws Exception {
        ClientOptions options = Untimed.options().withCredentials(new Credentials("ülrich", "a:b"));
        try (FakeMember member = FakeMember.json(200, SET);
                V2Client client = new V2Client(List.of(member.endpoint()), options)) {
            client.set("/k", "v");

            assertThat(member.requests().getFirst().header("Authorization")).contains("Basic w7xscmljaDphOmI=");
        }
    }

    @Test
    void omitsAuthorizationWithoutCredentials() throws Exception {
        try (FakeMember member = FakeMember.json(200, SET);
                V2Client client = new V2Client(List.of(member.endpoint()), Untimed.options())) {
            client.set("/k", "v");

            assertThat(member.requests().getFirst().header("Authorization")).isEmpty();
        }
    }

    @Test
    void toStringOmitsPassword() {
        assertThat(new Credentials("root", "secret")).hasToString("Credentials[user=root]");
    }

    @Test
    void rejectsUserNameThatIsEmptyOrHasAColon() {
        assertThatThrownBy(() -> new Credentials("", "x")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Credentials("a:b", "x")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void notifiesListenerOfEachAttempt() throws Exception {
        List<String> reported = new ArrayList<>();
        ClientOptions options = Untimed.options()
                .withListener(
                        (method, url, body) -> reported.add(method + " " + url.getPath() + " " + body.orElse("-")));
        try (FakeMember member = FakeMember.json(200, SET);
                V2Client client = new V2Client(List.of(Clients.unreachable(), member.endpoint()), options)) {
            client.set("/k", "v w");
            client.get("/k");
        }

        assertThat(reported)
                .containsExactly("PUT /v2/keys/k value=v+w", "PUT /v2/keys/k value=v+w", "GET /v2/keys/k -");
    }

    @Test
    void reportsOutcomeOfEachAttemptToListener() throws Exception {
        List<Exchange> ended = new CopyOnWriteArrayList<>();
        RequestListener listener = new RequestListener() {
            @Override
            public void sending(String method, URI url, Optional<String> body) {}

            @Override
            public void ended(Exchange exchange) {
                ended.add(exchange);
            }
        };
        Endpoint unreachable = Clients.unreachable();
        ClientOptions options = Untimed.options().withListener(listener);
        try (FakeMember member = FakeMember.json(200, SET);
                FakeMember cut = new FakeMember((_, _) -> FakeMember.Script.cut());
                V2Client client = new V2Client(List.of(unreachable, member.endpoint()), options);
                V2Client other = new V2Client(List.of(cut.endpoint()), options)) {
            client.set("/k", "v w");
            assertThatThrownBy(() -> other.set("/k", "v")).isInstanceOf(OutcomeUnknownException.class);
        }

        assertThat(ended)
                .extracting(
                        e -> e.result() instanceof Exchange.HttpStatus(int code) ? code : 0,
                        e -> e.body().orElseThrow())
                .containsExactly(tuple(0, "value=v+w"), tuple(200, "value=v+w"), tuple(0, "value=v"));
        assertThat(ended.get(0).url().getPort()).isEqualTo(unreachable.uri().getPort());
        assertThat(ended.get(0).result()).isInstanceOf(Exchange.NoResponse.class);
        assertThat(ended.get(1).duration()).isPositive();
        assertThat(ended.get(2).result())
                .isInstanceOfSatisfying(
                        Exchange.NoResponse.class, p -> assertThat(p.text()).contains("closed"));
    }
}
