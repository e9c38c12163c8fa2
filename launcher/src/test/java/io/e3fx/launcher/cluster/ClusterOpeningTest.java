package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.files.ClustersLock;
import io.e3fx.launcher.cluster.ports.PortProbe;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterInUseException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests locking and port assignment when a cluster is opened. No member is started. */
class ClusterOpeningTest {

    @TempDir
    private Path clusters;

    private final List<ClusterEvent> events = new CopyOnWriteArrayList<>();

    @Test
    void usesAnotherClientPortOnlyWhileAssignedOneIsBusy() throws Exception {
        Path folder = withData(ClusterFixture.prepare(clusters.resolve("a")));
        ClusterLayout before = new KnownCluster(folder).readStatus().layout();
        int busyPort = before.member("etcd2").ports().clientPort();

        try (ServerSocket _ = listen(busyPort);
                LocalCluster cluster = open(folder)) {
            ClusterLayout running = cluster.layout();
            assertThat(running.member("etcd2").ports().clientPort()).isNotEqualTo(busyPort);
            assertThat(new KnownCluster(folder).readStatus().layout()).isEqualTo(running);
        }

        try (LocalCluster cluster = open(folder)) {
            assertThat(cluster.layout()).isEqualTo(before);
        }
        assertThat(events)
                .filteredOn(ClusterEvent.PortShifted.class::isInstance)
                .hasSize(1);
    }

    @Test
    void newClusterAvoidsPortsOfStoppedCluster() throws Exception {
        ClusterSpec spec = ClusterSpec.of(3, freeBase());
        open("a", spec).close();

        open("b", spec).close();

        assertThat(Stream.of("a", "b").flatMap(this::ports)).hasSize(12).doesNotHaveDuplicates();
        assertThat(ports("a")).startsWith(spec.basePort().getAsInt());
        assertThat(unexpectedEvents())
                .singleElement()
                .isInstanceOfSatisfying(ClusterEvent.PortsOwnedByOtherCluster.class, reported -> {
                    assertThat(reported.wantedPort()).isEqualTo(spec.basePort().getAsInt());
                    assertThat(reported.cluster()).isEqualTo("a");
                });

        // Reopening with the same spec succeeds.
        withData(clusters.resolve("b"));
        open("b", spec).close();
        assertThat(unexpectedEvents()).hasSize(1);
    }

