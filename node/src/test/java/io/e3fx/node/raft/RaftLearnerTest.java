package io.e3fx.node.raft;

import static io.e3fx.node.raft.RaftMembershipTest.running;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.faults.Direction;
import io.e3fx.node.faults.Effect;
import io.e3fx.node.faults.Fault;
import io.e3fx.node.faults.Faults;
import io.e3fx.node.machine.Batch;
import io.e3fx.node.machine.BatchCodec;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.Origin;
import io.e3fx.node.peer.PeerNetwork;
import io.e3fx.node.raft.peer.PeerLinks;
import io.e3fx.node.raft.peer.RatisPeers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
class RaftLearnerTest {
    private static final long NO_SNAPSHOTS = 1_000_000;

    @TempDir
    Path folder;

    @Test
    void twoLearnersReceiveTheLogAndArePromoted() throws Exception {
        try (RaftCluster cluster = running(folder, 1, NO_SNAPSHOTS)) {
            MemberId voter = cluster.leader();
            MemberId one = cluster.addLearner(voter, 2);
            MemberId two = cluster.addLearner(voter, 2);
            join(cluster, one, voter);
            join(cluster, two, voter);
            assertThat(cluster.voters(voter)).containsExactly(voter);
            assertThat(cluster.member(two).applied().state().format()).isEqualTo(DataFormat.THREE);

            promote(cluster, voter, one);
            promote(cluster, voter, two);
            cluster.awaitVoters(voter, one, two);
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void learnerReplicatesButIsExcludedFromQuorumUntilPromoted() throws Exception {
        try (RaftCluster cluster = running(folder, 1, 50)) {
            MemberId voter = cluster.leader();
            for (int i = 0; i < 300; i++) {
                cluster.set(voter, "/k" + i % 7, "v".repeat(3000) + i);
            }
            MemberId learner = cluster.addLearner(voter);
            assertThat(cluster.change(voter, promotion(learner))).contains(Membership.Problem.NO_LEARNER_IN_SYNC);
            join(cluster, learner, voter);
            // Check that the learner installed the leader's snapshot. Startup replaces its state once, so any further
            // replacement comes from a snapshot.
            assertThat(cluster.replacements.get(learner)).isGreaterThan(1);

            cluster.stopAll();
            cluster.start(voter);
            cluster.set(voter, "/without", "1");
            assertThat(cluster.voters(voter)).containsExactly(voter);
            cluster.start(learner);
            cluster.awaitSameState();

            promote(cluster, voter, learner);
            cluster.awaitVoters(voter, learner);
            cluster.set(learner, "/with", "1");
            assertThat(cluster.change(learner, promotion(learner))).contains(Membership.Problem.NOT_LEARNER);
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void learnerKeepsReplicatingWhenVotersChangeAndExitsWhenRemoved() throws Exception {
        try (RaftCluster cluster = running(folder, 1, NO_SNAPSHOTS)) {
            MemberId initialMember = cluster.leader();
            MemberId learner = cluster.addLearner(initialMember);
            join(cluster, learner, initialMember);
            MemberId voter = cluster.add(initialMember);
            cluster.join(voter, initialMember);
            cluster.awaitVoters(initialMember, voter);
            cluster.remove(voter, initialMember);
            cluster.stop(initialMember);
            cluster.set(voter, "/a", "1");
            cluster.awaitSameState();

            cluster.remove(voter, learner);
            RaftCluster.await("the learner exits", () -> cluster.removed.contains(learner));
            RaftCluster.await("replication to the learner stops", () -> !isListener(cluster, voter, learner));
            assertThat(cluster.failures).isEmpty();
        }
    }

    /**
     * The promotion raises the number of voters to four and the quorum to three. After the leader dies, the two
     * remaining original voters therefore need the learner's vote. The learner must vote even though it started as a
     * Ratis listener and does not know of its promotion.
     */
    @Test
    void promotedLearnerVotesWhenLeaderDiesDuringPromotion() throws Exception {
        try (RaftCluster cluster = running(folder, 3, NO_SNAPSHOTS)) {
            MemberId learner = cluster.addLearner(cluster.leader());
            Faults faults = new Faults(System::nanoTime);
            cluster.faults.put(learner, faults);
            join(cluster, learner, cluster.leader());
            cluster.stop(learner);
            cluster.start(learner);
            MemberId leader = cluster.leader();
            List<MemberId> others =
                    cluster.ids().stream().filter(id -> !id.equals(leader)).toList();
            Effect delay = new Effect.Delay(Duration.ofMillis(100));
            assertThat(faults.inject(
                            new Fault(Optional.of(leader), EnumSet.of(Direction.IN), delay), Duration.ofMinutes(1)))
                    .isTrue();

            promote(cluster, others.getFirst(), learner);
            RaftCluster.await(
                    "the change has begun",
                    () -> others.stream().allMatch(id -> cluster.voters(id).contains(learner)));
            cluster.stop(leader);

            assertThat(cluster.leader()).isNotEqualTo(leader);
            cluster.set(learner, "/a", "1");
            assertThat(cluster.voters(learner)).hasSize(4);
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void twoMemberClusterRecoversFromStopDuringPromotion() throws Exception {
        try (RaftCluster cluster = running(folder, 1, NO_SNAPSHOTS)) {
            MemberId voter = cluster.leader();
            MemberId learner = cluster.addLearner(voter);
            join(cluster, learner, voter);
            promote(cluster, voter, learner);
            cluster.awaitVoters(voter, learner);
            cluster.set(learner, "/a", "1");
            cluster.stopAll();
            // Append a configuration entry to the promoted learner's log only. With the longer log, only that member
            // can win the next election.
            cluster.interruptChange(learner, voter, 100, Set.of(voter), Set.of(voter, learner));

            cluster.start(learner);
            cluster.start(voter);
            cluster.set(cluster.leader(), "/a", "2");
            assertThat(cluster.failures).isEmpty();
        }
    }

    /** Ratis alone would keep both: a learner never campaigns, and a busy leader never checks its majority. */
    @Test
    void busyLeaderAndItsLearnerReportNoLeaderWithoutMajority() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 2, NO_SNAPSHOTS);
                PeerNetwork network = cluster.network(Optional.empty());
                PeerLinks links =
                        new PeerLinks(cluster.clusterId(), OptionalLong.empty(), network, Duration.ofSeconds(5))) {
            cluster.ids().forEach(id -> cluster.faults.put(id, new Faults(System::nanoTime)));
            cluster.startAll();
            cluster.awaitFormatUpgrade();
            MemberId learner = cluster.addLearner(cluster.leader());
            join(cluster, learner, cluster.leader());
            MemberId leader = cluster.leader();
            MemberId follower = cluster.ids().stream()
                    .filter(id -> !id.equals(leader))
                    .findFirst()
                    .orElseThrow();
            byte[] batch = BatchCodec.encode(
                    new Batch(new Origin(new MemberId(42), 1), 1, List.of(new Command.Barrier(RaftCluster.NOW))));

            Fault cut = new Fault(Optional.empty(), EnumSet.allOf(Direction.class), new Effect.Refuse());
            assertThat(cluster.faults.get(follower).inject(cut, Duration.ofMinutes(2)))
                    .isTrue();
            RaftCluster.await("the leader steps down", () -> {
                var _ = links.propose(leader, batch);
                return cluster.member(leader).leadership().leader().isEmpty();
            });
            RaftCluster.await(
                    "the learner reports no leader",
                    () -> cluster.member(learner).leadership().leader().isEmpty());

            cluster.faults.get(follower).heal();
            assertThat(cluster.leader()).isIn(leader, follower);
            assertThat(cluster.failures).isEmpty();
        }
    }

    private static void join(RaftCluster cluster, MemberId learner, MemberId through) throws Exception {
        cluster.join(learner, through);
        RaftCluster.await("the learner is a Raft listener", () -> isListener(cluster, learner, learner));
        cluster.set(through, "/joined", "1");
        cluster.awaitSameState();
    }

    private static boolean isListener(RaftCluster cluster, MemberId seenBy, MemberId learner) {
        return cluster.division(seenBy).getRaftConf().getPeer(RatisPeers.peerId(learner), RaftPeerRole.LISTENER)
                != null;
    }

    /** Retries while the learner is not in sync, as clients do. */
    private static void promote(RaftCluster cluster, MemberId through, MemberId learner) {
        RaftCluster.await(
                "the learner is promoted",
                () -> cluster.member(through)
                        .memberChanges()
                        .request(promotion(learner))
                        .join()
                        .isEmpty());
    }

    private static Command.PromoteMember promotion(MemberId learner) {
        return new Command.PromoteMember(learner, RaftCluster.NOW);
    }
}
