package io.e3fx.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.tls.TestTls;
import io.e3fx.testkit.FreePorts;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the connection, login and certificate flags, as seen by clients and peers. */
@Timeout(120)
class ClientFlagsTest {
    private static final String KEY = "{\"key\":\"aw==\"}";
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int HEADERS = 1;
    private static final int GOAWAY = 7;
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0";

    @TempDir
    private Path folder;

    @Test
    void connectionAnnouncesTheStreamLimitAndIsClosedAfterAnUnansweredPing() throws Exception {
        try (StartedNode node = StartedNode.alone(
                        folder,
                        "--max-concurrent-streams=7",
                        "--grpc-keepalive-interval=1s",
                        "--grpc-keepalive-timeout=100ms");
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(PREFACE.getBytes(ISO_8859_1));
            DataInputStream in = new DataInputStream(socket.getInputStream());

            assertThat(HexFormat.of().formatHex(nextFrame(in, SETTINGS))).contains("000300000007");
            assertThat(nextFrame(in, PING)).hasSize(8);
            in.readAllBytes();
            assertThat(in.read()).isEqualTo(-1);
        }
    }

    @Test
    void clientThatPingsTooOftenDuringAWatchIsDisconnected() throws Exception {
        try (StartedNode node = StartedNode.alone(folder, "--grpc-keepalive-min-time=1h");
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(PREFACE.getBytes(ISO_8859_1));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            // HPACK-encoded headers: POST, http, then literal values for :path, :authority and content-type (RFC 7541,
            // appendix A).
            String headers = "\203\206\4\31/etcdserverpb.Watch/Watch\1\11localhost\17\20\20application/grpc";
            sendFrame(socket, HEADERS, 4, 1, headers);
            for (int i = 0; i < 3; i++) {
                sendFrame(socket, PING, 0, 0, "12345678");
                assertThat(nextFrame(in, PING)).asString(ISO_8859_1).isEqualTo("12345678");
            }
            sendFrame(socket, PING, 0, 0, "12345678");

            assertThat(nextFrame(in, GOAWAY)).asString(ISO_8859_1).isEqualTo("\0\0\0\1\0\0\0\13too_many_pings");
            in.readAllBytes();
            assertThat(in.read()).isEqualTo(-1);
        }
    }

    @Test
    void jsonWebTokenSurvivesRestartButNotAuthChange() throws Exception {
        String flag = "--auth-token=jwt,sign-method=RS256,priv-key=" + TestTls.file("rsa.key");
        String token;
        try (StartedNode node = StartedNode.alone(folder, flag, "--bcrypt-cost=5")) {
            token = loginRoot(node);
        }
        assertThat(token).startsWith("eyJ");
        assertThat(storedText().contains("$2b$05$"))
                .as("a hash of cost 5 is stored")
                .isTrue();

        try (StartedNode node = StartedNode.alone(folder, flag)) {
            assertThat(node.post("/v3/kv/put", KEY, "Authorization", token).statusCode())
                    .isEqualTo(200);
            node.post("/v3/auth/role/add", "{\"name\":\"other\"}", "Authorization", token);
            assertThat(node.post("/v3/kv/put", KEY, "Authorization", token).body())
                    .contains("revision of auth store is old");

            HttpResponse<String> invalid = node.post("/v3/kv/range", KEY, "Authorization", "a.b.c");
            assertThat(invalid.statusCode()).isEqualTo(401);
            assertThat(invalid.headers().firstValue("WWW-Authenticate")).contains("etcdserver: invalid auth token");
        }
    }

    @Test
    void missingJwtKeyFallsBackToSimpleTokens() throws Exception {
        try (StartedNode node =
                StartedNode.alone(folder, "--auth-token=jwt,sign-method=RS256,priv-key=" + folder.resolve("none"))) {
            assertThat(loginRoot(node)).matches("[A-Za-z]+\\.[0-9]+");
        }
    }

    @Test
    void membersWithSelfSignedCertificatesFormACluster() throws Exception {
        assertPairStarts("--peer-auto-tls");
    }

    @Test
    void membersWithSeparateClientCertificatesFormACluster() throws Exception {

        assertPairStarts(
                "--peer-cert-file=" + TestTls.file("rsa.pem"),
                "--peer-key-file=" + TestTls.file("rsa.key"),
                "--peer-trusted-ca-file=" + TestTls.file("ca.pem"),
                "--peer-client-cert-file=" + TestTls.file("client.pem"),
                "--peer-client-key-file=" + TestTls.file("client.key"));
    }

    private void assertPairStarts(String... flags) throws Exception {
        List<String> peers = List.of("https://127.0.0.1:" + FreePorts.next(), "https://127.0.0.1:" + FreePorts.next());
        try (StartedNode one = StartedNode.member(folder, peers, 0, flags);
                StartedNode two = StartedNode.member(folder, peers, 1, flags)) {
            one.awaitReady().post("/v3/kv/put", KEY);
            assertThat(two.awaitReady().post("/v3/kv/range", KEY).body()).contains("\"count\":\"1\"");
        }
    }

    private static String loginRoot(StartedNode node) throws Exception {
        String root = "{\"name\":\"root\",\"password\":\"secret\"}";
        node.post("/v3/auth/user/add", root);
        node.post("/v3/auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
        node.post("/v3/auth/enable", "{}");
        return node.post("/v3/auth/authenticate", root).body().replaceAll("(?s).*\"token\":\"([^\"]*)\".*", "$1");
    }

    private String storedText() throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                text.append(Files.readString(file, ISO_8859_1));
            }
        }
        return text.toString();
    }

    private static void sendFrame(Socket socket, int type, int flags, int stream, String payload) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(9 + payload.length())
                        .putInt(payload.length() << 8 | type)
                        .put((byte) flags)
                        .putInt(stream)
                        .put(payload.getBytes(ISO_8859_1))
                        .array());
    }

    /** The payload of the next HTTP/2 frame of this type. */
    private static byte[] nextFrame(DataInputStream in, int type) throws IOException {
        while (true) {
            int lengthAndType = in.readInt();
            in.skipNBytes(5);
            byte[] payload = in.readNBytes(lengthAndType >>> 8);
            if ((lengthAndType & 0xff) == type) {
                return payload;
            }
        }
    }
}
