package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.files.ProcessTableFile;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the behaviour of {@link LocalCluster} that needs no member processes. */
class LocalClusterTest {

    @TempDir
    private Path temporary;

    private NodeRuntime runtime;
    private LocalCluster cluster;

    @BeforeEach
    void openCluster() throws Exception {
        Path folder = ClusterFixture.prepare(temporary.resolve("default"));
        Path nowhere = temporary.resolve("nowhere");
        runtime = new NodeRuntime(nowhere, temporary.resolve("node-1.jar"), Optional.empty());
        cluster = LocalCluster.open(folder, runtime, event -> {});
    }

    @Test
    void asksForRestartAfterUpgrade() throws Exception {
        Files.createFile(temporary.resolve("node-2.jar"));
        try {
            assertThatExceptionOfType(ClusterException.class)
                    .isThrownBy(() -> cluster.start())
                    .withMessageContaining("restart the app");
            assertThatExceptionOfType(ClusterException.class)
                    .isThrownBy(() -> cluster.start("etcd2"))
                    .withMessageContaining("restart the app");
            assertThat(cluster.status("etcd2")).isEqualTo(new ProcessState.Stopped());
        } finally {
            cluster.close();
        }
    }

    @Test
    void reportsMemberWithoutProcessAsStopped() {
        try {
            assertThat(cluster.status("removed")).isEqualTo(new ProcessState.Stopped());
        } finally {
            cluster.close();
        }
    }

    @Test
    void closedClusterStartsNoMember() {
        cluster.close();

        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() -> cluster.start())
                .withMessageContaining("closed");
        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() -> cluster.start("etcd2"))
                .withMessageContaining("closed");
        assertThat(cluster.layout().members())
                .allSatisfy(member -> assertThat(cluster.status(member.name())).isEqualTo(new ProcessState.Stopped()));
    }

    @Test
    void doesNotStartMemberWhileClusterIsClosing() {
        MemberLayout member = cluster.layout().members().getFirst();
        List<ClusterEvent> events = new ArrayList<>();
        try (V2Client client = new V2Client(
                cluster.layout().endpoints(), ClientOptions.defaults().withLimits(ClientLimits.defaults()))) {
            NodeProcess process = new NodeProcess(
                    member,
                    runtime,
                    NodeCommand.of(runtime, cluster.layout(), cluster.layout().member(member.name())),
                    client,
                    new ProcessTableFile(new ClusterFiles(cluster.layout().folder())),
                    events::add);

            process.retire();

            assertThatExceptionOfType(ClusterException.class)
                    .isThrownBy(process::start)
                    .withMessageContaining("closed");
            assertThat(process.status()).isEqualTo(new ProcessState.Stopped());
            assertThat(events).isEmpty();
        } finally {
            cluster.close();
        }
    }
}
