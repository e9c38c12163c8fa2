package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.AuthRecord;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.StoppedCluster;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.Security;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the options that are rejected before a member starts. No machine has the documentation address 192.0.2.1. */
class ListenOptionsTest {
    /** The error of the check that follows that of the cluster's protection. */
    private static final String ALLOWED = "does not have that address";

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
        run.assertStatus(status);
        assertThat(home.resolve("clusters/default")).doesNotExist();
    }

    @Test
    void authThatWasEnabledLaterDoesNotAllowANewAddress() throws Exception {
        new AuthRecord(ClusterFixture.prepare(home.resolve("clusters/default"), 1)).set(true);

        assertThat(listen()).contains("with --auth");
        assertThat(listen("--auth")).contains(ALLOWED);
    }

    @Test
    void authThatIsSetUpAgainAllowsANewAddress() throws Exception {
        KnownCluster cluster = new KnownCluster(ClusterFixture.prepare(home.resolve("clusters/default"), 1));
        AuthRecord auth = new AuthRecord(cluster.folder());
        auth.set(true);
        assertThat(listen("--fresh", "--yes")).contains(ALLOWED);

        new ClusterSecrets(cluster.readStatus().layout().access()).markAuthEnabled();
        auth.set(true);
        assertThat(listen()).contains(ALLOWED);

        auth.set(false);
        assertThat(listen()).contains("with --auth");
        auth.set(true);
        assertThat(listen()).contains("with --auth");

        new StoppedCluster(cluster).wipe(StoppedCluster.Extent.DATA);
        assertThat(listen()).contains(ALLOWED);
    }

    @Test
    void storedAddressCanBeRepeatedAfterAuthWasDisabled() throws Exception {
        new AuthRecord(listeningCluster(new Security(false, true))).set(false);

        assertThat(listen()).contains(ALLOWED);
    }

    @Test
    void statusStillWarnsIfTheUserHasEnabledAuth() throws Exception {
        new AuthRecord(listeningCluster(Security.NONE)).set(true);

        CommandRun run = CommandRun.of(home, "status");

        assertThat(run.out() + run.err()).contains("unless you restrict guests yourself");
    }

    @Test
    void recreatingAListeningClusterCannotDropItsOnlyProtection() throws Exception {
        var _ = listeningCluster(new Security(true, false));

        CommandRun run = CommandRun.of(home, "up", "--fresh", "--yes", "--server-tls");

        assertThat(run.err()).contains("--server-tls admits every client");
        run.assertStatus(2);
    }

    private Path listeningCluster(Security security) throws Exception {
        ClusterSpec spec =
                ClusterSpec.ANY.withSecurity(security).withListen(Optional.of(ListenAddress.parse("192.0.2.1")));
        Path folder = ClusterFixture.prepare(home.resolve("clusters/default"), 1);
        ClusterFiles files = new ClusterFiles(folder);
        files.save(files.record().orElseThrow().with(ClusterSettings.NONE.changedBy(spec)));
        return folder;
    }

    private String listen(String... options) {
        Stream<String> line = Stream.concat(Stream.of("up", "--listen", "192.0.2.1"), Stream.of(options));
        return CommandRun.of(home, line.toArray(String[]::new)).err();
    }
}
