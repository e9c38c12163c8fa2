package io.e3fx.launcher.hostile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.hostile.RawConnection.CloseMode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the checks that the fuzzer applies to responses. A broken check would let the fuzzer miss bugs silently. */
class ResponseCheckTest {
    private static final String JSON = "Content-Type: application/json\r\n";
    private static final String TEXT = "Content-Type: text/plain; charset=utf-8\r\n";
    private static final String CREATED = "{\"action\":\"set\",\"node\":{\"key\":\"/a\"}}\n";
    private static final String NOT_FOUND =
            "{\"errorCode\":100,\"message\":\"Key not found\",\"cause\":\"/a\",\"index\":7}\n";

    @Test
    void acceptsValidResponses() {
        assertThat(findings("201 Created", JSON, CREATED)).isEmpty();
        assertThat(findings("404 Not Found", JSON, NOT_FOUND)).isEmpty();
        assertThat(findings("404 Not Found", JSON, NOT_FOUND.replace("/a", "\u00dd\u0085")))
                .isEmpty();
        assertThat(findings("404 Not Found", JSON, "{\"message\":\"No member\"}"))
                .isEmpty();
        assertThat(findings("400 Bad Request", TEXT, "400 Bad Request")).isEmpty();
        assertThat(findings("400 Bad Request", "", "")).isEmpty();
        assertThat(findings("505 HTTP Version Not Supported", TEXT, "505 Not")).isEmpty();
        assertThat(findings("500 Server Error", JSON, "{\"message\":\"Internal Server Error\"}"))
                .isEmpty();
        assertThat(of("PUT", "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n" + "3\r\nabc\r\n0\r\n\r\n")
                        .findings())
                .isEmpty();
        assertThat(of("HEAD", "HTTP/1.1 200 OK\r\nContent-Length: 7\r\n\r\n").findings())
                .isEmpty();
        assertThat(of("PUT", "").findings()).isEmpty();
    }

    @Test
    void detectsUnexpectedServerError() {
        String error = "{\"errorCode\":300,\"message\":\"Raft\",\"cause\":\"\",\"index\":7}\n";
        assertThat(findings("500 Server Error", JSON, error)).containsExactly("server error");
        assertThat(findings("503 Service Unavailable", TEXT, "busy")).containsExactly("server error");
    }

    @Test
    void detectsMalformedErrorBody() {
        String what = "error body is neither etcd JSON nor plain text";
        assertThat(findings("400 Bad Request", "Content-Type: text/html\r\n", "<h1>Bad</h1>"))
                .containsExactly(what);
        assertThat(findings("404 Not Found", JSON, NOT_FOUND.strip())).containsExactly(what);
        assertThat(findings("404 Not Found", JSON, NOT_FOUND.replace("index", "Index")))
                .containsExactly(what);
        assertThat(findings("400 Bad Request", TEXT, "\u00ff")).containsExactly(what);
        assertThat(findings("400 Bad Request", "", "why")).containsExactly(what);
    }

    @Test
    void detectsLeakedStackTrace() {
        assertThat(findings("400 Bad Request", TEXT, "java.lang.NullPointerException"))
                .containsExactly("leaks internal details");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\nContent-Length: 0\n\n",
                "HTTP/1.1  200 OK\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 999 OK\r\nContent-Length: 0\r\n\r\n",
                "Content-Length: 0\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: 3\r\nTransfer-Encoding: chunked\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length : 0\r\n\r\n",
                "HTTP/1.1 200 OK\r\nX: a\0\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 200 OK\r\n\r\nabc",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nx\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nabc\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nabc",
                "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n",
            })
    void detectsInvalidHttp(String received) {
        assertThat(of("PUT", received).findings()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200",
                "HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\nab",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n",
            })
    void allowsTruncatedResponseOnlyForWatches(String received) {
        assertThat(of("PUT", received).findings()).containsExactly("truncated response");
        assertThat(ResponseCheck.of(request("GET", "/v2/keys?wait=true", ""), bytes(received)))
                .isEqualTo(new ResponseCheck(List.of(), List.of()));
    }

    @Test
    void detectsResponseToAnotherRequest() {
        String received = response("404 Not Found", JSON, NOT_FOUND);
        assertThat(ResponseCheck.of(request("GET", "/v2/keys/a", "\"/a\""), bytes(received))
                        .findings())
                .isEmpty();
        assertThat(ResponseCheck.of(request("GET", "/v2/keys/b", "\"/b\""), bytes(received))
                        .findings())
                .containsExactly("not the response to this request");
        assertThat(ResponseCheck.of(request("GET", "/v2/keys/b", "\"/b\""), bytes(""))
                        .findings())
                .containsExactly("not the response to this request");
    }

    @Test
    void countsAcknowledgedChanges() {
        List<String> methods = List.of("PUT", "GET", "PUT", "GET");
        String created = response("201 Created", JSON, CREATED);
        byte[] received = bytes(created + created + response("404 Not Found", JSON, NOT_FOUND) + "HTTP/1.1 2");
        FuzzedRequest request = new FuzzedRequest("", List.of(bytes("?wait=true")), methods, "", CloseMode.HALF_CLOSED);
        ResponseCheck check = ResponseCheck.of(request, received);

        assertThat(check.changes(methods)).isOne();
        assertThat(check.responses()).hasSize(3);
    }

    private static List<String> findings(String status, String headers, String body) {
        return of("PUT", response(status, headers, body)).findings();
    }

    private static String response(String status, String headers, String body) {
        String length = "Content-Length: " + body.length() + "\r\n";
        return "HTTP/1.1 " + status + "\r\n" + headers + length + "\r\n" + body;
    }

    @Test
    void requiresCompleteHttp2Frames() {
        FuzzedRequest request = new FuzzedRequest(
                "made", List.of(bytes(FuzzedRequest.PREFACE)), List.of("GET"), "", CloseMode.HALF_CLOSED);
        String frame = "\0\0\2\4\0\0\0\0\0ab";
        assertThat(ResponseCheck.of(request, bytes(frame + frame)).findings()).isEmpty();
        assertThat(ResponseCheck.of(request, bytes(frame + "\0\0")).findings()).containsExactly("truncated frame");
    }

    private static ResponseCheck of(String method, String received) {
        return ResponseCheck.of(request(method, "/v2/keys/a", ""), bytes(received));
    }

    private static FuzzedRequest request(String method, String target, String contained) {
        byte[] sent = bytes(method + " " + target + " HTTP/1.1\r\n\r\n");
        return new FuzzedRequest("made", List.of(sent), List.of(method), contained, CloseMode.HALF_CLOSED);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }
}
