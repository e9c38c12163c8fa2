package io.e3fx.node;

import static io.e3fx.node.StartedNode.freeUrl;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.StatusResponse;
import io.e3fx.node.api.http.grpc.GrpcClient;
import io.e3fx.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ListenersTest {
    @Test
    void metricsUrlServesOnlyMetricsAndHealthChecks(@TempDir Path folder) throws Exception {
        String metrics = freeUrl();
        try (StartedNode node = StartedNode.alone(folder, "--listen-metrics-urls=" + metrics)) {
            for (String path : List.of(
                    "/metrics",
                    "/health?serializable=true",
                    "/livez",
                    "/livez/serializable_read",
                    "/readyz?exclude=linearizable_read")) {
                assertThat(node.get(metrics + path).statusCode()).as(path).isEqualTo(200);
            }
            for (String path : List.of("/debug/vars", "/v2/keys", "/v3/kv/range")) {
                assertThat(node.get(metrics + path).statusCode()).as(path).isEqualTo(404);
            }
        }
    }

    @Test
    void startsEvenIfSomeMetricsListenersCannotBeOpened(@TempDir Path folder) throws Exception {
        String usable = freeUrl();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                StartedNode node = StartedNode.alone(
                        folder,
                        "--listen-metrics-urls=http://127.0.0.1:%d,https://127.0.0.1:%d,%s"
                                .formatted(taken.getLocalPort(), FreePorts.next(), usable),
                        "--cert-file=" + folder.resolve("missing.pem"),
                        "--key-file=" + folder.resolve("missing.key"))) {
            assertThat(node.get(usable + "/livez").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void httpOnlyListenerServesEverythingButGrpc(@TempDir Path folder) throws Exception {
        int port = FreePorts.next();
        String http = "http://127.0.0.1:" + port;
        try (StartedNode node = StartedNode.alone(folder, "--listen-client-http-urls=" + http)) {
            assertThat(node.get(http + "/v2/keys").statusCode()).isEqualTo(200);
            assertThat(node.post(http + "/v3/kv/put", "{\"key\":\"aw==\"}").statusCode())
                    .isEqualTo(200);
            assertThat(status(node.port()).getHeader().getRevision()).isEqualTo(2);
            assertThatThrownBy(() -> status(port)).hasMessageMatching("(?s)(UNAVAILABLE|INTERNAL).*");
        }
    }

    @Test
    void unixListenerReplacesStaleSocketFileAndDeletesItOnClose(@TempDir Path folder) throws Exception {
        Path socket = folder.resolve("s");
        listen(socket).close();
        String url = unixUrl(socket);

        for (int start = 0; start < 2; start++) {
            try (StartedNode _ =
                    StartedNode.alone(folder, "--listen-client-urls=" + url, "--advertise-client-urls=" + url)) {
                assertThat(get(socket, "/v2/members")).contains(" 200 ", "\"clientURLs\":[\"" + url + "\"]");
                assertThat(firstHttp2FrameType(socket)).as("SETTINGS").isEqualTo(4);
            }
            assertThat(socket).doesNotExist();
        }
    }

    @Test
    void unixListenerDoesNotReplaceRegularFileOrLiveSocket(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("f"), "content");
        Path socket = folder.resolve("s");
        try (ServerSocketChannel _ = listen(socket)) {
            for (Path taken : List.of(file, socket)) {
                assertThatThrownBy(() -> StartedNode.alone(folder, "--listen-client-urls=" + unixUrl(taken)))
                        .hasMessageStartingWith("listen unix " + taken + ": bind: ");
                assertThat(taken).exists();
            }
        }
    }

    private static StatusResponse status(int port) {
        try (GrpcClient client = new GrpcClient(port)) {
            return client.unary(
                    "etcdserverpb.Maintenance/Status",
                    StatusRequest.getDefaultInstance(),
                    StatusResponse.getDefaultInstance());
        }
    }

    private static String unixUrl(Path socket) {
        return "unix://" + socket.toString().replace(File.separatorChar, '/');
    }

    private static ServerSocketChannel listen(Path socket) throws IOException {
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
    }

    private static String get(Path socket, String path) throws IOException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
            channel.write(ByteBuffer.wrap(request.getBytes(UTF_8)));
            return new String(Channels.newInputStream(channel).readAllBytes(), UTF_8);
        }
    }

    private static int firstHttp2FrameType(Path socket) throws IOException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            String preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + "\0\0\0\4\0\0\0\0\0";
            channel.write(ByteBuffer.wrap(preface.getBytes(UTF_8)));
            return Channels.newInputStream(channel).readNBytes(4)[3];
        }
    }
}
