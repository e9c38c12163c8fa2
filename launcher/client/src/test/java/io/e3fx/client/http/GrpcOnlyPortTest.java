package io.e3fx.client.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.tls.TlsHandshake;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Environment;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.v2.V2Client;
import io.e3fx.testkit.Untimed;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Runs against a server that behaves as grpc-go does, because the etcd of CI cannot serve only gRPC. */
class GrpcOnlyPortTest {

    private static final String SETTINGS = "000000040000000000";

    /** HEADERS that end stream 1, with the status 415 and the gRPC status 3. */
    private static final String UNSUPPORTED = "000014010500000001" + "0803343135" + "000b677270632d7374617475730133";

    /** RST_STREAM with PROTOCOL_ERROR, which older releases send instead. */
    private static final String RESET_STREAM = "000004030000000001" + "00000001";

    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    private static final String VERSION = "{\"etcdserver\":\"3.5.30\",\"etcdcluster\":\"3.5.0\"}";

    @AutoClose
    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    private final ClientOptions options =
            Untimed.options().withTls(tls()).withEnvironment(Environment.SYSTEM.forConnection());
    private final AtomicInteger connections = new AtomicInteger();

    /** The connections that grpc-go would have dropped. */
    private final AtomicInteger resets = new AtomicInteger();

    GrpcOnlyPortTest() throws Exception {}

    @Test
    void sendsNoHttp1AndRemembersThePortForAllClientsOfTheConnection() {
        Endpoint port = start("https", UNSUPPORTED, false);
        assertServesOnlyGrpc(port);
        int probes = connections.get();
        assertServesOnlyGrpc(port);
        assertThat(connections).hasValue(probes);
    }

    @Test
    void recognizesOlderGrpcServer() {
        assertServesOnlyGrpc(start("https", RESET_STREAM, false));
    }

    @Test
    void recognizesPortWithoutTlsOnceGrpcHasResponded() {
        Endpoint port = start("http", UNSUPPORTED, false);
        options.environment().ports().orElseThrow().grpcResponded(port);
        assertServesOnlyGrpc(port);
    }

    @Test
    void usesHttp1OnPortThatRoutesByPrefaceAsGrpcProxyDoes() throws Exception {
        try (V2Client client = new V2Client(List.of(start("https", UNSUPPORTED, true)), options)) {
            assertThat(client.version().value().server()).isEqualTo("3.5.30");
        }
    }

    @Test
    void readsCertificateWithoutReset() throws Exception {
        Endpoint port = start("https", UNSUPPORTED, false);
        TlsHandshake handshake = TlsHandshake.of(options, Duration.ofSeconds(10));
        assertThat(handshake.inspect(port, false)).isPresent();
        assertThat(handshake.verified(port)).isNotNull();
        assertThat(resets).hasValue(0);
    }

    private void assertServesOnlyGrpc(Endpoint port) {
        try (V2Client client = new V2Client(List.of(port), options)) {
            assertThatThrownBy(client::version).hasMessageContaining(FailureText.GRPC_ONLY);
        }
        assertThat(resets).hasValue(0);
    }

    private Endpoint start(String scheme, String rejection, boolean servesHttp1) {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                while (true) {
                    Socket plain = server.accept();
                    connections.incrementAndGet();
                    Thread.ofPlatform().daemon().start(() -> serve(plain, scheme, rejection, servesHttp1));
                }
            } catch (IOException _) {
                // The test has ended.
            }
        });
        return Endpoint.parse(scheme + "://127.0.0.1:" + server.getLocalPort());
    }

    private void serve(Socket plain, String scheme, String rejection, boolean servesHttp1) {
        try (plain) {
            Socket socket = scheme.equals("https") ? secure(plain) : plain;
            if (!servesHttp1
                    && socket instanceof SSLSocket tls
                    && !tls.getApplicationProtocol().equals("h2")) {
                resets.incrementAndGet();
                return;
            }
            DataInputStream in = new DataInputStream(socket.getInputStream());
            OutputStream out = socket.getOutputStream();
            if (servesHttp1 && in.read() != 'P') {
                out.write(("HTTP/1.0 200 OK\r\nContent-Length: " + VERSION.length() + "\r\n\r\n" + VERSION)
                        .getBytes(US_ASCII));
                in.transferTo(OutputStream.nullOutputStream());
                return;
            }
            out.write(HexFormat.of().parseHex(SETTINGS));
            byte[] preface = new byte[PREFACE.length() - (servesHttp1 ? 1 : 0)];
            in.readFully(preface);
            if (!PREFACE.endsWith(new String(preface, US_ASCII))) {
                resets.incrementAndGet();
                return;
            }
            while (true) {
                int lengthAndType = in.readInt();
                in.skipNBytes(5 + (lengthAndType >>> 8));
                if ((lengthAndType & 0xff) == 1) {
                    out.write(HexFormat.of().parseHex(rejection));
                }
            }
        } catch (Exception _) {
            // The client has closed the connection.
        }
    }

    private static SSLContext tls() throws Exception {
        Path folder = Path.of(GrpcOnlyPortTest.class.getResource("/tls/ca.pem").toURI())
                .getParent();
        return new TlsFiles(
                        Optional.of(folder.resolve("ca.pem")),
                        Optional.of(folder.resolve("server.pem")),
                        Optional.of(folder.resolve("server-key.pem")))
                .context();
    }

    private static SSLSocket secure(Socket plain) throws Exception {
        SSLSocket socket = (SSLSocket) tls().getSocketFactory().createSocket(plain, null, true);
        socket.setHandshakeApplicationProtocolSelector((_, offered) -> offered.contains("h2") ? "h2" : "");
        socket.startHandshake();
        return socket;
    }
}
