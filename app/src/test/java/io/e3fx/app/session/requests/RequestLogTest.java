package io.e3fx.app.session.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.http.Request;
import io.e3fx.client.http.Request.Method;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Exchange;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequestLogTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:01Z");

    private final List<LoggedRequest> logged = new ArrayList<>();
    private final RequestLog log = new RequestLog(LoggedRequest.Origin.ACTION, () -> NOW, logged::add);

    @Test
    void logsStatusEndpointAndTime() {
        log.ended(exchange("PUT", "/v2/keys/a%20b?prevIndex=3", Optional.of("value=1")));
        LoggedRequest request = logged.getFirst();
        assertThat(request.request())
                .isEqualTo(Request.ofKey(Method.PUT, "/a b")
                        .query("prevIndex", "3")
                        .form("value", "1"));
        assertThat(request.endpoint()).isEqualTo(Endpoint.parse("http://h:1"));
        assertThat(request.at()).isEqualTo(NOW.minusMillis(20));
        assertThat(request.isRepeatable()).isTrue();
    }

    @Test
    void logsWaitRequestAsWatch() {
        log.ended(exchange("GET", "/v2/keys/?wait=true&stream=true", Optional.empty()));
        assertThat(logged.getFirst().origin()).isEqualTo(LoggedRequest.Origin.WATCH);
    }

    @Test
    void showsKeyOfV3Request() {
        String body = "{\"compare\":[{\"key\":\"L2EgYg==\"}]}";
        log.ended(exchange("POST", "/v3/kv/txn", Optional.of(body)));
        assertThat(logged.getFirst().target()).isEqualTo("/v3/kv/txn /a b");
    }

    @Test
    void classifiesQuorumChecksAsPolls() {
        String body = "{\"key\":\"AA==\",\"keys_only\":true}";
        log.ended(exchange("POST", "/v3/kv/range", Optional.of(body)));
        log.ended(exchange("GET", "/v2/keys/_e3fx?quorum=true", Optional.empty()));
        assertThat(logged).extracting(LoggedRequest::origin).containsOnly(LoggedRequest.Origin.POLL);
    }

    @Test
    void masksPasswordAndMarksRequestNotRepeatable() {
        log.ended(exchange("PUT", "/v2/auth/users/u", Optional.of("{\"user\":\"u\",\"password\":\"secret\"}")));
        assertThat(logged.getFirst().toString()).doesNotContain("secret");
        assertThat(logged.getFirst().isRepeatable()).isFalse();
    }

    @Test
    void transactionWithoutLoggedBodyIsNotRepeatable() {
        log.ended(exchange("POST", "/v3/kv/txn", Optional.empty()));

        assertThat(logged.getFirst().isRepeatable()).isFalse();
    }

    @Test
    void omitsOversizedBody() {
        log.ended(exchange("PUT", "/v2/keys/a", Optional.of("value=" + "x".repeat(RequestLog.MAX_BODY_LENGTH))));
        assertThat(logged.getFirst().request().body()).isEmpty();
        assertThat(logged.getFirst().isRepeatable()).isFalse();
    }

    @Test
    void keepsNewestRequestsAndPollsDoNotEvictUserActions() {
        RequestRing ring = new RequestRing();
        ring.addAll(List.of(request(LoggedRequest.Origin.ACTION, 0, "first")));
        for (int i = 1; i <= RequestRing.MAX_POLLS + 5; i++) {
            ring.addAll(List.of(request(LoggedRequest.Origin.POLL, i, "")));
        }
        assertThat(ring.actions()).hasSize(1);
        assertThat(ring.all()).hasSize(RequestRing.MAX_POLLS + 1);
        assertThat(ring.all().getLast().origin()).isEqualTo(LoggedRequest.Origin.ACTION);
        for (int i = 0; i < RequestRing.MAX_ACTIONS; i++) {
            ring.addAll(List.of(request(LoggedRequest.Origin.ACTION, 1000 + i, "n" + i)));
        }
        assertThat(ring.actions()).hasSize(RequestRing.MAX_ACTIONS);
        assertThat(ring.actions().getFirst().request().bodyText()).contains("value=n" + (RequestRing.MAX_ACTIONS - 1));
    }

    @Test
    void limitsTotalSizeOfLoggedBodies() {
        RequestRing ring = new RequestRing();
        String large = "x".repeat(RequestLog.MAX_BODY_LENGTH - 100);
        for (int i = 0; i < 100; i++) {
            ring.addAll(List.of(request(LoggedRequest.Origin.ACTION, i, large)));
        }
        long held = ring.actions().stream().mapToLong(LoggedRequest::bodyLength).sum();
        assertThat(held).isLessThanOrEqualTo(RequestRing.MAX_BODY_CHARACTERS);
        assertThat(ring.actions()).hasSizeGreaterThan(20);
    }

    private static LoggedRequest request(LoggedRequest.Origin origin, int second, String value) {
        return new LoggedRequest(
                NOW.plusSeconds(second),
                origin,
                Endpoint.parse("http://h:1"),
                Request.ofKey(Method.PUT, "/a").form("value", value),
                LoggedRequest.BodyState.WHOLE,
                Duration.ofMillis(1),
                new Exchange.HttpStatus(200));
    }

    private static Exchange exchange(String method, String target, Optional<String> body) {
        return new Exchange(
                method, URI.create("http://h:1" + target), body, Duration.ofMillis(20), new Exchange.HttpStatus(200));
    }
}
