package io.e3fx.launcher.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cli.CommandProcess;
import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cluster.AwkwardFolder;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the commands report members that fail to start. */
@Timeout(300)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "expects POSIX exit statuses")
@Tag("long")
class FailedMemberIT {

    @TempDir(factory = AwkwardFolder.class)
    private Path home;

    private Path folder;

    @BeforeEach
    void prepare() throws Exception {
        folder = ClusterFixture.prepare(home.resolve("clusters").resolve("default"));
    }

    @AfterEach
    void stop() {
        CommandRun.of(home, "down");
    }

    @Test
    void clusterStartsWithCorruptMemberAndWipeRepairsThatMember() throws Exception {
        assertThat(CommandProcess.run(home, "up", "--detach").status()).isZero();
        ClusterFixture.fillLog(
                new ClusterHome(home).cluster("default").readStatus().layout().endpoints());
        assertThat(CommandRun.of(home, "down").status()).isZero();
        ClusterFixture.corruptLog(folder.resolve("etcd2.etcd"));

        CommandRun up = CommandProcess.run(home, "up", "--detach");

        assertThat(up.status()).as(up.out()).isZero();
        assertThat(up.out()).contains("etcd2 exited with status 1: ", "'e3fx wipe etcd2'", "'e3fx start etcd2'");
        String reason = up.out().replaceFirst("(?s).*\n(etcd2 exited with status 1: [^\n]+).*", "$1");
        assertThat(CommandRun.of(home, "ps").out()).contains("Exit 1", reason);
        assertThat(CommandRun.of(home, "ls").out()).contains("2 of 3", reason);
        CommandRun status = CommandRun.of(home, "status");
        assertThat(status.status()).isEqualTo(ExitCode.DEGRADED);
        assertThat(status.out()).contains(reason);

        assertThat(CommandRun.of(home, "wipe", "etcd2", "--yes"))
                .isEqualTo(new CommandRun(0, "etcd2 was wiped and has rejoined as a new member\n", ""));
        assertThat(CommandRun.of(home, "status").status()).isZero();
    }

    @Test
    void reportsEachCauseAndCleansUpWhenNoMemberStarts() throws Exception {
        for (String member : new String[] {"etcd1", "etcd2", "etcd3"}) {
            Files.writeString(folder.resolve(member + ".etcd"), "a file where a folder should be");
        }

        CommandRun up = CommandProcess.run(home, "up");

        assertThat(up.status()).isEqualTo(1);
        assertThat(up.out())
                .contains(
                        "e3fx: etcd1 exited with status 1: ",
                        "\netcd2 exited with status 1: ",
                        "\netcd3 exited with status 1: ");
        assertThat(CommandRun.of(home, "ls").out()).contains("stopped", "0 of 3");
        assertThat(CommandRun.of(home, "ps").out())
                .contains("etcd1 exited with status 1: ")
                .doesNotContain("e3fx wipe");
    }
}
