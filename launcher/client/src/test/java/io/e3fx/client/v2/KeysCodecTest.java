package io.e3fx.client.v2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.Bytes;
import io.e3fx.client.http.JsonBody;
import io.e3fx.client.http.MalformedException;
import io.e3fx.client.tree.TreePath;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeysCodecTest {

    private static final long ENOUGH = 1 << 24;

    @Test
    void parsesSetEventWithPreviousNode() throws IOException {
        V2Response event = read("{\"action\":\"set\",\"node\":{\"key\":\"/foo\",\"value\":\"b\",\"modifiedIndex\":9,"
                + "\"createdIndex\":9},\"prevNode\":{\"key\":\"/foo\",\"value\":\"a\",\"modifiedIndex\":8,"
                + "\"createdIndex\":7}}\n");

        assertThat(event)
                .isEqualTo(new V2Response(Action.SET, key("/foo", "b", 9, 9), Optional.of(key("/foo", "a", 8, 7))));
    }

    @Test
    void expirationAndTtlAreRead() throws IOException {
        V2Response event = read(
                "{\"action\":\"create\",\"node\":{\"key\":\"/t\",\"value\":\"\","
                        + "\"expiration\":\"2026-01-02T03:04:05.123456789Z\",\"ttl\":7,\"modifiedIndex\":9,\"createdIndex\":9}}");

        assertThat(event.node().expiration()).contains(Instant.parse("2026-01-02T03:04:05.123456789Z"));
        assertThat(event.node().ttl()).contains(Duration.ofSeconds(7));
        assertThat(event.node().value()).contains(Bytes.of(""));
    }

    @Test
    void parsesRootWithoutKeyOrIndexes() throws IOException {
        V2Response event = read("{\"action\":\"get\",\"node\":{\"dir\":true,\"nodes\":[{\"key\":\"/a\",\"value\":\"1\","
                + "\"modifiedIndex\":4,\"createdIndex\":3}]}}");

        assertThat(event.node()).isEqualTo(directory("/", List.of(key("/a", "1", 4, 3)), 0));
    }

    @Test
    void preservesChildOrderAndNesting() throws IOException {
        V2Response event = read("{\"action\":\"get\",\"node\":{\"key\":\"/d\",\"dir\":true,\"nodes\":["
                + "{\"key\":\"/d/b\",\"dir\":true,\"nodes\":[{\"key\":\"/d/b/x\",\"value\":\"1\",\"modifiedIndex\":5,"
                + "\"createdIndex\":5}],\"modifiedIndex\":5,\"createdIndex\":5},"
                + "{\"key\":\"/d/a\",\"dir\":true,\"modifiedIndex\":6,\"createdIndex\":6}],"
                + "\"modifiedIndex\":5,\"createdIndex\":5}}");

        V2Node b = directory("/d/b", List.of(key("/d/b/x", "1", 5, 5)), 5);
        assertThat(event.node()).isEqualTo(directory("/d", List.of(b, directory("/d/a", List.of(), 6)), 5));
    }

    @Test
    void parsesDeepTreeWithoutStackOverflow() throws IOException {
        int depth = 4000;
        StringBuilder json = new StringBuilder("{\"action\":\"get\",\"node\":");
        json.repeat("{\"key\":\"/k\",\"dir\":true,\"nodes\":[", depth);
        json.append("{\"key\":\"/leaf\",\"value\":\"v\",\"modifiedIndex\":1,\"createdIndex\":1}");
        json.repeat("]}", depth).append("}");

        V2Node node = read(json.toString()).node();

        int seen = 0;
        while (node.isDirectory()) {
            node = node.nodes().getFirst();
            seen++;
        }
        assertThat(seen).isEqualTo(depth);
        assertThat(node.key()).isEqualTo(TreePath.of("/leaf"));
    }

    @Test
    void parsesGoEscapesAndReplacementCharacters() throws IOException {
        V2Response event =
                read("{\"action\":\"get\",\"node\":{\"key\":\"/\\u003ca\\u0026\\ufffd\",\"value\":\"\\u0000\\n😀"
                        + "\\u2028\",\"modifiedIndex\":1,\"createdIndex\":1}}");

        assertThat(event.node()).isEqualTo(key("/<a&\ufffd", "\0\n😀\u2028", 1, 1));
    }

    @Test
    void replacesInvalidUtf8() throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.write("{\"action\":\"get\",\"node\":{\"key\":\"/k\",\"value\":\"a".getBytes(StandardCharsets.UTF_8));
        body.write(0xff);
        body.write("\",\"modifiedIndex\":1,\"createdIndex\":1}}".getBytes(StandardCharsets.UTF_8));

        V2Response event = JsonBody.read(new ByteArrayInputStream(body.toByteArray()), ENOUGH, KeysCodec::response);

        assertThat(event.node().value()).contains(Bytes.of("a\ufffd"));
    }

    @Test
    void skipsUnknownFields() throws IOException {
        V2Response event = read("{\"x\":{\"y\":[1]},\"action\":\"delete\",\"node\":{\"z\":[{}],\"key\":\"/k\","
                + "\"modifiedIndex\":2,\"createdIndex\":1}}");

        assertThat(event.action()).isEqualTo(Action.DELETE);
        assertThat(event.node().value()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "{}",
                "{\"action\":\"set\"}",
                "{\"action\":\"jump\",\"node\":{}}",
                "{\"action\":\"set\",\"node\":[]}",
                "{\"action\":\"set\",\"node\":{\"key\":1}}",
                "{\"action\":\"set\",\"node\":{\"modifiedIndex\":\"1\"}}",
                "{\"action\":\"set\",\"node\":{\"modifiedIndex\":99999999999999999999}}",
                "{\"action\":\"set\",\"node\":{\"expiration\":\"soon\"}}",
                "{\"action\":\"set\",\"node\":{\"nodes\":{}}}",
                "{\"action\":\"set\",\"node\":{\"nodes\":[1]}}",
                "{\"action\":\"set\",\"node\":{\"key\":\"/a\"",
                "{\"action\":\"set\",\"node\":{}} {}",
                "<html>"
            })
    void rejectsMalformedResponse(String json) {
        assertThatThrownBy(() -> read(json)).isInstanceOf(MalformedException.class);
    }

    @Test
    void enforcesBodySizeLimit() throws IOException {
        byte[] body = "{\"action\":\"get\",\"node\":{\"key\":\"/k\"}}".getBytes(StandardCharsets.UTF_8);

        assertThat(JsonBody.read(new ByteArrayInputStream(body), body.length, KeysCodec::response)
                        .action())
                .isEqualTo(Action.GET);
        assertThatThrownBy(() -> JsonBody.read(new ByteArrayInputStream(body), body.length - 1, KeysCodec::response))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("limit");
    }

    private static V2Response read(String json) throws IOException {
        return JsonBody.read(
                new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)), ENOUGH, KeysCodec::response);
    }

    private static V2Node key(String key, String value, long modRevision, long createRevision) {
        return new V2Node(
                TreePath.of(key),
                Optional.of(Bytes.of(value)),
                false,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                modRevision,
                createRevision);
    }

    private static V2Node directory(String key, List<V2Node> nodes, long index) {
        return new V2Node(
                TreePath.of(key), Optional.empty(), true, Optional.empty(), Optional.empty(), nodes, index, index);
    }
}
