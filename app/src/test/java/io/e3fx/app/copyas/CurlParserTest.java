package io.e3fx.app.copyas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.e3fx.app.copyas.CurlParser.Note;
import io.e3fx.app.copyas.CurlParser.Reason;
import io.e3fx.app.copyas.CurlParser.Result;
import io.e3fx.app.paste.PastedScript;
import io.e3fx.app.v2.KeyRequests;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Request.Method;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import io.e3fx.os.OperatingSystem;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CurlParserTest {

    private static final ApiRequests V3 = new ApiRequests(ApiVersion.V3);

    @Test
    void parsesExamplesFromManual() {
        assertThat(request("curl http://127.0.0.1:2379/v2/keys/message -XPUT -d value=\"Hello" + " world\""))
                .isEqualTo(Request.ofKey(Method.PUT, "/message").form("value", "Hello world"));
        assertThat(request("curl 'http://127.0.0.1:2379/v2/keys/foo?wait=true&waitIndex=7'"))
                .isEqualTo(
                        Request.ofKey(Method.GET, "/foo").query("wait", "true").query("waitIndex", "7"));
        assertThat(request("curl http://127.0.0.1:2379/v2/keys/queue -XPOST -d value=Job1"))
                .isEqualTo(Request.ofKey(Method.POST, "/queue").form("value", "Job1"));
        assertThat(request("curl http://h/v2/keys/foo?prevExist=false -XPUT -d value=three"))
                .isEqualTo(Request.ofKey(Method.PUT, "/foo")
                        .query("prevExist", "false")
                        .form("value", "three"));
        assertThat(request("curl -X DELETE localhost:2379/v2/keys/dir?recursive=true"))
                .isEqualTo(Request.ofKey(Method.DELETE, "/dir").query("recursive", "true"));
    }

    @Test
    void parsesCommandWithShellPromptAndLineContinuations() {
        assertThat(request("$ curl -sLXPUT \\\n  h:1/v2/keys/a \\\r\n -d value=1 -d ttl=5"))
                .isEqualTo(Request.ofKey(Method.PUT, "/a").form("value", "1").form("ttl", "5"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "curl -s h/v2/keys/a?wait=true&recursive=true",
                "curl -s 'h/v2/keys/a?wait=true&recursive=true' | jq '.node | .value'",
                "curl -s 'h/v2/keys/a?wait=true&recursive=true' 2>/dev/null | grep value",
                "curl 2>&1 -s > out.json 'h/v2/keys/a?wait=true&recursive=true'",
                "/usr/bin/curl 'h/v2/keys/a?wait=true&recursive=true'",
                "curl.exe \"h/v2/keys/a?wait=true&recursive=true\"",
                "C:\\Windows\\System32\\curl.exe \"h/v2/keys/a?wait=true&recursive=true\"",
                "PS C:\\Users\\me> curl.exe \"h/v2/keys/a?wait=true&recursive=true\"",
                "[root@etcd1 ~]# curl 'h/v2/keys/a?wait=true&recursive=true'",
                "me@host:~/src (main)$ curl 'h/v2/keys/a?wait=true&recursive=true'",
                "sudo curl 'h/v2/keys/a?wait=true&recursive=true'",
                "% curl \\\n> 'h/v2/keys/a?wait=true&recursive=true'"
            })
    void parsesCommandsPastedFromTerminal(String line) {
        assertThat(request(line))
                .isEqualTo(Request.ofKey(Method.GET, "/a").query("wait", "true").query("recursive", "true"));
    }

    @Test
    void rejectsUnescapedPercentSignInFormData() {
        assertThat(parse("curl h/v2/keys/a -XPUT -d ttl=5 -d 'value=100% sure'"))
                .isEqualTo(new Result.Invalid(Reason.PERCENT, "value=100% sure"));
        assertThat(request("curl h/v2/keys/a -XPUT --data-urlencode 'value=100%'"))
                .isEqualTo(Request.ofKey(Method.PUT, "/a").form("value", "100%"));
    }

    @Test
    void followsShellQuotingRules() {
        assertThat(request("curl h/v2/keys/a -XPUT --data-urlencode 'value=it'\\''s $5 &" + " \"more\"'"))
                .isEqualTo(Request.ofKey(Method.PUT, "/a").form("value", "it's $5 & \"more\""));
        assertThat(request("curl h/v2/keys/a -XPUT --data-urlencode \"value=a\\\"b\\\\c\\n\""))
                .isEqualTo(Request.ofKey(Method.PUT, "/a").form("value", "a\"b\\c\\n"));
    }

    @Test
    void getOptionMovesDataIntoQueryString() {
        assertThat(request("curl -G h/v2/keys/a -d recursive=true --data-urlencode sorted=true"))
                .isEqualTo(Request.ofKey(Method.GET, "/a")
                        .query("recursive", "true")
                        .query("sorted", "true"));
    }

    @Test
    void doesNotParseJsonBodyAsForm() {
        assertThat(request("curl h/v2/members -H 'Content-Type: application/json' -d"
                        + " '{\"peerURLs\":[\"http://a=b&c\"]}'"))
                .isEqualTo(new Request(
                        Method.POST,
                        "/v2/members",
                        new java.util.TreeMap<>(),
                        Optional.of(new Request.Body.Json("{\"peerURLs\":[\"http://a=b&c\"]}"))));
    }

    @Test
    void reportsIgnoredOptions() {
        Result.Parsed parsed = (Result.Parsed)
                parse("curl --cacert ca.pem -u root:secret -o out -H 'X-A: b'" + " https://10.0.0.7:2379/v2/keys/");
        assertThat(parsed.notes()).containsExactlyInAnyOrder(Note.TLS, Note.USER, Note.OUTPUT, Note.HEADER);
        assertThat(parsed.host()).isEqualTo("10.0.0.7:2379");
        assertThat(parsed.toString()).doesNotContain("secret");
        Result.Parsed piped = (Result.Parsed) parse("curl h/v2/keys/a | jq .");
        assertThat(piped.notes()).containsExactly(Note.OUTPUT);
        Result.Parsed inUrl = (Result.Parsed) parse("curl http://root:secret@10.0.0.7:2379/v2/keys/a");
        assertThat(inUrl.notes()).containsExactly(Note.USER);
        assertThat(inUrl.toString()).doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "curl|NO_URL",
                "curl h/v2/keys/a h/v2/keys/b|MULTIPLE_URLS",
                "curl http://h/metrics|NOT_ETCD",
                "curl h/v2/keys/a -d @/etc/passwd|FILE",
                "curl h/v2/keys/a --data-urlencode value@/etc/passwd|FILE",
                "curl h/v2/keys/a -T file|UNKNOWN_OPTION",
                "curl h/v2/keys/a -d|VALUE_MISSING",
                "curl h/v2/keys/a -X PATCH|METHOD",
                "curl h/v2/keys/%FF|NOT_TEXT",
                "curl h/v2/keys/a -XPUT -d value=%FF|NOT_TEXT",
                "curl h/v2/keys/a%|PERCENT",
            })
    void rejectsUnsupportedCommandWithReason(String line, Reason reason) {
        assertThat(parse(line))
                .isInstanceOfSatisfying(
                        Result.Invalid.class,
                        wrong -> assertThat(wrong.reason()).isEqualTo(reason));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "it's", "a b&c=d+e%41", "@file", "=x", "-x", "\\", "\"$HOME`id`\"", "ü😀\n\t", ""})
    void copiedV2CommandRoundTrips(String value) {
        Request request = KeyRequests.of(new Write.Put(
                TreePath.of("/a b/" + (value.isEmpty() ? "x" : value)).key(),
                Bytes.of(value),
                new Ttl.Seconds(5),
                Guard.modRevision(7)));
        String line = new RequestText(Endpoint.parse("http://h:1"))
                .on(OperatingSystem.LINUX)
                .curl(request);
        assertThat(parse(line))
                .isInstanceOfSatisfying(
                        Result.Parsed.class,
                        parsed -> assertThat(parsed.request()).isEqualTo(request));
    }

    @Test
    void copiedV3CommandRoundTrips() {
        Request request = V3.of(Write.create(Key.of("/it's"), Bytes.parse("\"\\xff\\n\""), Ttl.NONE))
                .orElseThrow();
        String line = new RequestText(Endpoint.parse("http://h:1"))
                .on(OperatingSystem.LINUX)
                .curl(request);
        assertThat(request(line)).isEqualTo(request);
        assertThat(request("curl h/v3/kv/range -d '{\"key\":\"YQ==\"}'").isRead())
                .isTrue();
        assertThat(request.isRead()).isFalse();
    }

    private static Result parse(String line) {
        return assertDoesNotThrow(
                () -> CurlParser.parse(PastedScript.parse(line).commands().getFirst()));
    }

    private static Request request(String line) {
        assertThat(parse(line)).isInstanceOf(Result.Parsed.class);
        return ((Result.Parsed) parse(line)).request();
    }
}
