package io.e3fx.launcher.cluster;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.Health;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cli.eject.Shell;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.process.Signals;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterInUseException;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.Quorum;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@link LocalCluster} with three real member processes. */
@Timeout(300)
@Tag("long")
class LocalClusterIT {

    private static final OptionalInt KILLED = OptionalInt.of(137);

    // The directory name contains a space and a quote, which command lines and class paths must handle.
    @TempDir(factory = AwkwardFolder.class)
    private Path temporary;

    private Path folder;
    private final List<ClusterEvent> events = new CopyOnWriteArrayList<>();
    private LocalCluster cluster;

    @BeforeEach
    void openCluster() throws Exception {
        folder = ClusterFixture.prepare(temporary.resolve("default"));
        cluster = LocalCluster.open(folder, NodeRuntime.find(), events::add);
    }

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @Test
    void replicatesWritesToAllMembers() throws Exception {
        startAll();

        for (MemberLayout writer : cluster.layout().members()) {
            try (V2Client client = client(writer)) {
                client.set("/from/" + writer.name(), writer.name());
            }
        }

        for (MemberLayout reader : cluster.layout().members()) {
            try (V2Client client = client(reader)) {
                for (MemberLayout writer : cluster.layout().members()) {
                    awaitValue(client, "/from/" + writer.name(), writer.name());
                }
            }
        }
        ClusterFixture.await(
                "a leader",
                TIMEOUT,
                () -> !events(ClusterEvent.LeaderKnown.class).isEmpty());
        // Allow several leader events, because a busy machine may cause another election. Only consecutive duplicates
        // are an error.
        assertThat(events(ClusterEvent.LeaderKnown.class).stream().gather(Gatherers.windowSliding(2)))
                .allSatisfy(successive -> assertThat(successive).doesNotHaveDuplicates());
        assertThat(events)
                .filteredOn(event -> !(event instanceof ClusterEvent.LeaderKnown))
                .doesNotHaveDuplicates();
        for (MemberLayout member : cluster.layout().members()) {
            String name = member.name();
            List<ClusterEvent> start = List.of(
                    new ClusterEvent.PortsAssigned(name, member.ports()),
                    new ClusterEvent.ProcessStarted(name, pid(name)),
                    new ClusterEvent.Listening(name, member.endpoint()),
                    new ClusterEvent.Ready(name, member.endpoint()));
            assertThat(events).containsSubsequence(start);
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
    void printedCommandRestartsKilledMemberWithItsData() throws Exception {
        startAll();
        MemberLayout victim = cluster.layout().members().get(1);
        long pid = pid("etcd2");
        ProcessHandle.of(pid).orElseThrow().destroyForcibly();
        ClusterFixture.await(
                "the member's exit is reported",
                TIMEOUT,
                () -> !events(ClusterEvent.Died.class).isEmpty());
        assertThat(events(ClusterEvent.Died.class).getFirst().exitCode()).isEqualTo(KILLED);
        assertThat(cluster.status("etcd2")).isInstanceOf(ProcessState.Failed.class);
        try (V2Client client = client(cluster.layout().members().getFirst())) {
            client.set("/while/away", "yes");
        }

        Process byHand = new ProcessBuilder(
                        "sh",
                        "-c",
                        "exec "
                                + Shell.SH.line(NodeCommand.of(
                                                NodeRuntime.find(),
                                                cluster.layout(),
                                                cluster.layout().member("etcd2"))
                                        .arguments()))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("by-hand.log").toFile())
                .start();

        try (V2Client client = client(victim)) {
            awaitHealthy(client);
            awaitValue(client, "/while/away", "yes");
        } finally {
            byHand.destroyForcibly().waitFor();
        }
    }

    @Test
    void stopsKillsAndRestartsIndividualMembers() throws Exception {
        startAll();

        cluster.commandReceiver().executeCommand(new ClusterCommand.Stop("etcd1"));
        assertThat(cluster.status("etcd1")).isEqualTo(new ProcessState.Stopped());
        cluster.start("etcd1");
        cluster.awaitReady(TIMEOUT);

        cluster.commandReceiver().executeCommand(new ClusterCommand.Kill("etcd3"));
        assertThat(cluster.status("etcd3"))
                .isInstanceOfSatisfying(
                        ProcessState.Failed.class, f -> assertThat(f.exitCode()).isEqualTo(KILLED));
        cluster.start("etcd3");
        cluster.awaitReady(TIMEOUT);
    }

    @Test
    void rejectsSecondOwnerAndReportsEndpoints() throws Exception {
        ClusterInUseException rejection = catchThrowableOfType(
                ClusterInUseException.class, () -> LocalCluster.open(folder, NodeRuntime.find(), _ -> {}));

        assertThat(cluster.layout().endpoints())
                .allSatisfy(url -> assertThat(rejection).hasMessageContaining(url.toString()));
    }

    @Test
    void restartKeepsDataAndChangesOnlyBusyClientPort() throws Exception {
        startAll();
        MemberLayout first = cluster.layout().members().getFirst();
        try (V2Client client = client(first)) {
            client.set("/kept", "yes");
        }
        cluster.close();

        try (ServerSocket busy = listen(first.ports().clientPort())) {
            cluster = LocalCluster.open(folder, NodeRuntime.find(), events::add);
            startAll();

            MemberLayout moved = cluster.layout().members().getFirst();
            assertThat(moved.ports().peerPort()).isEqualTo(first.ports().peerPort());
            assertThat(moved.ports().clientPort()).isNotEqualTo(busy.getLocalPort());
            assertThat(new KnownCluster(folder).readStatus().layout()).isEqualTo(cluster.layout());
            try (V2Client client = client(moved)) {
                awaitValue(client, "/kept", "yes");
            }
        }
        assertThat(events(ClusterEvent.PortShifted.class)).hasSize(1);
    }

    @Test
    void reportsFailedMemberAndRecoversItByWipingItsData() throws Exception {
        startAll();
        ClusterFixture.fillLog(cluster.layout().endpoints());
        cluster.commandReceiver().executeCommand(new ClusterCommand.Stop("etcd3"));
        ClusterFixture.corruptLog(cluster.layout().member("etcd3").dataDirectory());

        startAll();

        assertThat(cluster.quorum()).isEqualTo(new Quorum(3, 2));
        assertThat(cluster.status("etcd3"))
                .isInstanceOfSatisfying(
                        ProcessState.Failed.class,
                        failed -> assertThat(failed.explain(cluster.layout().member("etcd3")))
                                .startsWith("etcd3 exited with status 1: ")
                                .endsWith("(log: " + folder.resolve("etcd3.log") + ")")
                                .hasLineCount(1));
        try (V2Client client = client(cluster.layout().members().getFirst())) {
            client.set("/with/two", "yes");
        }

        assertThat(cluster.commandReceiver().executeCommand(new ClusterCommand.Wipe("etcd3")))
                .startsWith("etcd3 was wiped and has rejoined");

        try (V2Client client = client(cluster.layout().member("etcd3"))) {
            awaitValue(client, "/with/two", "yes");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGSTOP to pause a process")
    void slowMemberNeitherBlocksReadinessNorCountsAsFailed() throws Exception {
        startAll();
        cluster.stop();
        cluster.start();
        long slow = pid("etcd3");
        Signals.pause(slow);

        cluster.awaitReady(Duration.ofSeconds(1));

        assertThat(cluster.status("etcd3")).isEqualTo(new ProcessState.Starting(slow));
        ClusterFixture.fillLog(List.of(cluster.layout().members().getFirst().endpoint()));
        Signals.resume(slow);
        cluster.awaitReady(TIMEOUT);
        assertThat(cluster.status("etcd3")).isEqualTo(new ProcessState.Running(slow));
    }

    @Test
    void memberWithoutQuorumKeepsRunningUntilOthersStart() throws Exception {
        startAll();
        cluster.stop();
        List<Integer> ports = Stream.of("etcd2", "etcd3")
                .map(name -> cluster.layout().member(name).ports().peerPort())
                .toList();
        try (ServerSocket _ = listen(ports.getFirst());
                ServerSocket _ = listen(ports.getLast())) {
            startAll();

            assertThat(cluster.quorum().message())
                    .isEqualTo("1 of 3 members running; without a quorum, reads and writes fail");
            assertThat(cluster.status("etcd1")).isInstanceOf(ProcessState.Starting.class);
            assertThat(cluster.commandReceiver().executeCommand(new ClusterCommand.Start(List.of("etcd1"))))
                    .isEqualTo("etcd1 is running; " + cluster.quorum().message());
        }

        assertThat(cluster.commandReceiver().executeCommand(new ClusterCommand.Start(List.of("etcd2", "etcd3"))))
                .contains("etcd2 is ready at ", "etcd3 is ready at ");
    }

    private void startAll() throws Exception {
        cluster.start();
        cluster.awaitReady(TIMEOUT);
    }

    private <E extends ClusterEvent> List<E> events(Class<E> kind) {
        return events.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private long pid(String member) {
        return cluster.status(member).processId().orElseThrow(() -> new AssertionError("not running: " + member));
    }

    private static V2Client client(MemberLayout member) {
        return new V2Client(List.<Endpoint>of(member.endpoint()));
    }

    private static void awaitHealthy(V2Client client) throws Exception {
        ClusterFixture.await("health", TIMEOUT, () -> {
            try {
                return client.health().value() == Health.HEALTHY;
            } catch (EtcdException e) {
                return false;
            }
        });
    }

    /**
     * Waits until the key has the value. A member may lag briefly if it has just restarted, or if another member
     * handled the write.
     */
    private static void awaitValue(V2Client client, String key, String value) throws Exception {
        ClusterFixture.await(key, Duration.ofSeconds(20), () -> {
            try {
                return client.get(key).value().value().orElse(Bytes.of("")).equals(Bytes.of(value));
            } catch (EtcdException e) {
                return false;
            }
        });
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"));
    }
}
