package io.e3fx.launcher.cluster;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterInUseException;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a cluster has the same state and commands with any owner, or none. */
@Tag("long")
@Timeout(300)
class AnyOwnerIT {
    private static final ClusterCommand START = new ClusterCommand.Start(List.of("etcd1"));
    private static final ClusterCommand KILL = new ClusterCommand.Kill("etcd1");

    private KnownCluster known;
    private LocalCluster owner;

    @BeforeEach
    void open(@TempDir Path home) throws Exception {
        known = new KnownCluster(ClusterFixture.prepare(home.resolve("demo"), 1));
        owner = LocalCluster.open(known.folder(), NodeRuntime.find(), _ -> {});
    }

    @AfterEach
    void stop() throws Exception {
        owner.close();
        if (known.readStatus().isRunning()) {
            execute(new ClusterCommand.Down());
        }
    }

    @Test
    void ownerReleasesClusterOnlyOnceItIsIdle() throws Exception {
        new AppCluster(known).setKeepsRunning(true);
        assertThatThrownBy(() -> new StoppedCluster(known).wipe(StoppedCluster.Extent.DATA))
                .isInstanceOf(ClusterInUseException.class);
        try (ServerSocket _ = listen(member().member().ports().peerPort())) {
            owner.start();
        }
        assertThat(failure().blocker().map(ClusterRejection::reason)).contains(ClusterRejection.Reason.PEER_PORT);
        assertThat(failure().isCausedByData()).isFalse();
        assertThat(ClusterSummary.read(known.readStatus()).condition()).isEqualTo(ClusterSummary.Condition.STOPPED);

        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Future<Boolean> released = threads.submit(() -> {
                boolean isDown = owner.awaitDown(TIMEOUT);
                owner.close();
                return isDown;
            });
            new StoppedCluster(known).wipe(StoppedCluster.Extent.DATA);
            assertThat(released.get()).isTrue();
        }
        assertThat(known.keepsRunning()).contains(true);
    }

    @Test
    void ownerMovesBusyPortAndSendsTypedRejections() throws Exception {
        owner.start();
        assertThat(member().state()).isInstanceOf(ProcessState.Starting.class);
        owner.awaitReady(TIMEOUT);
        assertThat(member().state()).isInstanceOf(ProcessState.Running.class);
        assertThatThrownBy(() -> new StoppedCluster(known).wipe(StoppedCluster.Extent.DATA))
                .isInstanceOf(ClusterInUseException.class);
        assertThatThrownBy(() -> execute(new ClusterCommand.Remove("etcd1")))
                .isInstanceOfSatisfying(
                        ClusterException.class,
                        e -> assertThat(e.rejection())
                                .contains(ClusterRejection.of(ClusterRejection.Reason.REMOVES_LAST, "etcd1")));

        execute(KILL);
        int port = member().member().ports().clientPort();
        try (ServerSocket _ = listen(port)) {
            execute(START);
            assertThat(known.movedPorts())
                    .extracting(ClusterEvent.PortShifted::wantedPort)
                    .containsExactly(port);
        }
        assertThat(member().lastFault()).isEmpty();
    }

    @Test
    void detachedClusterRecordsFaultsAndAcceptsConcurrentCommands() throws Exception {
        owner.start();
        owner.awaitReady(TIMEOUT);
        owner.keepRunning();
        owner.close();
        execute(KILL);
        assertThat(failure().isKilled()).isTrue();
        assertThat(member().lastFault().map(IssuedCommand::command)).contains(KILL);

        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            Callable<String> start = () -> new RunningCluster(known).execute(START, NodeRuntime.find());
            for (Future<String> result : threads.invokeAll(Collections.nCopies(40, start))) {
                assertThat(result.get()).startsWith("etcd1 is ready");
            }
            Future<String> stop = threads.submit(
                    () -> new RunningCluster(known).execute(new ClusterCommand.Stop("etcd1"), NodeRuntime.find()));
            while (!stop.isDone()) {
                assertThat(member().state()).isNotInstanceOf(ProcessState.Failed.class);
            }
        }
        assertThat(member().state()).isEqualTo(new ProcessState.Stopped());
    }

    @Test
    void onlyFatalLineExplainsUnobservedExit() {
        assertThat(new ProcessState.Failed(OptionalInt.empty(), List.of("10:00 WARN peer is slow")).failureMessage())
                .isEmpty();
        assertThat(new ProcessState.Failed(OptionalInt.empty(), List.of("e3fx node: the Raft log is corrupt"))
                        .failureMessage())
                .isPresent();
    }

    private void execute(ClusterCommand command) throws Exception {
        var _ = new RunningCluster(known).execute(command, NodeRuntime.find());
    }

    private ClusterStatus.ObservedMember member() throws ClusterException {
        return known.readStatus().members().getFirst();
    }

    private ProcessState.Failed failure() throws ClusterException {
        return (ProcessState.Failed) member().state();
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 50, InetAddress.ofLiteral("127.0.0.1"));
    }
}
