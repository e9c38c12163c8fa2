package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
@Timeout(120)
class MemberFlagsIT {
    @TempDir
    private Path home;

    @AfterEach
    void stop() {
        var _ = CommandRun.of(home, "down");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            max-txn-ops=16                | write --NAME=VALUE
            -data-dir=x                   | each member needs its own value
            --peer-cert-file=x            | up --tls
            --max-txn-opz=16              | not defined
            --auth-token                  | needs an argument
            --election-timeout=1          | --heartbeat-interval[100ms]
            --bcrypt-cost=99              | from 4 to 31
            --auto-compaction-retention=x | is not valid
            --cipher-suites=NONE          | NONE
            """)
    void rejectsBadFlagBeforeCreatingTheCluster(String flag, String error) {
        CommandRun run = CommandRun.of(home, "up", "--detach", "--member-flag=" + flag, "--member-flag=--debug");

        assertThat(run.status()).isEqualTo(2);
        assertThat(run.err()).contains(error);
        assertThat(home.resolve("clusters/default")).doesNotExist();
    }

    @Test
    void memberFlagsCanBeStoredChangedAndRemoved() throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters/default"), 1);
        assertThat(up(
                                "--member-flag=--quota-backend-bytes=1000000",
                                "--member-flag=--pre-vote",
                                "--member-flag=--auto-compaction-retention=1h")
                        .out())
                .contains("--pre-vote has no effect");
        long pid = new KnownCluster(folder)
                .readStatus()
                .members()
                .getFirst()
                .state()
                .processId()
                .orElseThrow();
        assertThat(ProcessHandle.of(pid).orElseThrow().info().arguments().orElseThrow())
                .contains("--quota-backend-bytes=1000000");

        assertThat(up("--member-flag=--quota-backend-bytes=2000000", "--unset-member-flag=pre-vote")
                        .out())
                .contains("running members keep their current flags");
        assertThat(CommandRun.of(home, "down").status()).isZero();
        assertThat(CommandRun.of(home, "up", "--detach", "--fresh", "--yes", "--unset-member-flag=pre-vote")
                        .err())
                .contains("not a member flag of this cluster");

        assertThat(folder.resolve("etcd1.etcd")).exists();
        assertThat(CommandRun.of(home, "eject").out())
                .contains("--auto-compaction-retention=1h --quota-backend-bytes=2000000")
                .doesNotContain("=1000000", "pre-vote", "--auto-compaction-mode");
    }

    private CommandRun up(String... options) throws Exception {
        CommandRun run = CommandProcess.run(
                home,
                Stream.concat(Stream.of("up", "--detach"), Stream.of(options)).toArray(String[]::new));
        assertThat(run.status()).as("%s", run).isZero();
        return run;
    }
}
