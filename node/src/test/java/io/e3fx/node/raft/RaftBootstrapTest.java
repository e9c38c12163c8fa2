package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.faults.Direction;
import io.e3fx.node.faults.Effect;
import io.e3fx.node.faults.Fault;
import io.e3fx.node.faults.Faults;
import io.e3fx.node.machine.ClusterInfo;
import io.e3fx.node.machine.Leadership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests cluster bootstrap, before any data directory is registered. */
@Timeout(90)
@Tag("extended")
class RaftBootstrapTest {
    private static final long NO_SNAPSHOTS = 1_000_000;

    @TempDir
    private Path folder;

    @Test
    void bootstrapsWithTwoOfThreeMembers() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            List<MemberId> ids = cluster.ids();
            cluster.start(ids.get(0));
            cluster.start(ids.get(1));
            cluster.set(ids.get(0), "/a", "1");
            cluster.start(ids.get(2));
            cluster.set(ids.get(2), "/b", "2");
            cluster.awaitSameState();
            assertThat(cluster.failures).isEmpty();
        }
    }

    /**
     * The election timeout is set longer than the test timeout, so the test fails if a member waits for an election
     * timeout before it campaigns.
     */
    @Test
    void membersStartedTogetherElectLeaderWithoutWaitingForElectionTimeout() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            cluster.election = Duration.ofMinutes(2);
            List<MemberId> ids = cluster.ids();
            cluster.startAll();
            cluster.set(ids.get(0), "/a", "1");
            cluster.awaitSameState();
            cluster.stopAll();

            cluster.startAll();
            cluster.set(ids.get(1), "/b", "2");
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void singleMemberBecomesLeaderWithoutWaitingForElectionTimeout() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            cluster.election = Duration.ofMinutes(2);
            cluster.startAll();
            cluster.set(cluster.ids().getFirst(), "/a", "1");
        }
    }

    @Test
    void initialMemberCannotVoteAgainAfterDataLoss() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId wiped = cluster.follower();
            MemberId leader = cluster.leader();
            cluster.stop(wiped);
            delete(folder.resolve(wiped.text()));
            assertThat(cluster.member(leader).applied().state().membership().member(wiped))
                    .hasValueSatisfying(member -> assertThat(member.dataId()).isEmpty());
            // Check that the leader still reports the wiped member's old data directory ID. This report makes a second
            // bootstrap of that member fail, provided that it reaches the leader.
            List<ClusterInfo> responses = new StartupRequests(Optional.empty())
                    .fetchClusterInfo(
                            List.of(new MemberUrl("http://" + cluster.address(leader))), Duration.ofSeconds(5));
            assertThat(responses.getFirst().seenDataIds()).containsEntry(wiped, data(wiped));

            // Restart the wiped member with a new data directory ID. This simulates a second bootstrap during which no
            // peer was reachable to reject it.
            cluster.data.put(wiped, new DataId(4711));
            cluster.start(wiped);
            RaftCluster.await("the member exits", () -> !cluster.failures.isEmpty());
            assertThat(cluster.failures.getFirst()).startsWith("member " + wiped + " has already been bootstrapped");
            assertThat(cluster.member(wiped).leadership().raftTerm()).isZero();

            cluster.failures.clear();
            cluster.stop(wiped);
            cluster.set(leader, "/a", "1");
        }
    }

    /** The stale member has never seen the wiped member's first data directory, so it accepts the second. */
    @Test
    void wipedLateMemberCannotElectStaleLeader() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            MemberId complete = cluster.ids().get(0);
            MemberId stale = cluster.ids().get(1);
            MemberId wiped = cluster.ids().get(2);
            Faults faults = new Faults(System::nanoTime);
            cluster.faults.put(stale, faults);
            cluster.start(complete);
            cluster.start(stale);
            cluster.set(stale, "/a", "1");
            cluster.stop(complete);
            Fault isolation = new Fault(Optional.empty(), EnumSet.allOf(Direction.class), new Effect.Refuse());
            assertThat(faults.inject(isolation, Faults.MAX_DURATION)).isTrue();
            RaftCluster.await(
                    "the isolated member does not lead",
                    () -> !cluster.division(stale).getInfo().isLeader());
            cluster.start(complete);
            cluster.start(wiped);
            var acknowledged =
                    cluster.set(wiped, "/a", "2").applied().state().v2().store();
            cluster.stop(complete);
            cluster.stop(wiped);
            delete(folder.resolve(wiped.text()));
            cluster.data.put(wiped, new DataId(4711));
            faults.heal();

            cluster.startAndAwaitLog(wiped, "the vote of member " + wiped + " does not count");
            assertThat(cluster.roleAfterCampaign(stale)).isEqualTo(Leadership.Role.FOLLOWER);

            cluster.stop(wiped);
            cluster.start(complete);
            RaftCluster.await(
                    "the stale member has the acknowledged write",
                    () -> cluster.member(stale).applied().state().v2().store().equals(acknowledged));
            assertThat(cluster.failures).isEmpty();
        }
    }

    private static DataId data(MemberId id) {
        return new DataId(id.value());
    }

    private static void delete(Path path) throws IOException {
        try (Stream<Path> all = Files.walk(path)) {
            for (Path one : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(one);
            }
        }
    }
}
