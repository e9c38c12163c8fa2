package io.e3fx.client.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.e3fx.client.Attempt;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.V2Client;
import io.e3fx.pem.PasswordRequiredException;
import io.e3fx.pem.Pem;
import io.e3fx.testkit.Untimed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TlsFilesTest {

    @TempDir
    private Path folder;

    private HttpsServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        SSLContext context = files("ca", "server", "server-key").context();
        server.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters ssl = context.getDefaultSSLParameters();
                ssl.setNeedClientAuth(true);
                parameters.setSSLParameters(ssl);
            }
        });
        server.createContext("/version", exchange -> {
            byte[] body = "{\"etcdserver\":\"3.4.23\",\"etcdcluster\":\"3.4.0\"}".getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"client-ec", "client-rsa"})
    void presentsClientCertificateWithAnyKeyFormat(String name) throws Exception {
        try (V2Client client = client(files("ca", name, name + "-key"))) {
            assertThat(client.version().value().server()).isEqualTo("3.4.23");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "client-rsa.pem, client-rsa-key-encrypted.pem",
        "client-rsa.pem, client-rsa-key-older.pem",
        "client-ec.pem, client-ec-key-older.pem",
        "client-ec.pem, client-ec-key-des3.pem",
        "client-ec.pem, client-ec-key-aes192-sha1.pem",
        "client-ec.pem, client-ec-key-pbes1.pem",
        "client-ec.p12,",
        "client-ec-both.pem,"
    })
    void decryptsKeyInSeparateOrCombinedFile(String certificate, @Nullable String key) throws Exception {
        TlsFiles files = new TlsFiles(
                Optional.of(resource("ca.pem")),
                Optional.of(resource(certificate)),
                Optional.ofNullable(key).map(TlsFilesTest::resource));
        try (V2Client client =
                client(files.context("s3cret"), server.getAddress().getPort())) {
            assertThat(client.version().value().server()).isEqualTo("3.4.23");
        }
        if (!certificate.contains("both")) {
            assertThatThrownBy(files::context).isInstanceOf(PasswordRequiredException.class);
            Path named = resource(key == null ? certificate : key);
            assertThatThrownBy(() -> files.context("other"))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(named.toString());
        }
    }

    @Test
    void acceptsAnyServerCertificateIfVerificationIsDisabled() throws Exception {
        TlsFiles files = new TlsFiles(
                Optional.empty(),
                Optional.of(file("client-ec")),
                Optional.of(file("client-ec-key")),
                TlsFiles.Check.OFF);
        try (V2Client client = client(files.context(), server.getAddress().getPort())) {
            assertThat(client.version().value().server()).isEqualTo("3.4.23");
        }
    }

    @Test
    void certificateForTheHostDoesNotSatisfyAnotherServerName() throws Exception {
        try (V2Client client = client(named("etcd.example"))) {
            assertThatThrownBy(client::version).hasMessageContaining("localhost, not for etcd.example");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "localhost.", "127.0.0.1"})
    void serverNameCanBeAnyNameOfTheCertificate(String name) throws Exception {
        try (V2Client client = client(named(name))) {
            assertThat(client.version().value().server()).isEqualTo("3.4.23");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://etcd", "etcd:2379", "*.etcd", "a b"})
    void rejectsInvalidServerName(String name) {
        assertThatThrownBy(named(name)::context).hasMessageContaining("must be a host name or an IP address");
    }

    private static TlsFiles named(String name) {
        return new TlsFiles(
                Optional.of(file("ca")),
                Optional.of(file("client-ec-both")),
                Optional.empty(),
                TlsFiles.Check.ON,
                Optional.of(name),
                TlsFiles.Source.LOCAL);
    }

    @Test
    void reportsKeyThatDoesNotMatchCertificate() {
        assertThatThrownBy(files("ca", "client-ec", "server-key")::context)
                .hasMessageContaining("server-key.pem: the key does not match the certificate");
    }

    @Test
    void sendsNoRequestToUntrustedServer() throws Exception {
        try (V2Client client = client(files("client-rsa", "client-rsa", "client-rsa-key"))) {
            assertThatThrownBy(client::version)
                    .isInstanceOfSatisfying(
                            UnavailableException.class,
                            e -> assertThat(e.attempts().getFirst().kind()).isEqualTo(Attempt.Kind.NOT_TRUSTED));
        }
    }

    @Test
    void serverRejectsClientWithoutCertificate() throws Exception {
        TlsFiles none = new TlsFiles(Optional.of(file("ca")), Optional.empty(), Optional.empty());
        try (V2Client client = client(none)) {
            assertThatThrownBy(client::version)
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("a valid client certificate");
        }
    }

    /**
     * A server that rejects a client certificate sends a TLS alert and disconnects. The alert can get lost, so the
     * client may see only the disconnect.
     */
    @Test
    void reportsTlsDisconnectAsPossibleCertificateRejection() throws Exception {
        SSLContext context = files("ca", "server", "server-key").context();
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
                SSLServerSocket cutting = (SSLServerSocket)
                        context.getServerSocketFactory().createServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            executor.submit(() -> shakeHandsAndHangUp(cutting));
            try (V2Client client = client(files("ca", "client-ec", "client-ec-key"), cutting.getLocalPort())) {
                assertThatThrownBy(client::version)
                        .isInstanceOf(UnavailableException.class)
                        .hasMessageContaining("the connection was closed")
                        .hasMessageContaining("the server may require a valid client certificate");
            }
        }
    }

    /**
     * Accepts connections and closes each one after the TLS handshake, without responding. Loops until the server
     * socket is closed, because the client retries a failed GET.
     */
    private static Void shakeHandsAndHangUp(SSLServerSocket server) throws IOException {
        while (true) {
            try (SSLSocket socket = (SSLSocket) server.accept()) {
                socket.startHandshake();
                int _ = socket.getInputStream().read();
            }
        }
    }

    @Test
    void newConnectionUsesRenewedFilesOnceTheyMatch() throws Exception {
        Path ca = Files.copy(file("client-rsa"), folder.resolve("ca"));
        Path certificate = Files.copy(file("client-rsa"), folder.resolve("certificate"));
        Path key = Files.copy(file("client-rsa-key"), folder.resolve("key"));
        TlsContext context = new TlsFiles(Optional.of(ca), Optional.of(certificate), Optional.of(key)).context();
        int port = server.getAddress().getPort();
        try (V2Client client = client(context, port)) {
            assertThatThrownBy(client::version).hasMessageContaining("not signed by a trusted CA");
            Files.write(ca, Files.readAllBytes(file("ca")));
            assertThat(client.version().value().server()).isEqualTo("3.4.23");
        }

        Files.write(certificate, Files.readAllBytes(file("client-ec")));
        assertThat(certificateOfNewConnection(context, port)).isEqualTo(Pem.certificates(file("client-rsa")));
        Files.delete(key);
        assertThat(certificateOfNewConnection(context, port)).isEqualTo(Pem.certificates(file("client-rsa")));
        Files.copy(file("client-ec-key"), key);
        assertThat(certificateOfNewConnection(context, port)).isEqualTo(Pem.certificates(file("client-ec")));
    }

    private static List<Certificate> certificateOfNewConnection(TlsContext context, int port) throws IOException {
        try (var socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
            return List.of(socket.getSession().getLocalCertificates());
        }
    }

    @Test
    void rejectsCertificateWithoutKey() {
        TlsFiles half = new TlsFiles(Optional.empty(), Optional.of(file("server")), Optional.empty());

        assertThatThrownBy(half::context)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("are both required")
                .hasMessageContaining("server.pem");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,\uFEFF", "UTF-16LE,\uFEFF", "UTF-16BE,\uFEFF", "windows-1252,Z\u00fcrich"})
    void readsCertificateInWindowsEncodings(String charset, String start) throws IOException {
        String text = start + Files.readString(file("ca")).replace("\n", "\r\n");
        Path saved = Files.write(folder.resolve("ca.pem"), text.getBytes(charset));

        assertThat(Pem.certificates(saved)).isEqualTo(Pem.certificates(file("ca")));
    }

    @Test
    void namesInvalidFileInError() throws IOException {
        Path text = Files.writeString(folder.resolve("text"), "nothing");
        Path cut = Files.writeString(
                folder.resolve("cut"), "-----BEGIN EC PRIVATE KEY-----\nMHcC\n-----END EC PRIVATE KEY-----\n");
        Path wrong = Files.writeString(
                folder.resolve("wrong"), "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n");

        assertThatThrownBy(() -> Pem.certificates(folder.resolve("missing")))
                .hasMessageEndingWith("missing: no such file or directory");
        assertThatThrownBy(() -> Pem.certificates(text)).hasMessageEndingWith("text)");
        assertThatThrownBy(() -> Pem.certificates(wrong)).hasMessageEndingWith("wrong)");
        assertThatThrownBy(() -> Pem.privateKey(text, Pem.read(text), "")).hasMessageEndingWith("text)");
        assertThatThrownBy(() -> Pem.privateKey(cut, Pem.read(cut), "")).hasMessageEndingWith("cut)");
        assertThatThrownBy(() -> Pem.privateKey(file("encrypted-key"), Pem.read(file("encrypted-key")), ""))
                .hasMessageContaining("is encrypted");
    }

    private V2Client client(TlsFiles files) throws IOException {
        return client(files, server.getAddress().getPort());
    }

    private static V2Client client(TlsFiles files, int port) throws IOException {
        return client(files.context(), port);
    }

    private static V2Client client(SSLContext context, int port) {
        return new V2Client(
                List.of(Endpoint.parse("https://127.0.0.1:" + port)),
                Untimed.options().withTls(context));
    }

    private static TlsFiles files(String ca, String certificate, String key) {
        return new TlsFiles(Optional.of(file(ca)), Optional.of(file(certificate)), Optional.of(file(key)));
    }

    private static Path file(String name) {
        return resource(name + ".pem");
    }

    private static Path resource(String name) {
        try {
            return Path.of(TlsFilesTest.class.getResource("/tls/" + name).toURI());
        } catch (java.net.URISyntaxException e) {
            throw new AssertionError(e);
        }
    }
}
