package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests membership changes under faults. */
@Timeout(300)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "expects POSIX exit statuses")
@Tag("long")
class MemberFaultsIT {
    private static final String NO_RECONFIG_CHECK = "--strict-reconfig-check=false";

    @TempDir
    private Path temporary;

    @Test
    void survivesLeaderKillsDuringAddAndRemove() throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(temporary.resolve("fleet"))) {
            List<ChangingCluster.ClusterNode> members = initialMembers(cluster);
            ChangingCluster.ClusterNode never = cluster.build("never");
            cluster.add(members.getFirst(), never);
            write(members, "/with-one-that-never-started");

            ChangingCluster.ClusterNode leader = cluster.leader(members.getFirst());
            ChangingCluster.ClusterNode added = cluster.build("m4");
            List<ChangingCluster.ClusterNode> named = new ArrayList<>(members);
            named.add(never);
            named.add(added);
            cluster.add(leader, added);
            cluster.start(added, "existing", named, NO_RECONFIG_CHECK);
            cluster.kill(leader);
            List<ChangingCluster.ClusterNode> alive = new ArrayList<>(members);
            alive.remove(leader);
            write(alive, "/without-the-leader");
            cluster.start(leader, "new", members, NO_RECONFIG_CHECK);
            cluster.awaitHealthy(added);
            cluster.awaitHealthy(leader);
            members.add(added);
            write(members, "/with-the-fourth");

            cluster.requestRemoval(members.getFirst(), never);
            ChangingCluster.ClusterNode second = cluster.leader(added);
            ChangingCluster.ClusterNode removed = members.get(second == members.get(0) ? 1 : 0);
            members.remove(removed);
            Thread removal = Thread.startVirtualThread(() -> requestRemovalOnce(cluster, second, removed));
            cluster.kill(second);
            removal.join();
            cluster.start(second, "new", members, NO_RECONFIG_CHECK);
            cluster.awaitHealthy(second);
            cluster.remove(added, removed);
            write(members, "/at-last");
            cluster.assertSame(members);
            assertDoesNotComeBack(cluster, removed, members);
        }
    }

    /** Sends one removal request. The caller checks the outcome later. */
    private static void requestRemovalOnce(
            ChangingCluster cluster, ChangingCluster.ClusterNode through, ChangingCluster.ClusterNode removed) {
        try {
            cluster.send(through, "DELETE", "/v2/members/" + removed.id(), "");
        } catch (IOException e) {
            // The member was killed while handling the request.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void assertDoesNotComeBack(
            ChangingCluster cluster, ChangingCluster.ClusterNode removed, List<ChangingCluster.ClusterNode> members)
            throws Exception {
        cluster.start(removed, "new", members, NO_RECONFIG_CHECK);
        assertThat(removed.process().waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(removed.process().exitValue()).isZero();
        assertThat(cluster.log(removed).strip()).endsWith("the member has been permanently removed from the cluster");
    }

    @Test
    void memberRejoinsOnNewPortsButIsRejectedWithoutItsData() throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(temporary.resolve("fleet"))) {
            List<ChangingCluster.ClusterNode> members = initialMembers(cluster);
            ChangingCluster.ClusterNode moved = members.getLast();
            ChangingCluster.ClusterNode other = members.getFirst();
            cluster.move(other, moved);
            write(members, "/before");
            cluster.stop(moved);
            moved.changeClientPort();
            cluster.start(moved, "new", members, NO_RECONFIG_CHECK);
            cluster.awaitHealthy(moved);
            ClusterFixture.await(
                    "its new client URL is known",
                    ClusterFixture.TIMEOUT,
                    () -> cluster.send(other, "GET", "/v2/members", "")
                            .body()
                            .contains("\"clientURLs\":[\"" + moved.clientUrl() + "\"]"));
            cluster.kill(members.get(1));
            write(List.of(other, moved), "/two-of-three-must-be-enough");
            cluster.start(members.get(1), "new", members, NO_RECONFIG_CHECK);
            write(members, "/three-again");

            cluster.kill(moved);
            delete(cluster.dataDir(moved));
            cluster.start(moved, "new", members, NO_RECONFIG_CHECK);
            assertThat(moved.process().waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(moved.process().exitValue()).isEqualTo(1);
            assertThat(cluster.log(moved)).contains("member " + moved.id() + " has already been bootstrapped");
            // The member can rejoin with a new ID.
            cluster.requestRemoval(other, moved);
            cluster.add(other, moved);
            cluster.start(moved, "existing", members, NO_RECONFIG_CHECK);
            cluster.awaitHealthy(moved);
            write(members, "/whole-again");
            cluster.assertSame(members);
        }
    }

    private static List<ChangingCluster.ClusterNode> initialMembers(ChangingCluster cluster) throws Exception {
        List<ChangingCluster.ClusterNode> members = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            members.add(cluster.build("m" + i));
        }
        cluster.bootstrap(members, NO_RECONFIG_CHECK);
        return members;
    }

    /** Writes through each member, retrying until it accepts the write. */
    private static void write(List<ChangingCluster.ClusterNode> members, String directory) throws Exception {
        for (ChangingCluster.ClusterNode member : members) {
            try (V2Client client = new V2Client(List.of(member.endpoint()))) {
                ClusterFixture.await(
                        "a write through " + member.name(),
                        ClusterFixture.TIMEOUT,
                        () -> isWritten(client, directory + "/" + member.name()));
            }
        }
    }

    private static boolean isWritten(V2Client client, String key) throws InterruptedException {
        try {
            client.set(key, "1");
            return true;
        } catch (io.e3fx.client.EtcdException e) {
            return false;
        }
    }

    private static void delete(Path path) throws IOException {
        try (Stream<Path> all = Files.walk(path)) {
            for (Path one : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(one);
            }
        }
    }
}
