package io.e3fx.launcher.cli;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.launcher.cli.eject.Quoting;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.launcher.cluster.spec.Security;
import io.e3fx.testkit.ExternalProgram;
import io.e3fx.testkit.Needs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests clusters with TLS and auth through the commands, real etcdctl and curl. */
@Timeout(300)
@Tag("long")
class SecureClusterIT {
    private static final String ETCDCTL = "etcdctl --dial-timeout 30s --command-timeout 30s ";

    @TempDir
    private Path home;

    @Test
    @Needs({ExternalProgram.CURL, ExternalProgram.ETCDCTL})
    void commandsAndRealClientsWorkWithGeneratedCredentials() throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters/default"), 1);
        try (LocalCluster cluster = open(folder, new Security(true, true))) {
            start(cluster);
            LocalAccess access = cluster.layout().access();
            assertThat(shell(ETCDCTL + "put a kept")).contains("OK");
            assertThat(shell("unset ETCDCTL_USER; " + ETCDCTL + "get a")).contains("permission denied");
            assertThat(curl(access, "/v2/keys/a -XPUT -d value=1")).contains("\"set\"");
            assertThat(curl(
                            new LocalAccess(folder, new Security(true, false), Optional.empty(), Optional.empty()),
                            "/v2/keys/a"))
                    .contains("Insufficient credentials");
            assertThat(shell("curl -s --cacert \"$ETCDCTL_CACERT\" $ETCDCTL_ENDPOINTS/version"))
                    .isEmpty();
            assertThat(run("logs")).doesNotContain("common name");
            for (int i = 0; i < 2; i++) {
                assertThat(
                                shell(
                                        "curl -s --cacert \"$ETCDCTL_CACERT\" --cert \"$ETCDCTL_CERT\" --key \"$ETCDCTL_KEY\""
                                                + " $ETCDCTL_ENDPOINTS/v3/auth/authenticate -d '{\"name\":\"root\",\"password\":\"'${ETCDCTL_USER#*:}'\"}'"))
                        .contains("\"token\"");
            }
            assertThat(run("logs")).containsOnlyOnce("a certificate with a common name");
            run("save", home.resolve("saved").toString());
            for (String api : List.of("2", "3")) {
                run("bench", "--api", api, "-l", "get", "-n", "1", "--rounds", "1", "--time", "100ms");
            }
            run("du");
            run("add");
            assertThat(run("ps", "--json") + run("eject") + run("logs"))
                    .contains("https://")
                    .doesNotContain(access.credentials().orElseThrow().password());
        }
        try (LocalCluster cluster = open(folder, Security.NONE)) {
            start(cluster);
            assertThat(shell(ETCDCTL + "get a")).contains("kept");
            assertThat(shell(run("env") + "ETCDCTL_API=3 " + ETCDCTL + "get a"))
                    .contains("kept")
                    .doesNotContain(cluster.layout()
                            .access()
                            .credentials()
                            .orElseThrow()
                            .password());
            assertThat(run("env", "--api", "2")).contains("ETCDCTL_USERNAME", "ETCDCTL_CA_FILE");
            Map<String, String> exported =
                    Map.of("E3FX_EXPORTED", "ETCDCTL_USER", "ETCDCTL_USER", "root:x", "ETCDCTL_CERT", "own");
            assertThat(CommandRun.of(exported, "env", "--unset").out())
                    .contains("unset ETCDCTL_USER")
                    .doesNotContain("CERT");
        }
    }

    @Test
    @Needs({ExternalProgram.CURL, ExternalProgram.ETCDCTL})
    void nextStartCompletesAuthSetupEvenIfRootUserExists() throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters/default"), 1);
        try (LocalCluster cluster = open(folder, new Security(false, true))) {
            Path marker = Files.createFile(new ClusterSecrets(cluster.layout().access()).authMarker());
            start(cluster);
            assertThat(shell("unset ETCDCTL_USER; " + ETCDCTL + "user add root --no-password"))
                    .contains("created");
            AuthIT.enableAuth(cluster.layout().members().getFirst(), "v2");
            Files.delete(marker);
        }
        assertThat(CommandRun.of(home, "eject").err()).contains("auth is not enabled yet");
        assertThatThrownBy(() -> open(folder, new Security(true, true))).hasMessageContaining("exists without --tls");

        try (LocalCluster cluster = open(folder, Security.NONE)) {
            start(cluster);
            assertThat(shell(ETCDCTL + "put a 1")).contains("OK");
            assertThat(shell("unset ETCDCTL_USER; " + ETCDCTL + "get a")).contains("user name is empty");
            assertThat(curl(new LocalAccess(folder, Security.NONE, Optional.empty(), Optional.empty()), "/v2/keys/"))
                    .contains("Insufficient credentials");
            assertThat(curl(cluster.layout().access(), "/e3fx/v1/admin/root -XPUT"))
                    .contains("requires the admin token");
        }
    }

    @Test
    void statusSaysWhetherMembersOutliveTheirOwner() throws Exception {
        try (LocalCluster cluster = open(ClusterFixture.prepare(home.resolve("clusters/default"), 1), Security.NONE)) {
            assertThat(CommandRun.of(home, "status").out()).contains("stops when it exits");
            cluster.keepRunning();
            assertThat(CommandRun.of(home, "status").out()).contains("keeps running when it exits");
        }
    }

    private static LocalCluster open(Path folder, Security security) throws Exception {
        return LocalCluster.open(folder, ClusterSpec.ANY.withSecurity(security), NodeRuntime.find(), _ -> {});
    }

    private static void start(LocalCluster cluster) throws Exception {
        cluster.start();
        cluster.awaitReady(TIMEOUT);
    }

    private String curl(LocalAccess access, String request) throws Exception {
        String login = access.security().auth()
                ? " --config " + Quoting.sh(access.curlConfig().toString())
                : "";
        return shell(access.curlTlsOptions().stream()
                .map(Quoting::sh)
                .collect(Collectors.joining(" ", "curl -sS ", login + " $ETCDCTL_ENDPOINTS" + request)));
    }

    private String shell(String command) throws Exception {
        Path script =
                Files.writeString(home.resolve("script"), run("env", "--api", "3") + "export no_proxy='*'\n" + command);
        Process process = new ProcessBuilder("sh", script.toString())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private String run(String... arguments) {
        CommandRun run = CommandRun.of(home, arguments);
        assertThat(run.status()).as(run.err()).isZero();
        return run.out();
    }
}
