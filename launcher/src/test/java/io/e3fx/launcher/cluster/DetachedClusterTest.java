package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.files.ProcessTable;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessIdentity;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import io.e3fx.launcher.cluster.spec.NotRunningException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests commands on a detached cluster. No real member runs: each member is either dead or represented by a dummy
 * process.
 */
class DetachedClusterTest {

    private static final Duration FAULT_DURATION = Duration.ofSeconds(1);

    @TempDir
    private Path home;

    private ClusterFiles files;
    private KnownCluster cluster;
    private NodeRuntime runtime;

    @BeforeEach
    void detach() throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("demo"));
        Files.createDirectories(folder.resolve("etcd1.etcd"));
        files = new ClusterFiles(folder);
        files.markDetached();
        cluster = new KnownCluster(folder);
        Path nowhere = home.resolve("nowhere");
        runtime = new NodeRuntime(nowhere, nowhere, Optional.empty());
    }

    @Test
    void rejectsCommandsIfAllMembersAreDead() {
        for (ClusterCommand command : List.of(
                new ClusterCommand.Stop("etcd1"),
                new ClusterCommand.Kill("etcd1"),
                new ClusterCommand.Pause("etcd1"),
                new ClusterCommand.Resume("etcd1"),
                new ClusterCommand.Isolate("etcd1", FAULT_DURATION),
                new ClusterCommand.Slow("etcd1", FAULT_DURATION, FAULT_DURATION),
                new ClusterCommand.Heal(Optional.empty()),
                new ClusterCommand.Add(Optional.empty(), false),
                new ClusterCommand.Remove("etcd1"),
                new ClusterCommand.Wipe("etcd1"))) {
            assertThatThrownBy(() -> new RunningCluster(cluster).execute(command, runtime))
                    .as(command.toString())
                    .isInstanceOf(NotRunningException.class);
        }
        assertThat(files.isDetached()).isTrue();
    }

    @Test
    void downCommandMarksClusterAsStoppedIfAllMembersAreDead() throws Exception {
        assertThat(new RunningCluster(cluster).execute(new ClusterCommand.Down(), runtime))
                .isEqualTo("no members were running; the cluster is now marked as stopped, and its data is kept");

        assertThat(files.isDetached()).isFalse();
        assertThatThrownBy(() -> new RunningCluster(cluster).execute(new ClusterCommand.Down(), runtime))
                .isInstanceOf(NotRunningException.class);
    }

    @Test
    void attemptsStartIfAllMembersAreDead() {
        // The error about the missing Java executable proves that the start was attempted.
        assertThatThrownBy(
                        () -> new RunningCluster(cluster).execute(new ClusterCommand.Start(List.of("etcd1")), runtime))
                .isInstanceOf(ClusterException.class)
                .isNotInstanceOf(NotRunningException.class)
                .hasMessageContaining(home.resolve("nowhere").toString());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs the sleep command")
    void portConflictBlocksMemberStartButNotClusterShutdown() throws Exception {
        Process member = new ProcessBuilder("sleep", "60").start();
        MemberPorts taken = cluster.readStatus().layout().member("etcd2").ports();
        try (ServerSocket _ = listen(taken.clientPort());
                ServerSocket _ = listen(taken.peerPort())) {
            ProcessIdentity identity = ProcessIdentity.of(member.toHandle());
            files.saveProcessTable(ProcessTable.EMPTY.with("etcd1", new ProcessTable.Run(identity, Optional.empty())));

            assertThatThrownBy(() ->
                            new RunningCluster(cluster).execute(new ClusterCommand.Start(List.of("etcd2")), runtime))
                    .hasMessageContaining("etcd2 could not be started: peer port " + taken.peerPort());
            assertThat(new RunningCluster(cluster).execute(new ClusterCommand.Down(), runtime))
                    .isEqualTo(CommandHandler.ALL_STOPPED);
            assertThat(member.waitFor(10, TimeUnit.SECONDS)).isTrue();
            assertThat(cluster.readStatus().layout().member("etcd2").ports()).isEqualTo(taken);
        } finally {
            member.destroyForcibly();
        }
    }

    private static ServerSocket listen(int port) throws Exception {
        return new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"));
    }
}
