package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.files.Folders;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.files.ProcessTable;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessIdentity;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.process.Signals;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.NotRunningException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what happens to the member processes and the detached marker (the {@code stay} file) after their owner has
 * exited.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX commands")
class OrphanedMembersTest {

    @TempDir
    private Path home;

    private Path folder;
    private ClusterFiles files;
    private Process member;

    @BeforeEach
    void leaveAMember() throws Exception {
        folder = ClusterFixture.prepare(home.resolve("demo"));
        files = new ClusterFiles(folder);
        member = new ProcessBuilder("sleep", "60").start();
        remember(member);
        MemberLayout layout =
                ClusterLayout.of(folder, files.record().orElseThrow()).members().getFirst();
        Files.createDirectories(layout.dataDirectory());
    }

    @AfterEach
    void end() {
        member.destroyForcibly();
    }

    @Test
    void downCommandKillsPausedOrphan() throws Exception {
        Signals.pause(member.pid());
        KnownCluster cluster = new KnownCluster(folder);

        String done = new RunningCluster(cluster).execute(new ClusterCommand.Down(), missingRuntime());

        assertThat(done).contains("stopped");
        assertThat(member.waitFor(10, TimeUnit.SECONDS)).isTrue();
        assertThatThrownBy(() -> new RunningCluster(cluster).execute(new ClusterCommand.Down(), missingRuntime()))
                .isInstanceOf(NotRunningException.class);
    }

    @Test
    void nextOwnerKillsPausedOrphan() throws Exception {
        Signals.pause(member.pid());

        try (LocalCluster cluster = LocalCluster.open(folder, missingRuntime(), _ -> {})) {
            assertThat(member.waitFor(10, TimeUnit.SECONDS)).isTrue();
            assertThat(cluster.isDetached()).isFalse();
        }
    }

    @Test
    void keepsDetachedMarkerIfMembersAreAdopted() throws Exception {
        files.markDetached();

        LocalCluster.open(folder, missingRuntime(), _ -> {}).close();

        assertThat(files.isDetached()).isTrue();
        assertThat(member.isAlive()).isTrue();
    }

    @Test
    void ownerStopsDetachedMembersOnRequest() throws Exception {
        files.markDetached();
        ProcessIdentity identity = ProcessIdentity.of(member.toHandle());

        LocalCluster.open(folder, missingRuntime(), _ -> {}).stopAndClose();

        // Process.isAlive() would stay true until the JDK's reaper thread has run.
        assertThat(identity.find()).isEmpty();
        assertThat(files.isDetached()).isFalse();
    }

    @Test
    void clearsDetachedMarkerIfNoMemberIsRunning() throws Exception {
        files.markDetached();
        member.destroyForcibly().waitFor();

        try (LocalCluster cluster = LocalCluster.open(folder, missingRuntime(), _ -> {})) {
            assertThat(cluster.isDetached()).isFalse();
        }
        assertThat(files.isDetached()).isFalse();
    }

    @Test
    void failedRestartOfKilledMemberKeepsDetachedMarker() throws Exception {
        files.markDetached();
        member.destroyForcibly().waitFor();

        assertThatThrownBy(() -> new RunningCluster(new KnownCluster(folder))
                        .execute(new ClusterCommand.Start(List.of("etcd1")), missingRuntime()))
                .isInstanceOf(ClusterException.class)
                .isNotInstanceOf(NotRunningException.class);

        assertThat(files.isDetached()).isTrue();
    }

    @Test
    void failedOpenLeavesRunningMembersForNextOwner() throws Exception {
        files.markDetached();
        Files.createDirectories(folder.resolve("orders").resolve("in the way"));
        Queue<ClusterEvent> first = new ConcurrentLinkedQueue<>();
        assertThatThrownBy(() -> LocalCluster.open(folder, missingRuntime(), first::add))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("cannot use the directory");
        Folders.delete(folder.resolve("orders"));
        Queue<ClusterEvent> second = new ConcurrentLinkedQueue<>();

        try (LocalCluster cluster = LocalCluster.open(folder, missingRuntime(), second::add)) {
            member.destroyForcibly();
            ClusterFixture.await(
                    "the second one sees it",
                    Duration.ofSeconds(10),
                    () -> second.stream().anyMatch(ClusterEvent.Died.class::isInstance));
            assertThat(cluster.status("etcd1")).isInstanceOf(ProcessState.Failed.class);
        }
        assertThat(first).noneMatch(ClusterEvent.Died.class::isInstance);
    }

    /** Returns a runtime that cannot start any member. */
    private NodeRuntime missingRuntime() {
        Path nowhere = home.resolve("nowhere");
        return new NodeRuntime(nowhere, nowhere, Optional.empty());
    }

    private void remember(Process process) throws Exception {
        ProcessIdentity identity = ProcessIdentity.of(process.toHandle());
        files.saveProcessTable(ProcessTable.EMPTY.with("etcd1", new ProcessTable.Run(identity, Optional.empty())));
    }
}
