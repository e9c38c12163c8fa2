package io.e3fx.launcher.cli;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Role;
import io.e3fx.client.auth.User;
import io.e3fx.client.tls.TlsContext;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.testkit.Needs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests ctl with {@code ETCDCTL_API=3} on real etcd, in setups where the JSON gateway cannot be used. */
@Needs(ETCD)
@Tag("extended")
class CtlGrpcIT {

    private static final CommandRun OK = new CommandRun(0, "OK\n", "");

    private final Map<String, String> environment = new HashMap<>(Map.of("ETCDCTL_API", "3"));
    private final List<Process> started = new ArrayList<>();
    private final List<Integer> ports = ClusterFixture.freePorts(2);

    @TempDir
    private Path folder;

    @BeforeEach
    void setTimeouts() {
        environment.put("ETCDCTL_COMMAND_TIMEOUT", "30s");
        environment.put("ETCDCTL_DIAL_TIMEOUT", "30s");
    }

    @AfterEach
    void stop() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void worksWithoutTheGateway() throws Exception {
        startEtcd("http", "--enable-grpc-gateway=false");

        assertThat(ctl("put a b")).isEqualTo(OK);
        assertThat(ctl("get a").out()).isEqualTo("a\nb\n");
    }

    @Test
    void authenticatesWithClientCertificate() throws Exception {
        environment.put("ETCDCTL_CACERT", pem("ca"));
        environment.put("ETCDCTL_CERT", pem("client-ec"));
        environment.put("ETCDCTL_KEY", pem("client-ec-key"));
        startEtcd(
                "https",
                "--cert-file=" + pem("server"),
                "--key-file=" + pem("server-key"),
                "--trusted-ca-file=" + pem("ca"),
                "--client-cert-auth");
        for (String command : List.of(
                "user add root:secret",
                "user add client-ec --no-password",
                "role add team",
                "role grant-permission team readwrite team/ --prefix",
                "user grant-role client-ec team",
                "auth enable")) {
            assertThat(ctl(command).err()).as(command).isEmpty();
        }

        assertThat(ctl("put team/a b")).isEqualTo(OK);
        assertThat(ctl("put other b")).isEqualTo(new CommandRun(1, "", "Error: etcdserver: permission denied\n"));

        Accounts own = accountsWithCertificate();
        assertThat(own.users()).containsExactly(new User("client-ec", List.of("team")));
        assertThat(own.roles()).extracting(Role::name).containsExactly("team");
        assertThat(ctl("--user=root:secret user delete client-ec").status()).isZero();
        assertThat(accountsWithCertificate().scope()).isEqualTo(Accounts.Scope.NONE);
    }

    private Accounts accountsWithCertificate() throws Exception {
        TlsContext tls = new TlsFiles(
                        Optional.of(Path.of(pem("ca"))),
                        Optional.of(Path.of(pem("client-ec"))),
                        Optional.of(Path.of(pem("client-ec-key"))))
                .context("");
        ClientOptions options = ClientOptions.defaults().withTls(tls).withCertificateUser(tls::commonName);
        try (V3Client client =
                new V3Client(List.of(Endpoint.parse("https://127.0.0.1:" + ports.getFirst())), options)) {
            return client.accounts().read();
        }
    }

    @Test
    void grantLeavesOneEntryForARangeThatSharesItsStart() throws Exception {
        startEtcd("http");
        for (String command : List.of(
                "role add r",
                "role grant-permission r readwrite a/",
                "role grant-permission r readwrite a/ --prefix",
                "role grant-permission r readwrite a/ --prefix")) {
            assertThat(ctl(command).err()).as(command).isEmpty();
        }
        assertThat(ctl("role get r -w json").out()).containsOnlyOnce("range_end");

        assertWarns(
                ctl("role grant-permission r read a/ --prefix"),
                "Role r updated",
                "was READWRITE and is now only READ");
        assertThat(ctl("role get r -w json").out())
                .containsOnlyOnce("range_end")
                .containsOnlyOnce("permType");
    }

    @Test
    void warnsOfSurprisingAuthChanges() throws Exception {
        startEtcd("http", "--bcrypt-cost=4");
        for (String command : List.of(
                "user add root --no-password",
                "user add ann:pw",
                "user grant-role ann root",
                "role add r",
                "role grant-permission r read a/ --prefix")) {
            assertThat(ctl(command).err()).as(command).isEmpty();
        }

        assertWarns(
                ctl("role grant-permission r write a/ --prefix"), "Role r updated", "was READ and is now only WRITE");
        assertWarns(ctl("role grant-permission r read a/* --prefix"), "Role r updated", "takes * literally");
        assertWarns(ctl("auth enable"), "Authentication Enabled", "only with a client certificate");
        assertWarns(changePasswordAsAnn("root"), "Password updated", "etcd ignored the password");
        assertThat(changePasswordAsAnn("ann")).isEqualTo(new CommandRun(0, "Password updated\n", ""));
    }

