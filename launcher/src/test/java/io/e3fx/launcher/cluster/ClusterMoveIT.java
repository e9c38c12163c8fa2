package io.e3fx.launcher.cluster;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.ports.PortReservation;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.Security;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Timeout(600)
class ClusterMoveIT {

    private static final Key KEY = Key.of("/v3");

    @Test
    void keepsDataAndMembersThroughInterruptedMoves(@TempDir Path home) throws Exception {
        KnownCluster known = new KnownCluster(home.resolve("demo"));
        try (PortReservation ports = PortReservation.acquire()) {
            int base = ports.basePort();
            ClusterSpec spec = ClusterSpec.of(3, base).withSecurity(new Security(true, true));
            Contents before;
            try (LocalCluster cluster = start(known, spec)) {
                cluster.awaitReady(TIMEOUT);
                cluster.changes().wipe("etcd3");
                fill(cluster.layout());
                before = read(cluster.layout());
                assertThatThrownBy(() -> ClusterMove.run(known, base + 40)).hasMessageContaining("running");
            }
            try (ServerSocket _ = new ServerSocket(base + 51, 1, InetAddress.ofLiteral("127.0.0.1"))) {
                assertThatThrownBy(() -> ClusterMove.run(known, base + 40))
                        .hasMessageStartingWith("port " + (base + 51));
                assertThat(new ClusterFiles(known.folder()).ports().getFirst().clientPort())
                        .isEqualTo(base);
            }

            // No member learns of the first move, and etcd2 misses the second too.
            ClusterMove.run(known, base + 60);
            ClusterMove.run(known, base + 10);
            try (LocalCluster cluster = LocalCluster.open(known.folder(), NodeRuntime.find(), _ -> {})) {
                cluster.start("etcd1");
                cluster.start("etcd3");
                ClusterFixture.await(
                        "a ready member",
                        TIMEOUT,
                        () -> cluster.members().processes().stream().anyMatch(NodeProcess::isServing));
                new ClusterFiles(known.folder()).runningProcesses().forEach(ProcessHandle::destroyForcibly);
            }

            // The members take each other's ports.
            ClusterMove.run(known, base + 20);
            try (LocalCluster cluster = start(known, ClusterSpec.ANY)) {
                cluster.awaitReady(TIMEOUT);
                assertThat(new ClusterFiles(known.folder()).ports().getFirst().clientPort())
                        .isEqualTo(base + 20);
                assertThat(read(cluster.layout())).isEqualTo(before);

                cluster.changes().wipe("etcd1");
                assertThat(read(cluster.layout()).memberIds()).hasSize(3);
            }
        }
    }

    private record Contents(String v2Value, Bytes v3Value, long modRevision, long lease, List<String> memberIds) {}

    private static LocalCluster start(KnownCluster known, ClusterSpec spec) throws Exception {
        LocalCluster cluster = LocalCluster.open(known.folder(), spec, NodeRuntime.find(), _ -> {});
        cluster.start();
        return cluster;
    }

    private static void fill(ClusterLayout layout) throws Exception {
        try (V2Client v2 = new V2Client(layout.endpoints(), layout.access().options());
                V3Client v3 = new V3Client(layout.endpoints(), layout.access().options())) {
            v2.set("/v2", "two");
            var _ = v3.keys().create(KEY, Bytes.of("three"), new Ttl.Seconds(3600));
        }
    }

    /** Also checks that the member list has the cluster's current URLs. */
    private static Contents read(ClusterLayout layout) throws Exception {
        try (V2Client v2 = new V2Client(layout.endpoints(), layout.access().options());
                V3Client v3 = new V3Client(layout.endpoints(), layout.access().options())) {
            KeyEntry entry = v3.keys().get(KEY).orElseThrow();
            assertThat(entry.lease()).isNotZero();
            List<Member> members = v3.members().value();
            for (Member listed : members) {
                MemberLayout member = layout.member(listed.name());
                assertThat(listed.peerUrls()).containsExactly(member.peerUrl());
                assertThat(listed.clientUrls()).containsExactly(member.advertisedClientUrl());
            }
            return new Contents(
                    v2.get("/v2").value().toString(),
                    entry.value().orElseThrow(),
                    entry.modRevision(),
                    entry.lease(),
                    members.stream().map(Member::id).toList());
        }
    }
}
