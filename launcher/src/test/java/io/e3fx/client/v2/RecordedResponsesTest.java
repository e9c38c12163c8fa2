package io.e3fx.client.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.EtcdError;
import io.e3fx.client.FakeMember;
import io.e3fx.client.RejectedException;
import io.e3fx.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the client parses the recorded responses of etcd's keys API without losing information. */
class RecordedResponsesTest {

    private static final Pattern INDEX = Pattern.compile("\"<i(?:\\+(\\d+))?>\"");
    private static final Pattern INDEX_IN_TEXT = Pattern.compile("<i(?:\\+(\\d+))?>");
    private static final Pattern NAME_IN_ORDER = Pattern.compile("<020:i\\+(\\d+)>");
    private static final Pattern TIME = Pattern.compile("<time:\\+?\\d+>");
    private static final Pattern TTL = Pattern.compile("\"<ttl:(\\d+)>\"");

    private record Response(int status, JsonObject body) {}

    @ParameterizedTest
    @ValueSource(strings = {"01-keys", "02-directories", "03-compare", "04-ttl"})
    void parsesKeyResponsesWithoutLoss(String recording) throws Exception {
        List<Response> responses = responses(recording);
        assertThat(responses).hasSizeGreaterThan(20);
        List<Response> left = new ArrayList<>(responses);
        try (FakeMember member = new FakeMember((_, out) -> {
                    Response next = left.removeFirst();
                    FakeMember.write(
                            out,
                            next.status(),
                            "application/json",
                            FakeMember.INDEXES,
                            next.body().toString());
                });
                V2Client client = Clients.client(member.endpoint())) {
            for (Response response : responses) {
                if (response.status() < 300) {
                    V2Response event = client.set("/any", "value").value();
                    assertThat(JsonObject.parse(toJson(event).toString())).isEqualTo(response.body());
                } else {
                    assertThatThrownBy(() -> client.set("/any", "value"))
                            .isInstanceOfSatisfying(
                                    RejectedException.class,
                                    rejected -> assertThat(
                                                    toJson(rejected.error()).toString())
                                            .isEqualTo(response.body().toString()));
                }
            }
        }
    }

    /**
     * Returns the recorded responses of the keys API. Omits the responses to requests with {@code noValueOnSuccess}, an
     * option that the client never sends.
     */
    private static List<Response> responses(String recording) throws IOException {
        List<Response> responses = new ArrayList<>();
        for (JsonObject conversation : read(recording).objects("cases")) {
            for (JsonObject step : conversation.objects("steps")) {
                JsonObject expected = step.object("expect");
                JsonObject body = expected.object("body");
                if (step.text("path").startsWith("/v2/keys")
                        && (body.fields().containsKey("node") || body.fields().containsKey("errorCode"))) {
                    responses.add(new Response((int) expected.number("status"), body));
                }
            }
        }
        return responses;
    }

    /** Reads a recording and replaces its placeholders with concrete values. */
    private static JsonObject read(String recording) throws IOException {
        String resource = "/conformance/" + recording + ".json";
        try (InputStream in = RecordedResponsesTest.class.getResourceAsStream(resource)) {
            String text = new String(in.readAllBytes(), UTF_8);
            text = NAME_IN_ORDER.matcher(text).replaceAll("0000000000000000000$1");
            text = INDEX.matcher(text).replaceAll("70$1");
            text = INDEX_IN_TEXT.matcher(text).replaceAll("70$1");
            text = TIME.matcher(text).replaceAll("2026-01-02T03:04:05.123456789Z");
            return JsonObject.parse(TTL.matcher(text).replaceAll("$1"));
        }
    }

    private static JsonObject toJson(EtcdError error) {
        JsonObject all = JsonObject.EMPTY.with("errorCode", ErrorCode.of(error)).with("message", error.message());
        return (error.cause().isPresent() ? all.with("cause", error.cause().get()) : all)
                .with("index", error.etcdIndex().orElseThrow());
    }

    private static JsonObject toJson(V2Response event) {
        JsonObject all =
                JsonObject.EMPTY.with("action", event.action().wireName()).with("node", toJson(event.node()));
        return event.prevNode().isPresent()
                ? all.with("prevNode", toJson(event.prevNode().get()))
                : all;
    }

    private static JsonObject toJson(V2Node node) {
        JsonObject all = node.key().isRoot()
                ? JsonObject.EMPTY
                : JsonObject.EMPTY.with("key", node.key().bytes().text());
        if (node.value().isPresent()) {
            all = all.with("value", node.value().get().text());
        }
        if (node.isDirectory()) {
            all = all.with("dir", true);
        }
        if (node.expiration().isPresent()) {
            all = all.with("expiration", node.expiration().get().toString());
        }
        if (node.ttl().isPresent()) {
            all = all.with("ttl", node.ttl().map(Duration::toSeconds).get());
        }
        if (!node.nodes().isEmpty()) {
            all = all.with(
                    "nodes",
                    node.nodes().stream().map(RecordedResponsesTest::toJson).toList());
        }
        return node.modRevision() == 0
                ? all
                : all.with("modifiedIndex", node.modRevision()).with("createdIndex", node.createRevision());
    }
}
