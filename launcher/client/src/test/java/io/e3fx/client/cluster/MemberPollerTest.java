package io.e3fx.client.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.V2Client;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.TestMember;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class MemberPollerTest {

    private record Claimant(boolean isLeader, OptionalLong raftTerm) implements MemberPoller.Claim {}

    @Test
    void highestTermWinsIfSeveralMembersClaimLeadership() {
        Claimant deposed = new Claimant(true, OptionalLong.of(2));
        Claimant leader = new Claimant(true, OptionalLong.of(3));
        Claimant candidate = new Claimant(false, OptionalLong.of(4));

        assertThat(MemberPoller.leader(List.of(deposed, leader, candidate))).contains(leader);
        assertThat(MemberPoller.leader(List.of(candidate))).isEmpty();
    }

    @Test
    void leaderWatchSurvivesALinkageError() {
        try (TestKit kit = new TestKit()) {
            TestCluster cluster = kit.cluster();
            List<Endpoint> reported = new CopyOnWriteArrayList<>();
            List<Throwable> logged = new CopyOnWriteArrayList<>();
            cluster.traffic().beforeNext(_ -> true, () -> {
                throw new IncompatibleClassChangeError();
            });
            Future<?> watch = kit.clock().submit(() -> {
                Thread.currentThread().setUncaughtExceptionHandler((_, defect) -> logged.add(defect));
                try (V2Client client = new V2Client(cluster.endpoints(), kit.options())) {
                    new MemberPoller(client, kit.clock()).watchLeader(cluster::endpoints, reported::add);
                }
                return true;
            });

            kit.clock().advance(Duration.ofSeconds(5));
            watch.cancel(true);

            assertThat(reported).isEqualTo(cluster.endpoints());
            assertThat(logged).hasSize(1);
        }
    }

    @Test
    void reportsEachLeaderOnceAfterATransferAndACrash() {
        try (TestKit kit = new TestKit()) {
            TestCluster cluster = kit.cluster(3);
            List<Endpoint> reported = new CopyOnWriteArrayList<>();
            Future<?> watch = kit.clock().submit(() -> {
                try (V2Client client = new V2Client(cluster.endpoints(), kit.options())) {
                    new MemberPoller(client, kit.clock()).watchLeader(cluster::endpoints, reported::add);
                }
                return true;
            });
            TestMember first = cluster.leader().orElseThrow();
            TestMember second = cluster.members().getLast();
            kit.clock().advance(Duration.ofSeconds(3));
            cluster.changeLeader(second);
            kit.clock().advance(Duration.ofSeconds(3));
            second.kill();
            kit.clock().advance(Duration.ofSeconds(3));
            watch.cancel(true);

            assertThat(reported)
                    .containsExactly(
                            first.endpoint(),
                            second.endpoint(),
                            cluster.leader().orElseThrow().endpoint());
        }
    }
}
