package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.nio.file.Path;
import java.util.Map;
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
            --enable-v2=false             | through the v2 API
            -enable-v2=0                  | through the v2 API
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

    @Test
    void explicitEnableV2KeepsV2KeysOpenBesideV3Auth() throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters/default"), 1);
        up("--member-flag=--enable-v2");
        MemberLayout member = new KnownCluster(folder).readStatus().layout().member("etcd1");

        AuthIT.enableAuth(member, "v3");

        AuthIT.send(member, "PUT", "/v2/keys/open?value=1", "");
        assertThat(CommandRun.of(home, "status").out()).contains("the v2 keyspace is unprotected");
    }

    @Test
    void defragSaysIfAMemberHasFreedNothing() throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters/default"), 1);
        up();
        String url = new KnownCluster(folder).endpoints().getFirst().toString();
        Map<String, String> shell = Map.of("ETCDCTL_ENDPOINTS", url);
        CommandRun.untimed("x".repeat(1 << 20), shell, "etcdctl", "put", "a").assertStatus(0);
        CommandRun.untimed("", shell, "etcdctl", "defrag").assertStatus(0);
        assertThat(CommandRun.untimed("", shell, "etcdctl", "defrag").err()).contains("freed no disk space");

        CommandRun.untimed("", shell, "etcdctl", "del", "a").assertStatus(0);
        CommandRun.untimed("", shell, "etcdctl", "compaction", "3").assertStatus(0);

        assertThat(CommandRun.untimed("", shell, "etcdctl", "defrag"))
                .isEqualTo(new CommandRun(0, "Finished defragmenting etcd member[" + url + "]\n", ""));
    }

    @Test
    void helpOfNodeListsItsFlags() {
        CommandRun help = CommandRun.of(home, "help", "node");

        help.assertStatus(0);
        assertThat(help.out()).contains("--initial-cluster", "--enable-v2");
    }

    private CommandRun up(String... options) throws Exception {
        CommandRun run = CommandProcess.run(
                home,
                Stream.concat(Stream.of("up", "--detach"), Stream.of(options)).toArray(String[]::new));
        assertThat(run.status()).as("%s", run).isZero();
        return run;
    }
}
