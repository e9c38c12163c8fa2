package io.e3fx.app.ssh;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.OPENSSL;
import static io.e3fx.testkit.ExternalProgram.SSH;
import static io.e3fx.testkit.ExternalProgram.SSHD;
import static io.e3fx.testkit.ExternalProgram.SSH_KEYGEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.Certificates;
import io.e3fx.app.OneMember;
import io.e3fx.app.connect.ConnectForm;
import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.FormText;
import io.e3fx.app.session.Session;
import io.e3fx.app.session.check.CheckResult;
import io.e3fx.app.session.check.CheckStep;
import io.e3fx.app.session.check.ConnectionCheck;
import io.e3fx.app.session.connection.AddressMap;
import io.e3fx.app.session.connection.ConnectionFinding;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.connect.ClusterClients;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Tunnel;
import io.e3fx.client.tree.TreePath;
import io.e3fx.launcher.health.MemberFacts;
import io.e3fx.testkit.FreePorts;
import io.e3fx.testkit.Needs;
import io.e3fx.testkit.Writes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.testfx.util.WaitForAsyncUtils;

/** Tests SSH tunnels with the system's ssh, a real sshd, and real etcd with and without TLS. */
@Timeout(120)
@Needs({ETCD, OPENSSL, SSH, SSH_KEYGEN, SSHD})
@Tag("extended")
class SshTunnelIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static Sshd sshd;
    private static OneMember secure;
    private static OneMember plain;
    private static ConnectionSettings.Tls tls;

    private final List<SshPrompt> prompts = new CopyOnWriteArrayList<>();
    private volatile boolean cancels;
    private Path home;
    private Tunnels tunnels;

    @BeforeAll
    static void start(@TempDir Path folder, @TempDir Path server) throws Exception {
        sshd = new Sshd(server, 0);
        plain = OneMember.ofEtcd(folder.resolve("plain"));
        Certificates files = Certificates.in(folder.resolve("pki"));
        tls = ConnectionSettings.Tls.read(
                new TlsFiles(
                        Optional.of(files.file("ca.crt")),
                        Optional.of(files.file("client.crt")),
                        Optional.of(files.file("client.key"))),
                "");
        secure = OneMember.ofEtcdWithoutV2(folder.resolve("secure"), files);
        secure.awaitReady();
        plain.awaitReady();
    }

    @AfterAll
    static void stop() {
        sshd.close();
        plain.close();
        secure.close();
    }

    @BeforeEach
    void configure(@TempDir Path folder) throws IOException {
        home = folder;
        tunnels = new Tunnels(sshd.client(home), prompt -> {
            prompts.add(prompt);
            return cancels ? Optional.empty() : Optional.of(prompt.isHostKey() ? SshPrompt.YES : Sshd.PASSPHRASE);
        });
    }

    @AfterEach
    void closeTunnels() {
        tunnels.close();
    }

    @Test
    void logsInWithKeyFile() throws Exception {
        Path key = Files.copy(sshd.privateKey("plain"), home.resolve("my key"));
        var form =
                ConnectForm.of(plain.url(), '/').with(FormText.SSH, "stranger").with(FormText.SSH_KEY, key.toString());

        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(tunnelFailure(form.access(tunnels)).details()).contains("bad permissions");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        assertThat(check(form.access(tunnels)).isUsable()).isTrue();
    }

    @Test
    void listensOnASocketThatOnlyTheUserCanOpen() throws Exception {
        ConnectionSettings access = access("plain", secure.url());
        Path socket;
        try (var _ = access.hold()) {
            assertThat(check(access).failure()).isEmpty();
            socket = Path.of(listenAddress());
            assertThat(socket).isAbsolute();
            // The socket's own mode depends on the user's StreamLocalBindMask.
            assertThat(permissions(socket.resolveSibling("."))).isEqualTo("rwx------");
        }
        WaitForAsyncUtils.waitFor(60, TimeUnit.SECONDS, () -> !Files.exists(socket.getParent()));
    }

    /** The wrapper moves the socket to a missing folder, so that ssh cannot create it. */
    @ParameterizedTest
    @Tag("long")
    @CsvSource({"AddressFamily any", "AddressFamily inet6;ProxyCommand ssh -F CONFIG -W %h:%p plain"})
    void listensOnAPortIfSshCannotCreateTheSocket(String options) throws Exception {
        String wrapper = "for word; do shift; case $word in */socks) word=$word/missing;; esac;"
                + " set -- \"$@\" \"$word\"; done; exec \"$@\"";
        List<String> program = new ArrayList<>(List.of("sh", "-c", wrapper, "sh"));
        program.addAll(sshd.client(home));
        configureLaxHost(options);
        tunnels = new Tunnels(program, _ -> Optional.of(SshPrompt.YES));
        ConnectionSettings access = access("lax", secure.url());
        try (var _ = access.hold()) {
            assertThat(check(access).failure()).isEmpty();
            assertThat(listenAddress()).startsWith("127.0.0.1:");
        }
    }

    private void configureLaxHost(String options) throws IOException {
        Path config = home.resolve("config");
        String lines = options.replace(';', '\n').replace("CONFIG", config.toString());
        Files.writeString(config, "Host lax\n" + lines + "\n" + Files.readString(config));
    }

    private String listenAddress() {
        List<String> words =
                List.of(sshProcesses().getFirst().info().arguments().orElseThrow());
        return words.get(words.indexOf("-D") + 1);
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void promptsForUnknownHostKeyAndPassphrase() throws Exception {
        CheckResult result = check(access("locked", secure.url()));

        assertThat(result.isUsable()).as("%s", result).isTrue();
        assertThat(result.step(CheckStep.MEMBERS)).containsInstanceOf(CheckResult.Step.Passed.class);
        assertThat(prompts).extracting(SshPrompt::isHostKey).containsExactly(true, false);
        assertThat(prompts.getFirst().message()).contains(sshd.fingerprint()).doesNotContain("yes/no");
        assertThat(home.resolve("known_hosts")).content().startsWith("outer ");
    }

    @Test
    @Tag("long")
    void confirmsHostKeysOfJumpHostAndTarget() throws Exception {
        CheckResult result = check(access("inner", secure.url()));

        assertThat(result.isUsable()).as("%s", result).isTrue();
        assertThat(prompts).hasSize(2).allMatch(SshPrompt::isHostKey);
        assertThat(prompts.getFirst().text()).contains("'outer");
        assertThat(prompts.getLast().text()).contains("'inner");
    }

    @ParameterizedTest
    @CsvSource({"plain", "inner", "lax"})
    void rejectsChangedHostKeyWithoutPrompt(String host) throws Exception {
        Files.writeString(home.resolve("known_hosts"), "outer " + sshd.publicKey("plain"));

        TunnelFailure failure = tunnelFailure(access(host, secure.url()));

        assertThat(failure.kind()).isEqualTo(TunnelFailure.Kind.CHANGED_KEY);
        assertThat(failure.details()).contains("known_hosts:1");
        assertThat(prompts).isEmpty();
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({
        "ClearAllForwardings yes",
        "ForkAfterAuthentication yes",
        "RemoteCommand echo %Z",
        "LogVerbose *:*:*",
        "IgnoreUnknown UseKeychain;UseKeychain yes",
        "AddressFamily inet6;ProxyCommand ssh -F CONFIG -W %h:%p plain"
    })
    void overridesSshConfigOptionsThatWouldBreakTheTunnel(String options) throws Exception {
        configureLaxHost(options);

        CheckResult result = check(access("lax", secure.url()));

        assertThat(result.isUsable()).as("%s", result).isTrue();
    }

    @Test
    @Tag("long")
    void reportsRejectedLogin() throws Exception {
        assertThat(tunnelFailure(access("stranger", secure.url())).kind()).isEqualTo(TunnelFailure.Kind.DENIED);
    }

    @Test
    @Tag("long")
    void connectionCheckReportsHostnameMismatch() throws Exception {
        assertThat(check(access("plain", "https://localhost:" + secure.port())).failure())
                .contains(new ConnectionFinding.BadCertificate(
                        new CertificateProblem.WrongName("localhost", List.of("127.0.0.1"))));
    }

    @ParameterizedTest
    @Tag("long")
    @EnumSource(ApiVersion.class)
    void v2AndV3ClientsVerifyMemberHostname(ApiVersion api) throws Exception {
        ProcessTunnel tunnel = tunnels.to(new SshHost("plain"));
        try (var _ = tunnel.hold();
                ClusterClient client = client(api, "https://localhost:" + secure.port(), tunnel)) {
            assertThat(tunnel.open()).isEmpty();
            assertThatThrownBy(client::members)
                    .hasMessageContaining("TLS handshake failed")
                    .hasMessageContaining("localhost");
        }
    }

    @ParameterizedTest
    @Tag("long")
    @EnumSource(ApiVersion.class)
    void writesToHostNameThroughTunnel(ApiVersion api) throws Exception {
        ProcessTunnel tunnel = tunnels.to(new SshHost("plain"));
        try (var _ = tunnel.hold();
                ClusterClient client = client(api, "http://localhost:" + plain.port(), tunnel)) {
            assertThat(tunnel.open()).isEmpty();
            var _ = Writes.applied(client, create("/through/a"));
            assertThat(client.exists(TreePath.of("/through").range()).value()).isTrue();
        }
    }

    /**
     * The requests would succeed over a direct connection. So their failure proves that the client does not bypass the
     * tunnel.
     */
    @ParameterizedTest
    @Tag("long")
    @EnumSource(ApiVersion.class)
    void cancelledPromptBlocksRequestsAndFurtherPrompts(ApiVersion api) throws Exception {
        cancels = true;
        ProcessTunnel tunnel = tunnels.to(new SshHost("plain"));
        try (var _ = tunnel.hold()) {
            assertThat(tunnel.open().map(TunnelFailure::kind)).contains(TunnelFailure.Kind.CANCELLED);
            for (String url : List.of(plain.url(), secure.url())) {
                try (ClusterClient client = client(api, url, tunnel)) {
                    assertThatThrownBy(() -> Writes.applied(client, create("/direct")))
                            .isInstanceOf(UnavailableException.class);
                }
            }
            assertThat(prompts).hasSize(1);
            assertThat(home.resolve("known_hosts")).doesNotExist();

            cancels = false;
            assertThat(tunnel.open()).isEmpty();
        }
    }

    @Test
    @Tag("long")
    void sessionReconnectsThroughTunnelAndStopsSshOnClose() throws Exception {
        ConnectionSettings access = access("plain", secure.url()).with(ApiVersion.V3);
        BlockingQueue<ObservedCluster> polls = new LinkedBlockingQueue<>();
        try (Session session = new Session(
                access, _ -> {}, poll -> polls.add(poll.cluster()), _ -> {}, _ -> {}, new PasswordGuard.Sightings())) {
            assertThat(access.via().orElseThrow().open()).isEmpty();
            session.start();
            Optional<MemberFacts> facts = Optional.empty();
            while (facts.isEmpty()) {
                facts = polls.take().members().stream()
                        .findFirst()
                        .flatMap(session::facts)
                        .filter(known -> known.quotaBytes().isPresent());
            }
            assertThat(facts.get().certificates().server()).isPresent();
            assertThat(session.clusterId().orElseThrow()).contains(new SshHost("plain").digest());

            List<ProcessHandle> first = sshProcesses();
            sshd.dropConnections();
            first.getFirst().onExit().get();
            WaitForAsyncUtils.waitFor(
                    60,
                    TimeUnit.SECONDS,
                    () -> !sshProcesses().isEmpty()
                            && access.via().orElseThrow().failure().isEmpty());
            polls.clear();
            while (polls.take().members().stream()
                    .noneMatch(member -> member.observedState().isUp())) {
                assertThat(prompts).hasSize(1);
            }
            assertThat(prompts).hasSize(1);
        }
        WaitForAsyncUtils.waitFor(60, TimeUnit.SECONDS, () -> sshProcesses().isEmpty());
    }

    @Test
    @Tag("long")
    void sshExitsWhenTheAppIsKilled() throws Exception {
        Process app = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Holder.class.getName(),
                        home.resolve("config").toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertThat(app.inputReader().readLine()).isEqualTo("up");
            List<ProcessHandle> children = app.children().toList();
            assertThat(children).isNotEmpty();
            // Kill through the ProcessHandle, because Process.destroyForcibly would also close the pipes to the app.
            app.toHandle().destroyForcibly();
            // Wait for the children to exit. Check command() rather than isAlive(), which is still true for a zombie
            // process.
            WaitForAsyncUtils.waitFor(
                    60,
                    TimeUnit.SECONDS,
                    () -> children.stream()
                            .allMatch(child -> child.info().command().isEmpty()));
        } finally {
            app.destroyForcibly();
        }
    }

    @Test
    @Tag("long")
    void readsTlsFilesFromSshHostWithOneLogin(@TempDir Path server) throws Exception {
        Path key = Files.copy(tls.files().key().orElseThrow(), server.resolve("it's a $key"));
        try (Sshd host = new Sshd(server, 1)) {
            var _ = host.client(home);
            ConnectForm form = remote(key, ConnectForm.Location.SSH);
            ConnectionSettings access = form.access(tunnels);
            assertThat(prompts).extracting(SshPrompt::isHostKey).containsExactly(true, false);
            assertThat(check(access).failure()).isEmpty();
            assertThat(Connection.of(form).with(access).form()).isEqualTo(form);
            assertThat(server.resolve("sudo.log")).doesNotExist();

            assertThat(remote(key, ConnectForm.Location.SUDO).access(tunnels).tls())
                    .isPresent();
            assertThat(server.resolve("sudo.log")).content().contains("-n cat " + key);

            Path large = Files.write(server.resolve("large"), new byte[1024 * 1024 + 1]);
            for (Path file : List.of(server.resolve("missing"), large)) {
                assertThatThrownBy(() -> remote(file, ConnectForm.Location.SSH).access(tunnels))
                        .hasMessageContainingAll("UNREADABLE", file.toString());
            }
        }
    }

    @Test
    @Tag("long")
    void fetchesRenewedTlsFilesFromSshHost(@TempDir Path server) throws Exception {
        Path key = Files.copy(tls.files().key().orElseThrow(), server.resolve("key"));
        try (Sshd host = new Sshd(server, 1)) {
            var _ = host.client(home);
            ProcessTunnel tunnel =
                    tunnels.to(new Route.Ssh(new SshHost("plain"), new RemoteFiles(List.of(key.toString()), false)));
            try (var _ = tunnel.hold()) {
                assertThat(tunnel.open()).isEmpty();
                Files.writeString(key, "renewed");

                tunnel.fetchFilesAgain();

                assertThat(tunnel.open()).isEmpty();
                assertThat(tunnel.file(key.toString())).asString().isEqualTo("renewed");
            }
        }
    }

    @Test
    void tunnelCommandRestartsAfterExitAndStopsWhenReleased() throws Exception {
        int port = FreePorts.next();
        ConnectionSettings access = forwarded(
                port, "ssh -F %s/config -N -L 127.0.0.1:%d:127.0.0.1:%d lax".formatted(home, port, plain.port()));
        try (var _ = access.hold()) {
            assertThat(check(access).failure()).isEmpty();
            ProcessHandle first = sshProcesses().getFirst();
            first.destroy();
            WaitForAsyncUtils.waitFor(
                    60, TimeUnit.SECONDS, () -> sshProcesses().stream().anyMatch(next -> !next.equals(first)));
            assertThat(check(access).failure()).isEmpty();
        }
        WaitForAsyncUtils.waitFor(60, TimeUnit.SECONDS, () -> sshProcesses().isEmpty());
    }

    @Test
    void tunnelCommandFailsIfItsPortIsInUse() throws Exception {
        assertThat(tunnelFailure(forwarded(plain.port(), "cat")).kind()).isEqualTo(TunnelFailure.Kind.PORT_IN_USE);
    }

    @Test
    void tunnelCommandReportsWhyItFailed() throws Exception {
        assertThat(tunnelFailure(forwarded(FreePorts.next(), "WHY='no pod' printenv WHY"))
                        .details())
                .isEqualTo("no pod");
        assertThat(tunnelFailure(forwarded(FreePorts.next(), "/nonexistent")).kind())
                .isEqualTo(TunnelFailure.Kind.NO_COMMAND);
    }

    private static ConnectForm remote(Path key, ConnectForm.Location location) {
        return new ConnectForm(
                Map.of(
                        FormText.ADDRESSES,
                        secure.url(),
                        FormText.SSH,
                        "locked",
                        FormText.CA,
                        tls.files().trustedCa().orElseThrow().toString(),
                        FormText.CERTIFICATE,
                        tls.files().certificate().orElseThrow().toString(),
                        FormText.KEY,
                        key.toString()),
                ConnectForm.Passwords.NONE,
                TlsFiles.Check.ON,
                location,
                Set.of(),
                '/');
    }

    private ConnectionSettings forwarded(int port, String command) throws Exception {
        return ConnectForm.of("127.0.0.1:" + port, '/')
                .with(FormText.COMMAND, command)
                .access(tunnels);
    }

    /** Stands in for the app: opens a tunnel, then blocks on standard input. */
    static final class Holder {
        private Holder() {}

        public static void main(String[] arguments) throws Exception {
            ProcessTunnel tunnel = new Tunnels(List.of("ssh", "-F", arguments[0]), _ -> Optional.of(SshPrompt.YES))
                    .to(new SshHost("plain"));
            try (var _ = tunnel.hold()) {
                System.out.println(tunnel.open().map(TunnelFailure::toString).orElse("up"));
                var _ = System.in.read();
            }
        }
    }

    private List<ProcessHandle> sshProcesses() {
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains(home + "/config"))
                .toList();
    }

    private ConnectionSettings access(String host, String url) {
        return new ConnectionSettings(Endpoint.parseList(url), Optional.empty(), Optional.of(tls), AddressMap.NONE)
                .withTunnel(tunnels.to(new SshHost(host)));
    }

    private static ClusterClient client(ApiVersion api, String url, Tunnel tunnel) {
        return ClusterClients.open(
                api,
                Endpoint.parseList(url),
                ClientOptions.defaults()
                        .withLimits(ClientLimits.defaults().withTimeouts(TIMEOUT, TIMEOUT))
                        .withTls(tls.context())
                        .withTunnel(Optional.of(tunnel)));
    }

    private static Write create(String key) {
        return Write.create(TreePath.of(key).key(), Bytes.of("1"), new Ttl.Seconds(600));
    }

    private static CheckResult check(ConnectionSettings access) throws InterruptedException {
        return new ConnectionCheck(access, InstantSource.system(), _ -> {}).run();
    }

    private static TunnelFailure tunnelFailure(ConnectionSettings access) throws InterruptedException {
        return ((ConnectionFinding.Ssh) check(access).failure().orElseThrow()).failure();
    }
}
