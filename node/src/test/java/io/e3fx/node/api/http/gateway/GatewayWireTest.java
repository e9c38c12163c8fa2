package io.e3fx.node.api.http.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.RawClient;
import io.e3fx.node.RawClient.Response;
import io.e3fx.node.api.http.ApiLimits;
import io.e3fx.node.api.http.server.EchoServer;
import io.e3fx.node.tls.ServerTls;
import io.e3fx.node.tls.TestTls;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the JSON gateway against the behaviour in etcd's recorded cases. */
@Timeout(60)
class GatewayWireTest {
    private EchoServer server;
    private RawClient client;

    @BeforeEach
    void start() throws Exception {
        server = new EchoServer();
        client = new RawClient(server.port());
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"50S, 200", "0S, 200", "100000000000u, 200", "999999999999999999H, 200", "5, 400", "5s, 400", "x, 400"})
    void timeoutHeaderIsReadAsInEtcd(String timeout, int status) throws Exception {
        Response response = client.sendJson("POST", "/v3/echo/once", "{}", "Grpc-Timeout: " + timeout)
                .response();

        assertThat(response.status()).isEqualTo(status);
    }

    @Test
    void responseMatchesEtcdFormatAndHeaders() throws Exception {
        Response response = post("echo/once", "{\"key\":\"YQ==\",\"limit\":\"3\"}");
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("{\"kvs\":[{\"key\":\"YQ==\",\"value\":\"AAAA\"}],\"count\":\"1\"}");
        assertThat(response.header("Content-Type")).isEqualTo("application/json");
        assertThat(response.header("Grpc-Metadata-Content-Type")).isEqualTo("application/grpc");
        assertThat(response.header("Access-Control-Allow-Origin")).isEqualTo("*");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "{\"key\":\"\",\"nothing\":{\"like\":[\"that\"]}}",
                "{\"limit\":0} x",
                "{\"sort_order\":\"UPWARDS\",\"limit\":null}",
                "{\"sortOrder\":1,\"limit\":0.0}"
            })
    void acceptsBodiesThatEtcdAccepts(String body) throws Exception {
        assertThat(post("echo/once", body).body()).isEqualTo("{\"kvs\":[{}],\"count\":\"1\"}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "null",
                "[]",
                "{",
                "{'key':'YQ=='}",
                "{\"key\":\"YQ==\",}",
                "{\"key\":\"YQ==\",\"key\":\"Yg==\"}",
                "{\"key\":\"*\"}",
                "{\"limit\":1.5}"
            })
    void rejectsBodiesThatEtcdRejects(String body) throws Exception {
        Response response = post("echo/once", body);
        assertThat(response.status()).isEqualTo(400);
        assertThat(response.body()).startsWith("{\"error\":\"").endsWith("\",\"code\":3}");
    }

    @Test
    void errorHasHttpAndGrpcStatus() throws Exception {
        Response response = post("echo/once", "{\"key\":\"" + base64("refuse") + "\"}");
        assertThat(response.status()).isEqualTo(400);
        String text = "\"100 % zu sp\u00e4t\\n\"";
        assertThat(response.body()).isEqualTo("{\"error\":" + text + ",\"message\":" + text + ",\"code\":11}");
        assertThat(response.header("Grpc-Metadata-Content-Type")).isEqualTo("absent");
    }

    @ParameterizedTest
    @CsvSource({
        "POST, /v3/echo/nothing, 404",
        "POST, /v3/, 404",
        "GET, /v3/echo/once, 501",
        "POST, /v3, 301",
        "POST, /v3beta/echo/once, 200",
        "POST, /v3alpha/echo/once, 404"
    })
    void distinguishesUnknownPathsFromWrongMethods(String method, String path, int status) throws Exception {
        Response response = client.send(method, path, "Content-Length: 0").response();
        assertThat(response.status()).isEqualTo(status);
    }

    @Test
    void readsTokenFromHeader() throws Exception {
        String body = "{\"key\":\"" + base64("token") + "\"}";
        for (String header :
                new String[] {"Authorization: abc.1", "Authorization: Bearer abc.1", "Grpc-Metadata-Token: abc.1"}) {
            assertThat(client.sendJson("POST", "/v3/echo/once", body, header)
                            .response()
                            .body())
                    .contains("\"key\":\"" + base64("abc.1") + "\"");
        }
    }

    @Test
    void acceptsBodyUpToSizeLimit() throws Exception {
        String fits = "{}" + " ".repeat(EchoServer.REQUEST_BYTES - 2);
        assertThat(post("echo/once", fits).status()).isEqualTo(200);
        assertThat(post("echo/once", fits + " ").status()).isEqualTo(429);
    }

    @Test
    void streamsOneLinePerResponse() throws Exception {
        Response response = post("echo/count", "{\"limit\":2}");
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body().lines()).hasSize(2).allMatch(line -> line.startsWith("{\"result\":{\"kvs\":["));

        Response rejected = post("echo/count", "{\"key\":\"" + base64("refuse") + "\",\"limit\":1}");
        assertThat(rejected.status()).isEqualTo(200);
        assertThat(rejected.body().lines().toList().getLast()).startsWith("{\"error\":{\"code\":11,");

        Response rejectedImmediately = post("echo/count", "{\"key\":\"" + base64("refuse") + "\"}");
        assertThat(rejectedImmediately.status()).isEqualTo(400);
        assertThat(rejectedImmediately.body()).startsWith("{\"error\":{\"code\":11,");
    }

    @Test
    void eachResponseOfAnOpenStreamIsOneCompleteChunk() throws Exception {
        client.sendJson(
                "POST", "/v3/echo/stay", "{\"create_request\":{\"watch_id\":7}}{\"create_request\":{\"watch_id\":8}}");
        client.head();

        assertThat(client.chunk()).isEqualTo("{\"result\":{\"watch_id\":\"7\",\"created\":true}}\n");
        assertThat(client.chunk()).isEqualTo("{\"result\":{\"watch_id\":\"8\",\"created\":true}}\n");
    }

    @Test
    void sendsIncrementallyWrittenResponseAsOneChunk() throws Exception {
        client.sendJson("POST", "/v3/echo/count", "{\"limit\":2}").head();

        assertThat(client.chunk()).startsWith("{\"result\":").endsWith("\"count\":\"1\"}}\n");
        assertThat(client.chunk()).startsWith("{\"result\":").endsWith("\"count\":\"2\"}}\n");
        assertThat(client.chunk()).isEmpty();
        assertThat(post("echo/once", "{}").status()).isEqualTo(200);
    }

    @Test
    void streamsWithoutChunkingToHttp10Client() throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.getOutputStream()
                    .write("POST /v3/echo/count HTTP/1.0\r\nContent-Length: 11\r\n\r\n{\"limit\":2}".getBytes(UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), UTF_8);

            assertThat(response.substring(response.indexOf("\r\n\r\n") + 4).lines())
                    .hasSize(2)
                    .allMatch(line -> line.startsWith("{\"result\":") && line.endsWith("}}"));
        }
    }

    @Test
    void bidiStreamReadsAllRequestsInBody() throws Exception {
        Response response =
                post("echo/talk", "{\"create_request\":{\"watch_id\":7}}\n {\"createRequest\":{\"watchId\":\"8\"}}");
        assertThat(response.body())
                .isEqualTo("{\"result\":{\"watch_id\":\"7\",\"created\":true}}\n"
                        + "{\"result\":{\"watch_id\":\"8\",\"created\":true}}\n");
    }

    @Test
    void malformedRequestEndsBidiStreamInput() throws Exception {
        Response response = post("echo/talk", "{\"create_request\":{\"watch_id\":7}} {\"create_request\":");
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("{\"result\":{\"watch_id\":\"7\",\"created\":true}}\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{\"key\":YQ} | invalid character 'Y' looking for beginning of value",
                "{\"key\":    | unexpected EOF",
                "{\"key\":5}  | proto: (line 1:8): invalid value for bytes field key: 5"
            })
    void jsonErrorMessagesMatchEtcd(String body, String problem) throws Exception {
        String text = problem.replace("\"", "\\\"");
        assertThat(post("echo/once", body).body()).contains("\"message\":\"" + text + "\"");
    }

    @Test
    void detectsDisconnectOfWaitingClient() throws Exception {
        client.sendJson("POST", "/v3/echo/stay", "{\"create_request\":{\"watch_id\":7}}");
        assertThat(client.head().status()).isEqualTo(200);
        assertThat(client.chunk()).contains("\"watch_id\":\"7\"");
        client.close();
        assertThat(server.service.closed.take()).isEqualTo("talk");
    }

    @Test
    void jdkClientStaysOnHttp1WithoutTls() throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            URI uri = URI.create("http://127.0.0.1:" + server.port() + "/v3/echo/once");
            HttpRequest get = HttpRequest.newBuilder(uri).build();
            for (int i = 0; i < 2; i++) {
                var response = http.send(get, HttpResponse.BodyHandlers.ofString());
                assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_1_1);
                assertThat(response.body()).contains("Method Not Allowed");
            }
        }
    }

    @Test
    void negotiatesHttp2OverTls() throws Exception {
        var tls = ServerTls.open(TestTls.files("ec", TestTls.signed()));
        try (EchoServer secure = new EchoServer(1_000, ApiLimits.DEFAULT.idleTimeout(), Optional.of(tls));
                HttpClient http = HttpClient.newBuilder()
                        .sslContext(TestTls.client("client"))
                        .build()) {
            URI uri = URI.create("https://localhost:" + secure.port() + "/v3/echo/once");
            for (HttpClient.Version version : HttpClient.Version.values()) {
                HttpRequest request = HttpRequest.newBuilder(uri)
                        .version(version)
                        .POST(HttpRequest.BodyPublishers.ofString("{\"limit\":90000}"))
                        .build();
                var response = http.send(request, HttpResponse.BodyHandlers.ofString());
                assertThat(response.version()).isEqualTo(version);
                assertThat(response.body()).hasSizeGreaterThan(120_000);
            }
        }
    }

    private Response post(String method, String body) throws Exception {
        return client.sendJson("POST", "/v3/" + method, body).response();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