    @Test
    void concurrentlyCreatedClustersGetDistinctPorts() throws Exception {
        int count = 4;
        ClusterSpec spec = ClusterSpec.of(1, freeBase());
        List<Callable<Boolean>> creations = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String name = "c" + i;
            creations.add(() -> {
                open(name, spec).close();
                return true;
            });
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(count)) {
            for (Future<Boolean> created : threads.invokeAll(creations)) {
                assertThat(created.get()).isTrue();
            }
        }
        assertThat(IntStream.range(0, count).boxed().flatMap(i -> ports("c" + i)))
                .hasSize(2 * count)
                .doesNotHaveDuplicates();
    }

    @Test
    void recreatesClusterWithSameSpecAfterReset() throws Exception {
        OptionalInt base = OptionalInt.of(freeBase());
        open("a", new ClusterSpec(OptionalInt.of(5), base)).close();
        withData(clusters.resolve("a"));
        KnownCluster known = new KnownCluster(clusters.resolve("a"));
        new StoppedCluster(known).wipe(StoppedCluster.Extent.DATA);

        open("a", new ClusterSpec(OptionalInt.empty(), base)).close();

        assertThat(known.readStatus().members()).hasSize(5);
    }

    @Test
    void timesOutIfParentDirectoryOfClustersStaysLocked() throws Exception {
        try (ClustersLock _ = ClustersLock.acquire(clusters);
                ExecutorService other = Executors.newSingleThreadExecutor()) {
            Future<?> second = other.submit(() -> ClustersLock.acquire(clusters, Duration.ofMillis(50)));

            assertThatThrownBy(second::get)
                    .cause()
                    .isInstanceOf(ClusterException.class)
                    .hasMessageContaining("creating or deleting a cluster in " + clusters + ": try again");
        }
        ClustersLock.acquire(clusters).close();
    }

    @Test
    void newOwnerKeepsPortsEvenIfPeerPortIsBusy() throws Exception {
        Path folder = withData(ClusterFixture.prepare(clusters.resolve("a")));
        ClusterLayout layout = new KnownCluster(folder).readStatus().layout();
        MemberPorts ports = layout.member("etcd2").ports();
        Path nowhere = clusters.resolve("nowhere");
        NodeRuntime runtime = new NodeRuntime(nowhere, nowhere, Optional.empty());
        try (ServerSocket _ = listen(ports.peerPort());
                ServerSocket _ = listen(ports.clientPort())) {
            try (LocalCluster cluster = LocalCluster.takeOver(folder, Set.of("etcd1"), runtime)) {
                assertThat(cluster.layout()).isEqualTo(layout);
            }
            try (LocalCluster cluster = LocalCluster.takeOver(folder, Set.of("etcd2"), runtime)) {
                assertThat(cluster.layout()).as("the start fails").isEqualTo(layout);
            }
        }
    }

    @Test
    void peerPortConflictFailsStartAndErrorNamesOtherCluster() throws Exception {
        Path folder = withData(ClusterFixture.prepare(clusters.resolve("a")));
        Path twin = Files.createDirectories(clusters.resolve("twin"));
        Files.copy(folder.resolve("cluster.json"), twin.resolve("cluster.json"));
        Path nowhere = clusters.resolve("nowhere");
        NodeRuntime runtime = new NodeRuntime(nowhere, nowhere, Optional.empty());
        try (LocalCluster cluster = LocalCluster.open(folder, runtime, _ -> {})) {
            int port = cluster.layout().member("etcd2").ports().peerPort();
            try (ServerSocket _ = listen(port)) {
                cluster.start();

                // Wait first: etcd1 is started through setsid, and fails only when that has exited.
                assertThatThrownBy(() -> cluster.awaitReady(ClusterFixture.TIMEOUT))
                        .isInstanceOf(ClusterException.class)
                        .message()
                        .hasLineCount(3);
                assertThat(cluster.status("etcd1")).isInstanceOf(ProcessState.Failed.class);
                assertThat(cluster.status("etcd2"))
                        .isInstanceOfSatisfying(
                                ProcessState.Failed.class,
                                failed -> assertThat(failed.message("etcd2"))
                                        .startsWith(
                                                "etcd2 could not be started: peer port " + port
                                                        + " is also assigned to cluster 'twin', which is using it: stop that cluster with"
                                                        + " 'e3fx down twin', or move this one to free ports with 'e3fx down a' and ")
                                        .matches(".*'e3fx up a --move-to [0-9]+'"));
            }
        }
    }

    @Test
    void creatingClusterDuringItsDeletionSucceedsOrIsRejected() throws Exception {
        Path folder = clusters.resolve("a");
        ClusterSpec spec = ClusterSpec.of(1, freeBase());
        try (ExecutorService other = Executors.newSingleThreadExecutor()) {
            for (int round = 0; round < 30; round++) {
                ClusterFixture.prepare(folder);
                Future<?> deleted = other.submit(() -> {
                    new StoppedCluster(new KnownCluster(folder)).wipe(StoppedCluster.Extent.EVERYTHING);
                    return "deleted";
                });
                try (LocalCluster cluster = open("a", spec)) {
                    assertThat(new KnownCluster(folder).readStatus().layout()).isEqualTo(cluster.layout());
                    assertThat(folder.resolve("lock")).exists();
                } catch (ClusterInUseException _) {
                    // The deletion won the race.
                }
                awaitEnd(deleted);
            }
        }
    }

    /** Waits until the deletion has completed, or was rejected because the cluster has an owner. */
    private static void awaitEnd(Future<?> deleted) throws InterruptedException {
        try {
            deleted.get();
        } catch (java.util.concurrent.ExecutionException e) {
            assertThat(e).cause().isInstanceOf(ClusterInUseException.class);
        }
    }

    private LocalCluster open(Path folder) throws Exception {
        return open(folder.getFileName().toString(), ClusterSpec.ANY);
    }

    private LocalCluster open(String name, ClusterSpec spec) throws Exception {
        Path nowhere = clusters.resolve("nowhere");
        return LocalCluster.open(
                clusters.resolve(name), spec, new NodeRuntime(nowhere, nowhere, Optional.empty()), events::add);
    }

    private Stream<Integer> ports(String name) {
        return new ClusterFiles(clusters.resolve(name))
                .ports().stream().flatMap(ports -> Stream.of(ports.clientPort(), ports.peerPort()));
    }

    /** Returns a base port with enough free ports for several small clusters. */
    private static int freeBase() throws IOException {
        PortProbe probe = PortProbe.ofLoopback();
        while (true) {
            int base = ClusterFixture.freePorts(1).getFirst();
            if (IntStream.range(0, 6)
                    .map(place -> base + 10 * place)
                    .allMatch(port -> probe.isFree(port) && probe.isFree(port + 1))) {
                return base;
            }
        }
    }

    /** Creates member data, as a first start would. */
    private static Path withData(Path folder) throws IOException {
        Files.createDirectories(folder.resolve("etcd1.etcd"));
        return folder;
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"));
    }

    private List<ClusterEvent> unexpectedEvents() {
        return events.stream()
                .filter(event -> !(event instanceof ClusterEvent.PortsAssigned))
                .toList();
    }
}
