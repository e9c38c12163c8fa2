package io.e3fx.node.raft;

import static io.e3fx.node.raft.RaftMembershipTest.running;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Leadership;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
class RaftMissedChangeTest {
    private static final long NO_SNAPSHOTS = 1_000_000;

    @TempDir
    Path folder;

    @Test
    void memberThatMissedPromotionVotesForPromotedLearner() throws Exception {
        try (RaftCluster cluster = running(folder, 3, NO_SNAPSHOTS)) {
            MemberId learner = cluster.addLearner(cluster.leader());
            cluster.join(learner, cluster.leader());
            cluster.set(cluster.leader(), "/joined", "1");
            cluster.awaitSameState();
            MemberId stale = cluster.ids().getLast();
            cluster.stop(stale);
            var promotion = new Command.PromoteMember(learner, RaftCluster.NOW);
            RaftCluster.await(
                    "the learner is promoted",
                    () -> cluster.member(cluster.leader())
                            .memberChanges()
                            .request(promotion)
                            .join()
                            .isEmpty());
            leaveOnly(cluster, learner);

            cluster.start(stale);

            cluster.set(cluster.leader(), "/b", "2");
            cluster.awaitSameState();
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void memberThatMissedAdditionWaitsForAnotherMember() throws Exception {
        try (RaftCluster cluster = running(folder, 3, NO_SNAPSHOTS)) {
            MemberId stale = cluster.ids().getLast();
            cluster.stop(stale);
            MemberId added = cluster.add(cluster.leader());
            cluster.join(added, cluster.leader());
            leaveOnly(cluster, added);

            cluster.startAndAwaitLog(stale, "cannot vote for unknown member " + added);
            assertThat(cluster.roleAfterCampaign(added)).isEqualTo(Leadership.Role.FOLLOWER);

            cluster.start(cluster.ids().getFirst());
            cluster.set(cluster.leader(), "/b", "2");
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void lateInitialMemberFollowsLeaderThatWasAddedMeanwhile() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            MemberId late = cluster.ids().getLast();
            cluster.start(cluster.ids().get(0));
            cluster.start(cluster.ids().get(1));
            MemberId added = cluster.add(cluster.leader());
            cluster.join(added, cluster.leader());
            RaftCluster.await(
                    "the member is a voter", () -> cluster.voters(added).contains(added));
            RaftCluster.await("the added member leads", () -> {
                cluster.member(cluster.leader())
                        .administration()
                        .makeLeader(added)
                        .handle((_, _) -> true)
                        .join();
                return cluster.leader().equals(added);
            });
            cluster.set(added, "/a", "1");

            cluster.start(late);

            cluster.awaitSameState();
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void joiningMemberThatHasAppliedNothingRestartsWithOtherVoters() throws Exception {
        try (RaftCluster cluster = running(folder, 3, NO_SNAPSHOTS)) {
            MemberId leader = cluster.leader();
            MemberId follower = cluster.follower();
            MemberId joining = cluster.add(follower);
            List<MemberId> others =
                    cluster.ids().stream().filter(id -> !id.equals(follower)).toList();
            for (MemberId id : others) {
                cluster.stop(id);
            }
            cluster.join(joining, follower);
            cluster.stop(joining);
            for (MemberId id : others) {
                cluster.start(id);
            }
            cluster.remove(cluster.leader(), follower);
            RaftCluster.await("the voter is gone", () -> !cluster.voters(leader).contains(follower));
            cluster.stop(follower);

            cluster.join(joining, leader);

            cluster.set(joining, "/a", "1");
            assertThat(cluster.failures).isEmpty();
        }
    }

    /** The advice for a lost quorum selects the member by this index. */
    @Test
    void flushedIndexSurvivesRestartWithoutLeader() throws Exception {
        try (RaftCluster cluster = running(folder, 2, NO_SNAPSHOTS)) {
            MemberId survivor = cluster.leader();
            long written = cluster.set(survivor, "/a", "1").applied().raftIndex();
            for (MemberId id : cluster.ids()) {
                cluster.stop(id);
            }

            cluster.start(survivor);

            assertThat(cluster.member(survivor).administration().details().log().flushed())
                    .isGreaterThanOrEqualTo(written);
        }
    }

    /** Lets a new voter replace the second initial member, and then stops the first. */
    private static void leaveOnly(RaftCluster cluster, MemberId newVoter) throws Exception {
        MemberId first = cluster.ids().getFirst();
        MemberId replaced = cluster.ids().get(1);
        RaftCluster.await("the member is a voter", () -> cluster.voters(first).contains(newVoter));
        cluster.remove(first, replaced);
        cluster.stop(replaced);
        cluster.set(newVoter, "/a", "1");
        cluster.stop(first);
    }
}
