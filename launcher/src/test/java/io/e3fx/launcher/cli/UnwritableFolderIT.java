package io.e3fx.launcher.cli;

import static io.e3fx.testkit.ExternalProgram.UNSHARE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.e3fx.launcher.cluster.AwkwardFolder;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.testkit.FreePorts;
import io.e3fx.testkit.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests directories that even root cannot write to, by mounting a private file system. Needs user namespaces. */
@Tag("long")
@Timeout(120)
@EnabledOnOs(value = OS.LINUX, disabledReason = "made by namespaces of Linux")
@Needs(UNSHARE)
class UnwritableFolderIT {

    private static final String FULL =
            "mount -t tmpfs -o size=64k none \"$E3FX_HOME\" && cat /dev/zero > \"$E3FX_HOME/filler\" 2> /dev/null; \"$@\"";
    private static final String READ_ONLY =
            "mount --bind \"$E3FX_HOME\" \"$E3FX_HOME\" && mount -o remount,ro,bind \"$E3FX_HOME\" && \"$@\"";

    @TempDir(factory = AwkwardFolder.class)
    private Path home;

    @BeforeEach
    void needsNamespaces() throws Exception {
        String probe = "mount -t tmpfs -o size=64k none " + "\"$1\"";
        Process process = new ProcessBuilder(UNSHARE.path(), "-Urm", "sh", "-c", probe, "sh", home.toString()).start();
        assumeThat(process.waitFor())
                .as("unprivileged namespaces are available")
                .isZero();
    }

    @Test
    void reportsFullDiskInOneLine() throws Exception {
        CommandRun runResult = runOn(FULL, "up");

        assertThat(runResult.status()).as(runResult.out()).isEqualTo(1);
        assertThat(runResult.out())
                .startsWith("e3fx: cannot use the directory " + folder("default"))
                .contains("No space left on device", "free disk space")
                .hasLineCount(1);
    }

    @Test
    void fullDiskIsReportedByStatusCommandAndDoesNotBreakDownCommand() throws Exception {
        String script = """
                mount -t tmpfs -o size=16m none "$E3FX_HOME" && "$@" up -d -m 1 -p %d > /dev/null || exit
                cat /dev/zero > "$E3FX_HOME/filler" 2> /dev/null
                "$@" status; echo "status=$?"; "$@" down; echo "down=$?"; "$@" status
                """.formatted(FreePorts.next());

        CommandRun runResult = runOn(script);

        assertThat(runResult.out())
                .containsSubsequence(
                        "degraded", "the disk is full", "Free disk space", "status=4", "down=0", "stopped");
    }

    @Test
    void reportsUnwritableDirectoryInOneLine() throws Exception {
        CommandRun runResult = runOn(READ_ONLY, "up");

        assertThat(runResult.status()).as(runResult.out()).isEqualTo(1);
        assertThat(runResult.out())
                .startsWith("e3fx: cannot use the directory " + folder("default"))
                .contains("Read-only file system")
                .hasLineCount(1);
    }

    @Test
    void clusterOnReadOnlyDiskRemainsListedAndUnchanged() throws Exception {
        Path file = ClusterFixture.prepare(folder("demo")).resolve("cluster.json");
        String before = Files.readString(file);

        for (String command : List.of("up", "reset", "down")) {
            String[] line =
                    command.equals("reset") ? new String[] {"reset", "demo", "--yes"} : new String[] {command, "demo"};
            CommandRun runResult = runOn(READ_ONLY, line);
            assertThat(runResult.status()).as(runResult.out()).isIn(1, 3);
            assertThat(runResult.out()).startsWith("e3fx: ").hasLineCount(1);
        }
        assertThat(runOn(READ_ONLY, "ls").out()).containsPattern("demo +stopped");
        assertThat(runOn(READ_ONLY, "ps", "demo").status()).isZero();
        assertThat(Files.readString(file)).isEqualTo(before);
    }

    private Path folder(String name) {
        return home.resolve("clusters").resolve(name);
    }

    private CommandRun runOn(String disk, String... arguments) throws Exception {
        return CommandProcess.runWithin(List.of(UNSHARE.path(), "-Urm", "sh", "-c", disk, "sh"), home, arguments);
    }
}
