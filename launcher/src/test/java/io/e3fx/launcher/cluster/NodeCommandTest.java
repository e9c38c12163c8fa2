package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "uses POSIX paths")
class NodeCommandTest {

    private static final NodeRuntime RUNTIME =
            new NodeRuntime(Path.of("/opt/jdk 25"), Path.of("/opt/it's/lib/node/node-1.jar"), Optional.empty());

    @Test
    void startsMemberWithEtcdFlags() {
        assertThat(command().arguments())
                .containsExactly(
                        "/opt/jdk 25/bin/java",
                        "@/opt/it's/lib/node/jvm.options",
                        "-XX:ErgoHeapSizeLimit=2g",
                        "-XX:G1HeapRegionSize=4m",
                        "-jar",
                        "/opt/it's/lib/node/node-1.jar",
                        "--name",
                        "etcd2",
                        "--data-dir",
                        "/data/default/etcd2.etcd",
                        "--listen-peer-urls",
                        "http://127.0.0.1:22380",
                        "--listen-client-urls",
                        "http://127.0.0.1:22379",
                        "--initial-advertise-peer-urls",
                        "http://127.0.0.1:22380",
                        "--advertise-client-urls",
                        "http://127.0.0.1:22379",
                        "--initial-cluster",
                        "etcd1=http://127.0.0.1:2380,etcd2=http://127.0.0.1:22380",
                        "--initial-cluster-state",
                        "new",
                        "--election-timeout",
                        "500",
                        "--auto-compaction-mode",
                        "revision",
                        "--auto-compaction-retention",
                        "10000",
                        "--auto-compaction-near-quota",
                        "--max-snapshots",
                        "2");
    }

    @Test
    void composeFileCompactsLikeLocalCluster() throws Exception {
        List<String> flags = command().arguments();
        String mode = flags.get(flags.indexOf("--auto-compaction-mode") + 1);
        String retention = flags.get(flags.indexOf("--auto-compaction-retention") + 1);

        assertThat(Files.readString(Path.of("../packaging/docker/compose.yaml")))
                .contains(
                        "ETCD_AUTO_COMPACTION_MODE: " + mode,
                        "ETCD_AUTO_COMPACTION_RETENTION: \"" + retention + "\"",
                        "ETCD_AUTO_COMPACTION_NEAR_QUOTA: \"" + flags.contains("--auto-compaction-near-quota"));
    }

    @Test
    void usesAotCacheIfPresent() {
        assertThat(RUNTIME.withCache(Path.of("/opt/node.aot")).command(List.of(), List.of("--name", "x")))
                .containsSubsequence("-XX:AOTCache=/opt/node.aot", "-jar", "--name", "x");
    }

    @Test
    void onlyMembersOnLoopbackMapTheCacheAtAFixedAddress() throws Exception {
        String fixed = "-XX:ArchiveRelocationMode=0";

        assertThat(ownedArguments(Optional.empty()))
                .containsSubsequence("@/opt/it's/lib/node/jvm.options", fixed, "-jar");
        assertThat(ownedArguments(Optional.of(ListenAddress.parse("::1")))).contains(fixed);
        assertThat(ownedArguments(Optional.of(ListenAddress.ALL))).doesNotContain(fixed);
        assertThat(ownedArguments(Optional.of(ListenAddress.parse("172.17.0.1"))))
                .doesNotContain(fixed);
    }

    private static List<String> ownedArguments(Optional<ListenAddress> listen) throws Exception {
        ClusterRecord record = ClusterRecord.bootstrap(ClusterSpec.defaultPorts());
        ClusterLayout layout = ClusterLayout.of(
                Path.of("/data/default"), record.with(record.settings().changedBy(ClusterSpec.ANY.withListen(listen))));
        return NodeCommand.of(RUNTIME, layout, layout.members().getFirst()).ownedArguments();
    }

    @Test
    void ownedMemberGetsFlagsToExitWithItsOwner() {
        assertThat(command().ownedArguments())
                .containsSubsequence(command().arguments())
                .endsWith("--exit-on-stdin-close", "--stay-file", "/data/default/stay", "--fault-injection");
    }

    private static NodeCommand command() {
        SequencedMap<String, MemberPorts> ports = new LinkedHashMap<>();
        ports.put("etcd1", new MemberPorts(2379, 2380));
        ports.put("etcd2", new MemberPorts(22379, 22380));
        ClusterLayout layout = ClusterLayout.of(Path.of("/data/default"), ClusterRecord.bootstrap(ports));
        return NodeCommand.of(RUNTIME, layout, layout.members().get(1));
    }
}
