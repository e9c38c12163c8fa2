package io.e3fx.launcher.cluster.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.files.ProcessTable.Exit;
import io.e3fx.launcher.cluster.files.ProcessTable.Run;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessTableFileTest {

    @TempDir
    private Path folder;

    /**
     * A member may exit after the owner that started it has closed the cluster and a new owner has taken over. The old
     * owner is still notified of that exit, but must not write it to the process table.
     */
    @Test
    void closedOwnerDoesNotOverwriteNextOwnersTable() {
        ClusterFiles files = new ClusterFiles(folder);
        ProcessTableFile first = new ProcessTableFile(files);
        first.onEvent(
                new ClusterEvent.ProcessStarted("etcd1", ProcessHandle.current().pid()));
        first.close();
        ProcessTableFile next = new ProcessTableFile(files);
        next.onEvent(
                new ClusterEvent.ProcessFound("etcd1", ProcessHandle.current().pid()));

        next.onEvent(new ClusterEvent.Stopped("etcd1"));
        first.failed("etcd1", new ProcessState.Failed(OptionalInt.empty(), List.of()));

        assertThat(files.processTable().run("etcd1").flatMap(Run::exit)).contains(new Exit(true, OptionalInt.empty()));
    }
}
