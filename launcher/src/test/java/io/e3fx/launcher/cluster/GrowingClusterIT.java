package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.v2.ReadOption;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v2.V2Node;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Changes the membership of a cluster under load. */
@Tag("long")
@Timeout(300)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "expects POSIX exit statuses")
class GrowingClusterIT {
    /**
     * Lets the test change the membership immediately. Without this flag, all members must first have been connected
     * for five seconds.
     */
    private static final String NO_RECONFIG_CHECK = "--strict-reconfig-check=false";

    @TempDir
    private Path temporary;

    @Test
    void losesNoWritesOrEventsWhileGrowingAndShrinking() throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(temporary.resolve("fleet"));
                MemberLoad load = new MemberLoad()) {
            CopyOnWriteArrayList<ChangingCluster.ClusterNode> members = new CopyOnWriteArrayList<>();
            members.add(cluster.build("m1"));
            cluster.bootstrap(members, NO_RECONFIG_CHECK);
            load.writeThrough(members.getFirst());
            load.pollThrough(members.getFirst(), members, 1);
            for (int i = 2; i <= 5; i++) {
                grow(cluster, load, members, "m" + i);
            }
            ChangingCluster.ClusterNode leader = cluster.leader(members.getFirst());
            shrink(cluster, load, members, leader);
            shrink(cluster, load, members, members.getFirst());
            for (ChangingCluster.ClusterNode member : members) {
                load.streamThrough(member);
            }
            awaitMore(load, 50);
            load.stopWriting();
            assertThat(load.failure.get()).isEmpty();
            assertNothingMissed(load);
            assertNothingLost(load, members);
            cluster.assertSame(members);
        }
    }

    private static void grow(
            ChangingCluster cluster,
            MemberLoad load,
            CopyOnWriteArrayList<ChangingCluster.ClusterNode> members,
            String name)
            throws Exception {
        ChangingCluster.ClusterNode added = cluster.build(name);
        cluster.add(members.getLast(), added);
        members.add(added);
        cluster.start(added, "existing", members, NO_RECONFIG_CHECK);
        cluster.awaitHealthy(added);
        load.writeThrough(added);
        load.pollThrough(added, members, 1 + newest(load));
        awaitMore(load, 20);
    }

    private static void shrink(
            ChangingCluster cluster,
            MemberLoad load,
            List<ChangingCluster.ClusterNode> members,
            ChangingCluster.ClusterNode removed)
            throws Exception {
        members.remove(removed);
        cluster.remove(members.getLast(), removed);
        cluster.leader(members.getFirst());
        awaitMore(load, 20);
    }

    private static long newest(MemberLoad load) {
        return load.acknowledged.keySet().stream()
                .mapToLong(index -> index)
                .max()
                .orElse(0);
    }

    private static void awaitMore(MemberLoad load, int writes) throws Exception {
        int before = load.acknowledged.size();
        ClusterFixture.await(
                "writes continue", ClusterFixture.TIMEOUT, () -> load.acknowledged.size() >= before + writes);
    }

    private static void assertNothingMissed(MemberLoad load) throws Exception {
        for (MemberLoad.Watcher watcher : load.watchers) {
            ClusterFixture.await(
                    watcher.name() + " sees all, but not " + missing(load, watcher),
                    ClusterFixture.TIMEOUT,
                    () -> missing(load, watcher).isEmpty()
                            || !load.failure.get().isEmpty());
            assertThat(missing(load, watcher)).as(watcher.name()).isEmpty();
        }
        assertThat(load.failure.get()).isEmpty();
    }

    private static List<Long> missing(MemberLoad load, MemberLoad.Watcher watcher) {
        return watcher.missing(load.acknowledged.keySet());
    }

    private static void assertNothingLost(MemberLoad load, List<ChangingCluster.ClusterNode> members) throws Exception {
        for (ChangingCluster.ClusterNode member : members) {
            try (V2Client client = new V2Client(List.of(member.endpoint()))) {
                V2Node all = client.get(MemberLoad.DIRECTORY, ReadOption.QUORUM).value();
                Map<Long, String> kept = all.nodes().stream()
                        .collect(Collectors.toMap(
                                V2Node::modRevision, node -> node.key().toString()));
                assertThat(kept).as(member.name()).containsAllEntriesOf(load.acknowledged);
            }
        }
    }
}
