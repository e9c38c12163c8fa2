package io.e3fx.launcher.cluster;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.e3fx.client.admin.SpaceQuota;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import io.e3fx.launcher.cluster.spec.SavedCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Timeout(300)
class MemberQuotaIT {

    @Test
    void rejectsAQuotaAtWhichTheMembersWouldCompact(@TempDir Path home) throws Exception {
        KnownCluster known = new KnownCluster(ClusterFixture.prepare(home.resolve("demo"), 1));
        SaveFiles.write(home.resolve("saved"), 3, 1);
        Optional<MemberMemory> memory = Optional.of(MemberMemory.parse("512m"));
        ClusterSpec spec = ClusterSpec.ANY.withMemory(memory).withSnapshot(new SavedCluster(home.resolve("saved")));
        try (LocalCluster cluster =
                FreshStart.check(known, spec).open(LocalCluster.Tenure.LASTING, NodeRuntime.find(), _ -> {})) {
            cluster.start();
            cluster.awaitReady(TIMEOUT);
            SpaceQuota reported = known.storage(known.readStatus()).quota().orElseThrow();
            assertThat(MemberQuota.of(memory, List.of()).bytes()).isCloseTo(reported.quotaBytes(), withinPercentage(5));

            MemberQuota.of(memory, List.of("--quota-backend-bytes=4300000")).requireKeepsData(known);
            assertThatThrownBy(() -> MemberQuota.of(memory, List.of("--quota-backend-bytes=4100000"))
                            .requireKeepsData(known))
                    .hasMessageContaining("too low for the 3");
        }

        ClusterSpec lowered = withFlags("--quota-backend-bytes=3500000");
        assertThatThrownBy(() -> LocalCluster.open(known.folder(), lowered, NodeRuntime.find(), _ -> {}))
                .hasMessageContaining("too low for the 3");
        assertThat(known.readStatus().layout().settings().memberFlags()).isEmpty();
        ClusterSpec restored = lowered.withSnapshot(new SavedCluster(home.resolve("saved")));
        Path other = ClusterFixture.prepare(home.resolve("new"), 1);
        assertThatThrownBy(() -> LocalCluster.open(other, restored, NodeRuntime.find(), _ -> {}))
                .hasMessageContaining("too low for the 3");
        // A reset discards the snapshot's history with any quota.
        assertThatNoException().isThrownBy(() -> FreshStart.check(known, restored));

        // The data fits the first quota. With the second, the members do not compact to free space.
        for (ClusterSpec harmless : List.of(
                withFlags("--quota-backend-bytes=4300000"),
                withFlags("--quota-backend-bytes=3500000", "--auto-compaction-retention=0"))) {
            LocalCluster.open(known.folder(), harmless, NodeRuntime.find(), _ -> {})
                    .close();
        }
        assertThat(known.readStatus().layout().settings().memberFlags()).contains("--quota-backend-bytes=3500000");
    }

    @Test
    void rejectsThatQuotaAfterACrashToo(@TempDir Path home) throws Exception {
        KnownCluster known = new KnownCluster(ClusterFixture.prepare(home.resolve("demo"), 1));
        SaveFiles.write(home.resolve("saved"), 3, 1);
        ClusterSpec spec = ClusterSpec.ANY.withSnapshot(new SavedCluster(home.resolve("saved")));
        try (LocalCluster cluster = LocalCluster.open(known.folder(), spec, NodeRuntime.find(), _ -> {})) {
            cluster.start();
            cluster.awaitReady(TIMEOUT);
            for (ProcessHandle member : new ClusterFiles(known.folder()).runningProcesses()) {
                member.destroyForcibly();
                member.onExit().get();
            }
        }

        ClusterSpec lowered = withFlags("--quota-backend-bytes=3500000");
        assertThatThrownBy(() -> LocalCluster.open(known.folder(), lowered, NodeRuntime.find(), _ -> {}))
                .hasMessageContaining("too low for the 3");
    }

    @Test
    void acceptsAnyQuotaForKeysWithoutHistory(@TempDir Path home) throws Exception {
        KnownCluster known = new KnownCluster(ClusterFixture.prepare(home.resolve("demo"), 1));
        SaveFiles.write(home.resolve("saved"), 3);
        ClusterSpec tight = withFlags("--quota-backend-bytes=3500000");
        ClusterSpec spec = tight.withSnapshot(new SavedCluster(home.resolve("saved")));
        ClusterSpec full = withFlags("--quota-backend-bytes=2000000");
        try (LocalCluster cluster =
                FreshStart.check(known, spec).open(LocalCluster.Tenure.LASTING, NodeRuntime.find(), _ -> {})) {
            cluster.start();
            cluster.awaitReady(TIMEOUT);
            MemberQuota.of(Optional.empty(), full.memberFlags().orElseThrow()).requireKeepsData(known);
        }

        LocalCluster.open(known.folder(), full, NodeRuntime.find(), _ -> {}).close();
        assertThat(known.readStatus().layout().settings().memberFlags()).contains("--quota-backend-bytes=2000000");
    }

    private static ClusterSpec withFlags(String... flags) {
        return ClusterSpec.ANY.withMemberFlags(Optional.of(List.of(flags)));
    }
}
