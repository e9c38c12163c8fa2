package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the commands make of their connection options before they connect. {@code CtlGrpcIT} connects. */
class ConnectionFlagsTest {
    private final String other = "127.0.0.1:" + ClusterFixture.freePorts(1).getFirst();

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(strings = {"import keys.json", "export keys.json", "du --json", "bench"})
    void stopsIfOnlyTheVariableNamesACluster(String line) throws Exception {
        ClusterFixture.prepare(home.resolve("clusters/default"), 1);

        CommandRun run = run(other, line);

        assertThat(run.err())
                .startsWith("e3fx: ETCDCTL_ENDPOINTS (" + other + ") does not name the local cluster 'default'")
                .contains("--endpoints", "--cluster default");
        run.assertStatus(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "import keys.json default",
                "export keys.json -c default",
                "du default",
                "bench default",
                "doctor --json"
            })
    void warnsIfTheVariableNamesAnotherCluster(String line) throws Exception {
        ClusterFixture.prepare(home.resolve("clusters/default"), 1);

        CommandRun run = run(other, line);

        assertThat(run.err())
                .startsWith("e3fx: warning: ETCDCTL_ENDPOINTS (" + other + ") is ignored")
                .contains("local cluster 'default'", "--endpoints");
        assertThat(run.out()).doesNotContain("ETCDCTL_ENDPOINTS");
    }

    @Test
    void doesNotWarnIfTheVariableNamesTheLocalCluster() throws Exception {
        KnownCluster local = new KnownCluster(ClusterFixture.prepare(home.resolve("clusters/default"), 1));

        assertThat(run("localhost:" + local.endpoints().getFirst().port(), "du").err())
                .startsWith("e3fx: cluster 'default' is not running");
    }

    @Test
    void warnsIfTheOptionOverridesTheVariable() {
        String used = "127.0.0.1:" + ClusterFixture.freePorts(1).getFirst();

        assertThat(run(other, "du --endpoints " + used).err()).contains(other + ") is ignored, because --endpoints");
        assertThat(run(used, "du --endpoints " + used).err()).doesNotContain("ignored");
    }

    @Test
    void doesNotPrintAPasswordInTheVariable() {
        assertThat(run("http://root:secret@" + other, "du").err())
                .contains("ETCDCTL_ENDPOINTS does not name")
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource({
        "--timeout=0s, --command-timeout must be positive",
        "--command-timeout=soon, --command-timeout: invalid duration",
        "--dial-timeout=0s, --dial-timeout must be positive"
    })
    void rejectsInvalidTimeouts(String option, String message) {
        CommandRun run = run("", "du " + option);

        assertThat(run.err()).startsWith("e3fx du: " + message);
        run.assertStatus(2);
    }

    private CommandRun run(String variable, String line) {
        return CommandRun.of(Map.of("E3FX_HOME", home.toString(), "ETCDCTL_ENDPOINTS", variable), line.split(" "));
    }
}
