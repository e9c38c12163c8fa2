package io.e3fx.launcher.cluster.files;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.Bytes;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.AwkwardFolder;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.OwnerLink;
import io.e3fx.launcher.cluster.process.ProcessIdentity;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests detached members and commands to the owner, with real processes. */
@Tag("long")
@Timeout(300)
class OwnershipIT {

    @TempDir(factory = AwkwardFolder.class)
    private Path temporary;

    private Path folder;
    private final List<ClusterEvent> events = new CopyOnWriteArrayList<>();
    private LocalCluster cluster;

    @BeforeEach
    void startCluster() throws Exception {
        folder = ClusterFixture.prepare(temporary.resolve("default"));
        cluster = LocalCluster.open(folder, NodeRuntime.find(), events::add);
        cluster.start();
        cluster.awaitReady(TIMEOUT);
    }

    @AfterEach
    void stopCluster() throws Exception {
        cluster.stopWithOwner();
        cluster.close();
    }

    @Test
    void nextOwnerAdoptsDetachedMembers() throws Exception {
        try (V2Client client = new V2Client(cluster.layout().endpoints())) {
            client.set("/kept", "yes");
            List<ProcessState> before = statuses();
            cluster.keepRunning();
            cluster.close();

            assertThat(client.get("/kept").value().value()).contains(Bytes.of("yes"));
            events.clear();
            cluster = LocalCluster.open(folder, NodeRuntime.find(), events::add);
            cluster.awaitReady(TIMEOUT);

            assertThat(statuses()).isEqualTo(before);
            assertThat(events)
                    .filteredOn(ClusterEvent.ProcessFound.class::isInstance)
                    .hasSize(3);
            assertThat(events).noneMatch(ClusterEvent.PortShifted.class::isInstance);

            cluster.commandReceiver().executeCommand(new ClusterCommand.Kill("etcd2"));
            assertThat(cluster.status("etcd2")).isInstanceOf(ProcessState.Failed.class);
            client.set("/kept", "by two");
            assertThat(cluster.commandReceiver().executeCommand(new ClusterCommand.Start(List.of("etcd2"))))
                    .startsWith("etcd2 is ready at http://127.0.0.1:");
        }
    }

    @Test
    void ownerExecutesCommandsReceivedOnItsPort() throws Exception {
        OwnerLink link = OwnerLink.find(new ClusterFiles(folder)).orElseThrow();

        assertThat(link.send(new ClusterCommand.Kill("etcd3"))).contains("etcd3 was killed");
        assertThat(cluster.status("etcd3")).isInstanceOf(ProcessState.Failed.class);
        assertThat(link.send(new ClusterCommand.Start(List.of("etcd3"))))
                .contains(
                        "etcd3 is ready at " + cluster.layout().member("etcd3").endpoint());
        assertThatThrownBy(() -> link.send(new ClusterCommand.Start(List.of("etcd9"))))
                .isInstanceOf(ClusterException.class)
                .hasMessage("unknown member etcd9: the members are etcd1, etcd2, etcd3");
        for (String name : List.of("etcd1", "etcd2", "etcd3")) {
            assertThat(link.send(new ClusterCommand.Stop(name))).contains(name + " is stopped");
        }
        // The command must start all members before waiting for any, because no member is ready without a quorum.
        assertThat(link.send(new ClusterCommand.Start(List.of("etcd1", "etcd2", "etcd3")))
                        .orElseThrow())
                .startsWith(
                        "etcd1 is ready at " + cluster.layout().member("etcd1").endpoint() + ", ")
                .endsWith(", etcd3 is ready at "
                        + cluster.layout().member("etcd3").endpoint());
        assertThat(link.send(new ClusterCommand.Down())).contains("all members are stopped; the data is kept");
        cluster.awaitDown();
        assertThat(statuses()).containsOnly(new ProcessState.Stopped());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGSTOP to pause a process")
    void pausedMemberDoesNotRespondUntilResumed() throws Exception {
        MemberLayout member = cluster.layout().member("etcd1");
        ClientLimits impatient = ClientLimits.defaults().withTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(1));
        try (V2Client client = new V2Client(
                List.of(member.endpoint()), ClientOptions.defaults().withLimits(impatient))) {
            cluster.commandReceiver().executeCommand(new ClusterCommand.Pause("etcd1"));
            assertThat(cluster.status("etcd1")).isInstanceOf(ProcessState.Paused.class);
            assertThatThrownBy(() -> client.get("/")).isInstanceOf(EtcdException.class);

            cluster.keepRunning();
            cluster.close();
            cluster = LocalCluster.open(folder, NodeRuntime.find(), events::add);
            assertThat(cluster.status("etcd1")).isInstanceOf(ProcessState.Paused.class);

            cluster.commandReceiver().executeCommand(new ClusterCommand.Resume("etcd1"));
            cluster.awaitReady(TIMEOUT);
            try (V2Client patient = new V2Client(List.of(member.endpoint()))) {
                assertThat(patient.get("/").value().isDirectory()).isTrue();
            }

            cluster.commandReceiver().executeCommand(new ClusterCommand.Pause("etcd1"));
            cluster.commandReceiver().executeCommand(new ClusterCommand.Stop("etcd1"));
            assertThat(cluster.status("etcd1")).isEqualTo(new ProcessState.Stopped());
        }
    }

    @Test
    void doesNotMistakeReusedPidForMember() throws Exception {
        cluster.keepRunning();
        cluster.commandReceiver().executeCommand(new ClusterCommand.Stop("etcd2"));
        cluster.close();
        ClusterFiles files = new ClusterFiles(folder);
        ProcessIdentity self = ProcessIdentity.of(ProcessHandle.current());
        ProcessIdentity earlier =
                new ProcessIdentity(self.pid(), self.startedAt().minus(Duration.ofHours(1)), Optional.empty());
        files.saveProcessTable(files.processTable().with("etcd2", new ProcessTable.Run(earlier, Optional.empty())));

        cluster = LocalCluster.open(folder, NodeRuntime.find(), events::add);

        assertThat(cluster.status("etcd2")).isEqualTo(new ProcessState.Stopped());
    }

    private List<ProcessState> statuses() {
        return cluster.layout().members().stream()
                .map(member -> cluster.status(member.name()))
                .toList();
    }
}