    private CommandRun changePasswordAsAnn(String user) throws Exception {
        return CommandRun.onTerminal(
                environment, "new\n", "etcdctl", "--user=ann:pw", "user", "passwd", user, "--interactive=false");
    }

    private static void assertWarns(CommandRun run, String output, String warning) {
        assertThat(run.status()).as(run.err()).isZero();
        assertThat(run.out()).isEqualTo(output + "\n");
        assertThat(run.err()).contains(warning);
    }

    @Test
    @Tag("long")
    void otherCommandsTakeTheConnectionOptionsOfEtcdctl() throws Exception {
        environment.put("ETCDCTL_CACERT", pem("ca"));
        startEtcd("https", "--cert-file=" + pem("server"), "--key-file=" + pem("server-key"));
        String flags = " --endpoints=:" + ports.getFirst()
                + " --insecure-transport=false --insecure-skip-tls-verify --user=root";
        String bench = "bench --load=put --connections=1 --rounds=1 --time=10ms";
        assertThat(run(bench + flags + ":ignored").status()).isZero();
        for (String command : List.of("put a b", "user add root:se:cret", "auth enable")) {
            assertThat(ctl(command).status()).as(command).isZero();
        }
        environment.remove("ETCDCTL_CACERT");
        environment.put("ETCDCTL_PASSWORD", "stale");
        Path file = folder.resolve("keys.json");

        for (String command : List.of("export " + file, "import " + file, "du", bench, "etcdctl get a")) {
            CommandRun run = run(command + flags + " --password=se:cret");
            assertThat(run.status()).as(command + run.err()).isZero();
        }
        assertThat(run("du" + flags + ":se:cret").status()).isZero();
        assertThat(run("du" + flags).err()).contains("password");
        environment.remove("ETCDCTL_PASSWORD");
        assertThat(CommandRun.onTerminal(environment, "se:cret\n", ("du --json" + flags).split(" "))
                        .out())
                .startsWith("{");
    }

    @Test
    @Tag("long")
    void variablesMeantForAnotherClusterDoNotSwitchTlsOn() throws Exception {
        startEtcd("http");
        String endpoints = " --endpoints=127.0.0.1:" + ports.getFirst();
        environment.put("ETCDCTL_INSECURE_SKIP_TLS_VERIFY", "true");
        environment.put("ETCDCTL_COMMAND_TIMEOUT", "0");
        assertThat(run("du" + endpoints).status()).isZero();

        environment.put("ETCDCTL_CACERT", pem("ca"));
        assertThat(run("bench --load=put --connections=1 --rounds=1 --time=10ms" + endpoints)
                        .status())
                .isZero();
    }

    /** Uses a separate process, so that names resolve from a hosts file and JVM warnings are visible. */
    @Test
    @Tag("long")
    void writeSkipsEndpointWithUnknownHost() throws Exception {
        startEtcd("http");
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
        String endpoints = "--endpoints=gone.invalid:" + ports.getFirst() + ",127.0.0.1:" + ports.getFirst();
        ProcessBuilder builder = CommandProcess.builder(folder, "ctl", endpoints, "put", "a", "b")
                .redirectErrorStream(true);
        builder.command().add(1, "-Djdk.net.hosts.file=" + hosts);
        builder.environment().putAll(environment);
        Process put = builder.start();
        started.add(put);

        assertThat(put.getInputStream()).asString(StandardCharsets.UTF_8).isEqualToNormalizingNewlines("OK\n");
        assertThat(put.waitFor()).isZero();
    }

    private void startEtcd(String scheme, String... flags) throws Exception {
        String client = scheme + "://127.0.0.1:" + ports.get(0);
        String peer = "http://127.0.0.1:" + ports.get(1);
        ProcessBuilder builder = new ProcessBuilder(
                        ETCD.path(),
                        "--data-dir=" + folder.resolve("data"),
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=default=" + peer)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile());
        builder.command().addAll(List.of(flags));
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD"));
        started.add(builder.start());
        environment.put("ETCDCTL_ENDPOINTS", client);
        ClusterFixture.await(
                "etcd is healthy",
                ClusterFixture.TIMEOUT,
                () -> ctl("endpoint health").status() == 0);
    }

    private CommandRun ctl(String arguments) {
        return run("ctl " + arguments);
    }

    private CommandRun run(String arguments) {
        return CommandRun.of(environment, arguments.split(" "));
    }

    private static String pem(String name) {
        return Path.of("client/src/test/resources/tls", name + ".pem")
                .toAbsolutePath()
                .toString();
    }
}
