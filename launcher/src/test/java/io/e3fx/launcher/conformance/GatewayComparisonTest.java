package io.e3fx.launcher.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.conformance.WireClient.Head;
import io.e3fx.launcher.conformance.WireClient.Header;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the comparison detects every deviation from a recording. */
class GatewayComparisonTest {
    private static final JsonValue STEP = JsonValue.parse("""
                            {"expect": {"status": 200, "body": {"header": "<r+1>", "count": "2", "more": true,
                             "kvs": [{"key": "$K/a", "value": "<xff>", "lease": "<ttl:60>"}]}}}\
                            """).orElseThrow();
    private static final String RIGHT = """
            {"header":{"cluster_id":"7","member_id":"8","revision":"5","raft_term":"2"},"count":"2","more":true,\
            "kvs":[{"key":"Y2FzZS9h","value":"/w==","lease":"59"}]}\
            """;

    private final Placeholders names = new Placeholders("case", Map.of("cid", "7", "asked.id", "8"), 1);

    @Test
    void acceptsRecordedResponse() {
        assertThat(differences(200, RIGHT)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "\"revision\":\"5\"   | \"revision\":\"6\"          | body.header: expected",
                "\"member_id\":\"8\"  | \"member_id\":\"9\"         | body.header: expected",
                "\"count\":\"2\"      | \"count\":2                 | body.count: expected 2, got 2",
                "\"more\":true,       | ~~                          | body: more is missing",
                "\"more\":true        | \"more\":true,\"x\":0       | body: unexpected x: 0",
                "Y2FzZS9h             | Y2FzZS9i                    | body.kvs[0].key: expected case/a, got \"case/b\"",
                "/w==                 | /g==                        | body.kvs[0].value: expected",
                "\"59\"               | \"50\"                      | body.kvs[0].lease: expected",
                "[{                   | [{},{                       | body.kvs: expected 1 elements",
                "}]}                  | }]                          | body: not a JSON object",
            })
    void detectsEveryDifference(String right, String wrong, String difference) {
        assertThat(RIGHT).contains(right);
        assertThat(differences(200, RIGHT.replace(right, wrong)))
                .singleElement()
                .asString()
                .startsWith(difference);
    }

    @Test
    void detectsDifferentStatus() {
        assertThat(differences(201, RIGHT)).containsExactly("status: expected 200, got 201");
    }

    private List<String> differences(int status, String body) {
        names.startAt(4);
        Head head = new Head(status, List.of(new Header("Content-Type", "application/json")));
        ReplayedResponse response = new ReplayedResponse.Whole(head, body.getBytes(UTF_8));
        return GatewayComparison.differences(STEP, "kv/range", response, names);
    }
}
