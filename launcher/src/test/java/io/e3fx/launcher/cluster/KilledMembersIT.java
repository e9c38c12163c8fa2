package io.e3fx.launcher.cluster;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.v2.ReadOption;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cli.eject.Shell;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Acknowledged writes survive when members are killed. */
@Tag("long")
@Timeout(300)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class KilledMembersIT {
    private static final List<String> VICTIMS = List.of("etcd1", "etcd2");

    @TempDir
    private Path temporary;

    @Test
    void losesNoWritesWhenMajorityIsKilledUnderLoadAndRestartedManually() throws Exception {
        Path folder = ClusterFixture.prepare(temporary.resolve("default"));
        List<Process> byHand = new ArrayList<>();
        try (LocalCluster cluster = LocalCluster.open(folder, NodeRuntime.find(), event -> {})) {
            cluster.start();
            cluster.awaitReady(TIMEOUT);
            Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
            AtomicBoolean enough = new AtomicBoolean();
            List<Thread> writers = new ArrayList<>();
            for (MemberLayout member : cluster.layout().members()) {
                writers.add(Thread.startVirtualThread(() -> write(member, acknowledged, enough)));
            }
            ClusterFixture.await("some writes", TIMEOUT, () -> acknowledged.size() > 200);

            for (String victim : VICTIMS) {
                ProcessState.Running running = (ProcessState.Running) cluster.status(victim);
                ProcessHandle.of(running.pid()).orElseThrow().destroyForcibly();
            }
            for (String victim : VICTIMS) {
                ClusterFixture.await(
                        victim + " is dead", TIMEOUT, () -> cluster.status(victim) instanceof ProcessState.Failed);
            }
            int before = acknowledged.size();
            for (String victim : VICTIMS) {
                byHand.add(new ProcessBuilder(
                                "sh",
                                "-c",
                                "exec "
                                        + Shell.SH.line(NodeCommand.of(
                                                        NodeRuntime.find(),
                                                        cluster.layout(),
                                                        cluster.layout().member(victim))
                                                .arguments()))
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve(victim + "-by-hand.log").toFile())
                        .start());
            }
            ClusterFixture.await("writes continue", TIMEOUT, () -> acknowledged.size() > before + 200);
            enough.set(true);
            for (Thread writer : writers) {
                writer.join();
            }

            for (MemberLayout member : cluster.layout().members()) {
                try (V2Client client = new V2Client(List.of(member.endpoint()))) {
                    ClusterFixture.await(
                            member.name() + " is healthy", TIMEOUT, () -> ChangingCluster.isHealthy(client));
                    for (String key : acknowledged) {
                        assertThat(client.get(key, ReadOption.QUORUM).value().value())
                                .as(key)
                                .contains(Bytes.of(key));
                    }
                }
            }
        } finally {
            for (Process process : byHand) {
                process.destroyForcibly().waitFor();
            }
        }
    }

    /** Writes each key once, and records it only if the write was acknowledged. */
    private static void write(MemberLayout member, Queue<String> acknowledged, AtomicBoolean enough) {
        try (V2Client client = new V2Client(List.of(member.endpoint()))) {
            for (int i = 0; !enough.get(); i++) {
                String key = "/" + member.name() + "/" + i;
                try {
                    client.set(key, key);
                    acknowledged.add(key);
                } catch (EtcdException e) {
                    // Not acknowledged, so the write may or may not have been applied.
                    Thread.onSpinWait();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
