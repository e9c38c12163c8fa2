package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.files.ProcessTable;
import io.e3fx.launcher.cluster.files.ProcessTableFile;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.FaultFile;
import io.e3fx.launcher.cluster.process.ProcessIdentity;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.process.Signals;
import io.e3fx.os.ExitCause;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class MemberExitTest {
    @TempDir
    private Path folder;

    private KnownCluster known;
    private ClusterFiles files;
    private MemberExit exit;

    @BeforeEach
    void loseAProcess() throws Exception {
        known = new KnownCluster(ClusterFixture.prepare(folder));
        files = new ClusterFiles(folder);
        files.markDetached();
        store(ProcessIdentity.NONE);
        exit = new MemberExit(known.readStatus().layout().member("etcd1"));
    }

    @Test
    void rebootIsNoCrashEvenAfterAnEarlierOne() throws Exception {
        ExitCause.UNUSABLE_DATA.write(exit.file());
        var _ = exit.prepare(new ProcessBuilder());

        assertThat(failure().cause()).isEqualTo(ExitCause.UNKNOWN);
        assertThat(known.readStatus().hasCrashed()).isFalse();
    }

    @Test
    void namesFullDiskWithoutALogLine() throws Exception {
        ExitCause.DISK_FULL.write(exit.file());

        assertThat(failure().failureMessage()).contains("No space left on device");
        assertThat(known.readStatus().hasCrashed()).isTrue();
    }

    @Test
    void namesFullDiskWithoutARecordedCause() throws Exception {
        Files.writeString(exit.member().logFile(), "ERROR No space left on device: fr");

        assertThat(failure().cause()).isEqualTo(ExitCause.DISK_FULL);
    }

    @Test
    void onlyRecordedCauseBlamesTheData() throws Exception {
        Files.writeString(exit.member().logFile(), "e3fx node: ca.crt is corrupt");
        assertThat(failure().isCausedByData()).isFalse();

        ExitCause.UNUSABLE_DATA.write(exit.file());
        assertThat(failure().isCausedByData()).isTrue();
    }

    @Test
    void stoppingDegradedClusterIsNoCrash() throws Exception {
        new ProcessTableFile(files).failed("etcd1", new ProcessState.Failed(OptionalInt.of(1), List.of("an error")));
        files.clearDetached();

        assertThat(known.readStatus().hasCrashed()).isFalse();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void checksForPauseOnlyAfterSilenceOrAPauseCommand() throws Exception {
        Process process = new ProcessBuilder("cat").start();
        try {
            store(ProcessIdentity.of(process.toHandle()));
            Signals.pause(process.pid());

            assertThat(known.readStatus(Set.of("etcd1")).awake()).hasSize(1);
            assertThat(known.readStatus(Set.of("etcd2")).awake()).isEmpty();
            new FaultFile(folder, "etcd1").write(process.pid(), new ClusterCommand.Pause("etcd1"));
            assertThat(known.readStatus(Set.of("etcd1")).awake()).isEmpty();
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private void store(ProcessIdentity process) throws Exception {
        files.saveProcessTable(ProcessTable.EMPTY.with("etcd1", new ProcessTable.Run(process, Optional.empty())));
    }

    private ProcessState.Failed failure() throws Exception {
        return (ProcessState.Failed) known.readStatus().require("etcd1").state();
    }
}
