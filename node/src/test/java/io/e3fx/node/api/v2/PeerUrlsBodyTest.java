package io.e3fx.node.api.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.e3fx.node.cluster.MemberUrl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The expected messages were recorded from etcd 3.4.23. */
class PeerUrlsBodyTest {
    @Test
    void preservesUrlOrder() throws Exception {
        assertRead("{\"peerURLs\":[\"http://b:1\",\" http://a:2 \"]}", "http://b:1", "http://a:2");
    }

    @Test
    void fieldNamesAreCaseInsensitiveAndLastWins() throws Exception {
        assertRead("{\"x\":[{}],\"peerURLs\":[\"ftp://a\"],\"PEERurls\":[\"http://b:1\"]}", "http://b:1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "null",
                "{}",
                "{\"peerURLs\":null}",
                "{\"peerURLs\":[]}",
                "{\"peerURLs\":[\"http://a:1\"],\"peerURLs\":[]}"
            })
    void rejectsDocumentWithoutUrls(String document) {
        assertMalformed(document, "no valid URLs given");
    }

    @ParameterizedTest
    @CsvSource({"5, number", "\"x\", string", "true, bool", "[1], array"})
    void rejectsNonObject(String document, String kind) {
        assertMalformed(
                document,
                "json: cannot unmarshal "
                        + kind
                        + " into Go value of type struct { PeerURLs []string \"json:\\\"peerURLs\\\"\" }");
    }

    @ParameterizedTest
    @CsvSource({"5, number", "\"x\", string", "true, bool", "{\"y\":[1]}, object"})
    void rejectsNonArrayUrls(String value, String kind) {
        assertMalformed(
                "{\"peerURLs\":" + value + ",\"peerURLs\":[\"http://a:1\"]}",
                "json: cannot unmarshal " + kind + " into Go struct field .peerURLs of type []string");
    }

    @ParameterizedTest
    @CsvSource({"5, number", "[], array", "false, bool", "{}, object"})
    void reportsFirstNonStringElement(String element, String kind) {
        assertMalformed(
                "{\"peerURLs\":[\"x\"," + element + ",[true]]}",
                "json: cannot unmarshal " + kind + " into Go struct field .peerURLs of type string");
    }

    @ParameterizedTest
    @CsvSource({
        "null, 'URL scheme must be http, https, unix, or unixs: '",
        "\"ftp://h:1\", 'URL scheme must be http, https, unix, or unixs: ftp://h:1'",
        "\"localhost:1\", 'URL scheme must be http, https, unix, or unixs: localhost:1'",
        "\"10.0.0.1:1\", parse \"10.0.0.1:1\": first path segment in URL cannot contain colon",
        "\"[::1]:1\", parse \"[::1]:1\": first path segment in URL cannot contain colon",
        "\":1\", parse \":1\": missing protocol scheme",
        "\"http://h\", 'URL address does not have the form \"host:port\": http://h'",
        "\"http://a:1/\", URL must not contain a path: http://a:1/"
    })
    void reportsInvalidUrl(String element, String problem) {
        assertMalformed("{\"peerURLs\":[\"http://ok:1\"," + element + "]}", problem);
    }

    @Test
    void reportsInvalidJsonLikeGo() {
        assertMalformed("{bad", "invalid character 'b' looking for beginning of object key string");
    }

    @Test
    void replacesLoneSurrogate() {
        assertMalformed("{\"peerURLs\":[\"\\ud800\"]}", "URL scheme must be http, https, unix, or unixs: \ufffd");
    }

    @Test
    void toleratesVeryLongNumbers() throws Exception {
        String number = "1".repeat(100_000);
        assertRead("{\"x\":" + number + ",\"peerURLs\":[\"http://a:1\"]}", "http://a:1");
    }

    private static void assertRead(String document, String... urls) throws Exception {
        assertThat(PeerUrlsBody.read(document.getBytes(UTF_8)))
                .extracting(MemberUrl::text)
                .containsExactly(urls);
    }

    private static void assertMalformed(String document, String problem) {
        assertThatExceptionOfType(PeerUrlsBody.MalformedException.class)
                .isThrownBy(() -> PeerUrlsBody.read(document.getBytes(UTF_8)))
                .withMessage(problem);
    }
}
