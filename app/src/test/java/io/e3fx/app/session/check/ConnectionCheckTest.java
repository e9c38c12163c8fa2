package io.e3fx.app.session.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.e3fx.app.session.connection.AddressMap;
import io.e3fx.app.session.connection.ConnectionFinding;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.Credentials;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Environment;
import io.e3fx.client.transport.GrpcChannel;
import io.e3fx.client.transport.HttpChannel;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.pem.Pem;
import io.e3fx.testkit.FreePorts;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class ConnectionCheckTest {

    private static final char[] PASSWORD = "changeit".toCharArray();

    @TempDir
    Path folder;

    private final List<CheckResult> reported = new ArrayList<>();
    private HttpServer server;

    @AfterEach
    void stop() {
        if (server != null) {
            server.stop(0);
        }
    }

    @Test
    void unknownHostFailsDnsStep() throws Exception {
        CheckResult result = check(ConnectionSettings.of(Endpoint.parseList("http://no-such-host.invalid:1")));
        assertThat(result.failure()).contains(new ConnectionFinding.UnknownHost("no-such-host.invalid"));
        assertThat(result.step(CheckStep.TCP)).isEmpty();
        assertThat(result.next()).isEmpty();
    }

    @Test
    void closedPortFailsTcpStep() throws Exception {
        int port = FreePorts.next();
        CheckResult result = check(ConnectionSettings.of(Endpoint.parseList("http://127.0.0.1:" + port)));
        assertThat(result.failure()).contains(new ConnectionFinding.Refused("127.0.0.1:" + port));
    }

    @Test
    void reportsOnlyATimeoutAsATimeout() throws Exception {
        assertThat(findingOf(new SocketTimeoutException())).contains(new ConnectionFinding.NoResponse("127.0.0.1:1"));
        for (IOException failure : List.of(
                new NoRouteToHostException("No route to host"),
                new SocketException("Operation not permitted"),
                new ConnectException("Network is unreachable"))) {
            assertThat(findingOf(failure))
                    .contains(new ConnectionFinding.NotConnected("127.0.0.1:1", failure.getMessage()));
        }
    }

    private Optional<ConnectionFinding> findingOf(IOException failure) throws Exception {
        Environment.Network failing = new SlowNetwork() {
            @Override
            public Socket connect(Endpoint member, Duration timeout) throws IOException {
                throw failure;
            }
        };
        return check(ConnectionSettings.of(Endpoint.parseList("http://127.0.0.1:1"))
                        .withEnvironment(new Environment(Scheduler.SYSTEM, Optional.of(failing))))
                .failure();
    }

    @Test
    void healthyMemberPassesAllSteps() throws Exception {
        start(plain());
        serve(Map.of());
        CheckResult result = check(ConnectionSettings.of(List.of(endpoint("http"))));
        assertThat(result.isUsable()).isTrue();
        assertThat(result.step(CheckStep.TLS)).contains(new CheckResult.Step.Skipped());
        assertThat(reported).hasSize(CheckStep.values().length);
        assertThat(result.steps().values()).noneMatch(step -> step instanceof CheckResult.Step.Warned);
    }

    @Test
    void reportsPlaintextServerAtHttpsUrl() throws Exception {
        start(plain());
        serve(Map.of());
        assertThat(check(ConnectionSettings.of(List.of(endpoint("https")))).failure())
                .contains(new ConnectionFinding.PlainServer("127.0.0.1:" + port()));
    }

    @Test
    void reportsTlsServerAtHttpUrl() throws Exception {
        start(secure(keyStore("ip:127.0.0.1", 0, 10), false));
        serve(Map.of());
        CheckResult result = check(ConnectionSettings.of(List.of(endpoint("http"))));
        assertThat(result.failure()).contains(new ConnectionFinding.TlsServer("127.0.0.1:" + port()));
        assertThat(result.step(CheckStep.TCP).orElseThrow()).isInstanceOf(CheckResult.Step.Passed.class);
    }

    @Test
    void reportsIssuerOfUntrustedCertificate() throws Exception {
        start(secure(keyStore("ip:127.0.0.1", 0, 10), false));
        serve(Map.of());
        assertThat(check(ConnectionSettings.of(List.of(endpoint("https")))).failure())
                .contains(new ConnectionFinding.BadCertificate(new CertificateProblem.Untrusted("CN=our test")));
    }

    @Test
    void acceptsTrustedCertificateWithMatchingName() throws Exception {
        KeyStore keys = keyStore("ip:127.0.0.1", 0, 10);
        start(secure(keys, false));
        serve(Map.of());
        CheckResult result = check(trusting(keys));
        assertThat(result.failure()).isEmpty();
        assertThat(result.isUsable()).isTrue();
    }

    @Test
    void reportsCertificateNamesOnHostnameMismatch() throws Exception {
        KeyStore keys = keyStore("dns:etcd.example.org", 0, 10);
        start(secure(keys, false));
        serve(Map.of());
        assertThat(check(trusting(keys)).failure())
                .contains(new ConnectionFinding.BadCertificate(
                        new CertificateProblem.WrongName("127.0.0.1", List.of("etcd.example.org"))));
    }

    @Test
    void acceptsCertificateForTheServerName() throws Exception {
        KeyStore keys = keyStore("dns:etcd.example.org", -1, 10);
        start(secure(keys, false));
        serve(Map.of());
        Optional<Path> ca = trusting(keys).tls().orElseThrow().files().trustedCa();
        var files = new TlsFiles(
                ca,
                Optional.empty(),
                Optional.empty(),
                TlsFiles.Check.ON,
                Optional.of("etcd.example.org"),
                TlsFiles.Source.LOCAL);
        var named = new ConnectionSettings(
                List.of(endpoint("https")),
                Optional.empty(),
                Optional.of(ConnectionSettings.Tls.read(files, "")),
                AddressMap.NONE);

        assertThat(check(named).failure()).isEmpty();
    }

    @Test
    void reportsExpiredCertificateWithDate() throws Exception {
        KeyStore keys = keyStore("ip:127.0.0.1", -20, 10);
        start(secure(keys, false));
        serve(Map.of());
        assertThat(check(ConnectionSettings.of(List.of(endpoint("https")))).failure())
                .hasValueSatisfying(finding -> assertThat(finding)
                        .isInstanceOfSatisfying(
                                ConnectionFinding.BadCertificate.class,
                                bad -> assertThat(bad.problem().text()).contains("expired on")));
    }

    @Test
    void reportsMissingClientCertificate() throws Exception {
        KeyStore keys = keyStore("ip:127.0.0.1", 0, 10);
        start(secure(keys, true));
        serve(Map.of());
        assertThat(check(trusting(keys)).failure())
                .contains(new ConnectionFinding.BadCertificate(new CertificateProblem.ClientRejected()));

        Environment slow = new Environment(Scheduler.SYSTEM, Optional.of(new SlowNetwork()));
        assertThat(check(trusting(keys).withEnvironment(slow)).failure())
                .contains(new ConnectionFinding.BadCertificate(new CertificateProblem.ClientRejected()));
    }

    @Test
    void reportsHttp1OnlyProxy() throws Exception {
        start(plain());
        respond(Map.of(), "/version", "{\"etcdserver\":\"3.5.30\",\"etcdcluster\":\"3.5.0\"}");

        CheckResult result = check(ConnectionSettings.of(List.of(endpoint("http"))));

        assertThat(result.failure()).contains(new ConnectionFinding.NoGrpc("3.5.30"));
        assertThat(result.step(CheckStep.VERSION).orElseThrow()).isInstanceOf(CheckResult.Step.Passed.class);
    }

    @Test
    void skipsAnAddressThatIsDown() throws Exception {
        start(plain());
        serve(Map.of());
        Endpoint down = Endpoint.parse("127.0.0.1:" + FreePorts.next());

        CheckResult result = check(ConnectionSettings.of(List.of(down, endpoint("http"))));

        assertThat(result.isUsable()).as("%s", result).isTrue();
        assertThat(result.steps().values()).noneMatch(step -> step instanceof CheckResult.Step.Warned);
    }

    @Test
    void reportsEachAddressIfNoneWorks() throws Exception {
        start(secure(keyStore("ip:127.0.0.1", 0, 10), false));
        Endpoint down = Endpoint.parse("127.0.0.1:" + FreePorts.next());

        CheckResult result = check(ConnectionSettings.of(List.of(down, endpoint("https"))));

        assertThat(result.step(CheckStep.TLS)).containsInstanceOf(CheckResult.Step.Failed.class);
        assertThat(result.failure())
                .contains(new ConnectionFinding.NoAddress(Map.of(
                        down,
                        new ConnectionFinding.Refused(down.authority()),
                        endpoint("https"),
                        new ConnectionFinding.BadCertificate(new CertificateProblem.Untrusted("CN=our test")))));
        assertThat(((ConnectionFinding.NoAddress) result.failure().orElseThrow())
                        .findings()
                        .keySet())
                .containsExactly(endpoint("https"), down);
    }

    @Test
    void reportsNonEtcdServer() throws Exception {
        start(plain());
        assertThat(check(ConnectionSettings.of(List.of(endpoint("http")))).failure())
                .hasValueSatisfying(finding -> assertThat(finding).isInstanceOf(ConnectionFinding.NotEtcd.class));
    }

    @Test
    void reportsMissingOrWrongCredentials() throws Exception {
        start(plain());
        serve(Map.of("/v2/keys/", 401));
        ConnectionSettings nobody = ConnectionSettings.of(List.of(endpoint("http")));
        assertThat(check(nobody).failure()).contains(new ConnectionFinding.NeedsUser());
        ConnectionSettings somebody = new ConnectionSettings(
                nobody.endpoints(), Optional.of(new Credentials("ada", "x")), Optional.empty(), AddressMap.NONE);
        assertThat(check(somebody).failure()).contains(new ConnectionFinding.WrongUser("ada", "/"));
    }

    @Test
    void suggestsNoAddressMappingForMemberReachableAtEnteredAddress() throws Exception {
        start(plain());
        serve(Map.of(), "http://127.0.0.1:1");

        assertThat(check(ConnectionSettings.of(List.of(endpoint("http")))).step(CheckStep.MEMBERS))
                .containsInstanceOf(CheckResult.Step.Passed.class);
    }

    @Test
    void suggestsAddressMappingForUnreachableMember() throws Exception {
        start(plain());
        serve(Map.of());
        server.removeContext("/v2/members");
        respond(Map.of(), "/v2/members", """
                {"members":[{"id":"a1","name":"one","peerURLs":["http://one:2380"],"clientURLs":["http://0.0.0.0:1"]},
                {"id":"b2","name":"two","peerURLs":["http://two:2380"],"clientURLs":["http://0.0.0.0:1"]}]}""");

        CheckResult result = check(ConnectionSettings.of(List.of(endpoint("http"))));

        assertThat(result.isUsable()).isTrue();
        assertThat(result.step(CheckStep.MEMBERS).orElseThrow())
                .isInstanceOfSatisfying(
                        CheckResult.Step.Warned.class,
                        warned -> assertThat(warned.finding())
                                .isEqualTo(new ConnectionFinding.MembersUnreachable(
                                        List.of(new ConnectionFinding.UnreachableMember(
                                                "two", Endpoint.parse("0.0.0.0:1"), Endpoint.parse("127.0.0.1:1"))))));
    }

    /**
     * Simulates a 500 ms round trip without actually waiting. A read whose timeout is below 500 ms times out at once.
     * After such a timeout, writes are dropped, as if the server had rejected the connection before they arrived.
     */
    private static class SlowNetwork implements Environment.Network {
        @Override
        public Socket connect(Endpoint member, Duration timeout) throws IOException {
            return new Socket(member.host(), member.port()) {
                private boolean hasTimedOut;

                @Override
                public InputStream getInputStream() throws IOException {
                    return new FilterInputStream(super.getInputStream()) {
                        @Override
                        public int read(byte[] bytes, int offset, int length) throws IOException {
                            if (getSoTimeout() < 500) {
                                hasTimedOut = true;
                                throw new SocketTimeoutException();
                            }
                            return super.read(bytes, offset, length);
                        }
                    };
                }

                @Override
                public OutputStream getOutputStream() throws IOException {
                    return new FilterOutputStream(super.getOutputStream()) {
                        @Override
                        public void write(byte[] bytes, int offset, int length) throws IOException {
                            if (!hasTimedOut) {
                                out.write(bytes, offset, length);
                            }
                        }
                    };
                }
            };
        }

        @Override
        public HttpChannel http() {
            throw new AssertionError("the TLS step passed");
        }

        @Override
        public GrpcChannel grpc() {
            throw new AssertionError("the TLS step passed");
        }
    }

    private CheckResult check(ConnectionSettings access) throws InterruptedException {
        reported.clear();
        return new ConnectionCheck(access, InstantSource.system(), reported::add).run();
    }

    private void start(HttpServer made) {
        server = made;
        server.start();
    }

    private int port() {
        return server.getAddress().getPort();
    }

    private Endpoint endpoint(String scheme) {
        return Endpoint.parse(scheme + "://127.0.0.1:" + port());
    }

    private void serve(Map<String, Integer> statuses) {
        serve(
                statuses,
                endpoint(server instanceof HttpsServer ? "https" : "http").toString());
    }

    private void serve(Map<String, Integer> statuses, String advertised) {
        respond(statuses, "/version", "{\"etcdserver\":\"2.3.8\",\"etcdcluster\":\"2.3.0\"}");
        respond(statuses, "/v2/keys/", "");
        respond(
                statuses,
                "/v2/members",
                "{\"members\":[{\"id\":\"a1\",\"name\":\"one\",\"peerURLs\":[\"http://127.0.0.1:2\"],\"clientURLs\":[\""
                        + advertised
                        + "\"]}]}");
        respond(
                statuses,
                "/v2/stats/self",
                "{\"name\":\"one\",\"id\":\"a1\",\"state\":\"StateLeader\",\"startTime\":\"2026-01-01T00:00:00Z\",\"leaderInfo\":{\"leader\":\"a1\",\"uptime\":\"1s\",\"startTime\":\"2026-01-01T00:00:00Z\"},\"recvAppendRequestCnt\":0,\"sendAppendRequestCnt\":0}");
    }

    private void respond(Map<String, Integer> statuses, String path, String body) {
        server.createContext(path, exchange -> {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            boolean isHead = exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(
                    statuses.getOrDefault(path, 200), isHead || bytes.length == 0 ? -1 : bytes.length);
            if (!isHead) {
                exchange.getResponseBody().write(bytes);
            }
            exchange.close();
        });
    }

    private static HttpServer plain() throws IOException {
        return HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    }

    private static HttpServer secure(KeyStore keys, boolean needsClientAuth) throws Exception {
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), trust(keys).getTrustManagers(), null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters ssl = context.getDefaultSSLParameters();
                ssl.setNeedClientAuth(needsClientAuth);
                parameters.setSSLParameters(ssl);
            }
        });
        return server;
    }

    private ConnectionSettings trusting(KeyStore keys) throws Exception {
        Path ca = folder.resolve("ca.pem");
        Pem.writeCertificate(ca, keys.getCertificate("it").getEncoded());
        TlsFiles files = new TlsFiles(Optional.of(ca), Optional.empty(), Optional.empty());
        return new ConnectionSettings(
                List.of(endpoint("https")),
                Optional.empty(),
                Optional.of(ConnectionSettings.Tls.read(files, "")),
                AddressMap.NONE);
    }

    private static TrustManagerFactory trust(KeyStore keys) throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("it", keys.getCertificate("it"));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        return trust;
    }

    /** Creates a self-signed certificate with the JDK's keytool. */
    private KeyStore keyStore(String name, int startsInDays, int days) throws Exception {
        Path file = folder.resolve("keys.p12");
        Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
        assumeTrue(Files.isExecutable(keytool), "there is no keytool");
        Process made = new ProcessBuilder(Stream.of(
                                keytool.toString(),
                                "-genkeypair",
                                "-keystore",
                                file.toString(),
                                "-storepass",
                                "changeit",
                                "-alias",
                                "it",
                                "-keyalg",
                                "EC",
                                "-dname",
                                "CN=our test",
                                "-ext",
                                "san=" + name,
                                "-startdate",
                                (startsInDays - 1) + "d",
                                "-validity",
                                Integer.toString(days + 1))
                        .toList())
                .redirectErrorStream(true)
                .start();
        String output = new String(made.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(made.waitFor()).as(output).isZero();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (var in = Files.newInputStream(file)) {
            keys.load(in, PASSWORD);
        }
        return keys;
    }
}
