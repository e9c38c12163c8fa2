package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.AuthRecord;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.Security;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the options that are rejected before a member starts. No machine has the documentation address 192.0.2.1. */
class ListenOptionsTest {
    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        up --listen 192.0.2.1 | 2 | --auth or --tls, or accept that with --insecure
        run --listen 192.0.2.1 true | 2 | --auth or --tls, or accept that with --insecure
        up --listen 192.0.2.1 --server-tls | 2 | --server-tls admits every client
        up --insecure | 2 | --insecure needs --listen
        up --tls --server-tls | 2 | exclude each other
        up --listen localhost | 2 | not an IP address
        up --listen 192.0.2.1 --auth | 1 | this machine does not have that address
        run --listen 192.0.2.1 --insecure true | 125 | this machine does not have that address
        """)
    void rejectsOptionsAndCreatesNoCluster(String line, int status, String message) {
        CommandRun run = CommandRun.of(home, line.split(" "));

        assertThat(run.err()).contains(message);
        assertThat(run.status()).isEqualTo(status);
        assertThat(home.resolve("clusters/default")).doesNotExist();
    }

    @Test
    void authThatWasEnabledLaterDoesNotAllowANewAddress() throws Exception {
        new AuthRecord(ClusterFixture.prepare(home.resolve("clusters/default"), 1)).set(true);

        assertThat(CommandRun.of(home, "up", "--listen", "192.0.2.1").err()).contains("with --auth");
        assertThat(CommandRun.of(home, "up", "--listen", "192.0.2.1", "--auth").err())
                .contains("does not have that address");
    }

    @Test
    void recreatingAListeningClusterCannotDropItsOnlyProtection() throws Exception {
        ClusterSpec spec = ClusterSpec.ANY
                .withSecurity(new Security(true, false))
                .withListen(Optional.of(ListenAddress.parse("192.0.2.1")));
        new ClusterFiles(Files.createDirectories(home.resolve("clusters/default")))
                .save(ClusterRecord.bootstrap(ClusterSpec.defaultPorts()).with(ClusterSettings.NONE.changedBy(spec)));

        CommandRun run = CommandRun.of(home, "up", "--fresh", "--yes", "--server-tls");

        assertThat(run.err()).contains("--server-tls admits every client");
        assertThat(run.status()).isEqualTo(2);
    }
}
