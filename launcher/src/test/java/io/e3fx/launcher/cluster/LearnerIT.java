package io.e3fx.launcher.cluster;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.admin.RaftStatus;
import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a learner beside one voter, where counting it as a voter would change every result. */
@Tag("long")
@Timeout(300)
class LearnerIT {

    @TempDir
    private Path home;

    @Test
    void learnerCountsOnlyAfterItsPromotion() throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters").resolve("default"), 1);
        KnownCluster known = new KnownCluster(folder);
        try (LocalCluster cluster = LocalCluster.open(folder, NodeRuntime.find(), _ -> {})) {
            cluster.start();
            cluster.awaitReady(TIMEOUT);

            assertThat(run("add", "--learner")).endsWith("as a learner\n");
            assertThat(raft(cluster).learnerIds()).hasSize(1);
            assertThat(known.endpoints()).hasSize(1);
            assertThat(folder.resolve("cluster.json")).content().contains("\"learner\"");
            assertThat(CommandRun.of(home, "add", "--learner").err()).contains("too many learners");
            assertThat(CommandRun.of(home, "remove", "etcd1", "--yes").err()).contains("etcd1 is the last member");
            assertThat(CommandRun.of(home, "experiment", "kill-leader").err()).contains("has a learner");

            run("stop", "etcd2");
            assertThat(cluster.quorum().hasMajority()).isTrue();
            assertThat(known.readStatus().quorum().hasMajority()).isTrue();
            run("wipe", "etcd2", "--yes");
            assertThat(raft(cluster).learnerIds()).hasSize(1);

            assertThat(run("promote", "etcd2")).isEqualTo("etcd2 was promoted to a voter\n");
            assertThat(raft(cluster).voterIds()).hasSize(2);
            assertThat(known.endpoints()).hasSize(2);
            assertThat(folder.resolve("cluster.json")).content().doesNotContain("\"learner\"");
            assertThat(run("promote", "etcd2")).isEqualTo("etcd2 is already a voter\n");
        }
    }

    private String run(String... words) {
        CommandRun result = CommandRun.of(home, words);
        result.assertStatus(0);
        return result.out();
    }

    private static RaftStatus raft(LocalCluster cluster) throws InterruptedException {
        return MemberAdmin.of(cluster.layout().member("etcd1")).raft().orElseThrow();
    }
}
