package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.ClusterInfoCodec;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.DataFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests adding and removing members, changing their peer URLs, and the resulting Ratis voter changes. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
class RaftMembershipTest {
    private static final long NO_SNAPSHOTS = 1_000_000;

    @TempDir
    Path folder;

    @Test
    void unstartedMemberNeitherVotesNorBlocksWrites() throws Exception {
        try (RaftCluster cluster = running(folder, 1, NO_SNAPSHOTS)) {
            MemberId only = cluster.leader();
            MemberId absent = cluster.add(only);
            cluster.set(only, "/a", "1");
            assertThat(cluster.voters(only)).containsExactly(only);
            cluster.stop(only);
            cluster.start(only);
            cluster.set(only, "/a", "2");
            cluster.remove(only, absent);
            cluster.set(only, "/a", "3");
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void quorumOfNewClusterAdoptsFormatsBeforeLastMemberStarts() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            List<MemberId> ids = cluster.ids();
            for (int start = 0; start < 2; start++) {
                cluster.stopAll();
                RaftConsensus first = cluster.start(ids.get(0));
                cluster.start(ids.get(1));
                cluster.awaitFormatUpgrade();
                RaftCluster.await("format 3 is supported", () -> first.supports(DataFormat.THREE));
            }
            cluster.start(ids.get(2));
            cluster.awaitSameState();
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void growsToThreeMembersAndSurvivesLossOfInitialMember() throws Exception {
        try (RaftCluster cluster = running(folder, 1, NO_SNAPSHOTS)) {
            MemberId initialMember = cluster.leader();
            cluster.set(initialMember, "/a", "1");
            MemberId second = cluster.add(initialMember);
            cluster.join(second, initialMember);
            cluster.awaitVoters(initialMember, second);
            cluster.set(second, "/b", "2");
            MemberId third = cluster.add(second);
            cluster.join(third, second);
            cluster.awaitVoters(initialMember, second, third);
            cluster.set(third, "/c", "3");
            cluster.awaitSameState();
            cluster.stop(initialMember);
            cluster.set(third, "/d", "4");
            cluster.start(initialMember);
            cluster.awaitSameState();
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void joiningMemberCatchesUpFromSnapshotAndLog() throws Exception {
        try (RaftCluster cluster = running(folder, 1, 50)) {
            MemberId initialMember = cluster.leader();
            for (int i = 0; i < 300; i++) {
                cluster.set(initialMember, "/k" + i % 7, "v".repeat(3000) + i);
            }
            MemberId second = cluster.add(initialMember);
            cluster.join(second, initialMember);
            cluster.awaitVoters(initialMember, second);
            cluster.set(second, "/after", "1");
            cluster.awaitSameState();
            // Check that the leader's snapshot was installed. The member's state is replaced once at startup, and again
            // when a snapshot is installed.
            assertThat(cluster.replacements.get(second)).isGreaterThan(1);
        }
    }

    @Test
    void removedMemberLosesVoteAndExits() throws Exception {
        try (RaftCluster cluster = running(folder, 3, NO_SNAPSHOTS)) {
            MemberId removed = cluster.follower();
            MemberId leader = cluster.leader();
            cluster.remove(leader, removed);
            assertThat(cluster.voters(leader)).doesNotContain(removed).hasSize(2);
            RaftCluster.await("the member exits", () -> cluster.removed.contains(removed));
            cluster.stop(removed);
            cluster.set(leader, "/a", "1");
            assertThat(cluster.removed).containsExactly(removed);
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void removedLeaderExitsAndAnotherMemberTakesOver() throws Exception {
        try (RaftCluster cluster = running(folder, 3, NO_SNAPSHOTS)) {
            MemberId removed = cluster.leader();
            cluster.remove(removed, removed);
            RaftCluster.await("the member exits", () -> cluster.removed.contains(removed));
            cluster.stop(removed);
            MemberId next = cluster.leader();
            assertThat(next).isNotEqualTo(removed);
            assertThat(cluster.voters(next)).hasSize(2).doesNotContain(removed);
            cluster.set(next, "/a", "1");
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void removesLeaderOrFollowerFromTwoMemberCluster() throws Exception {
        for (boolean removesLeader : new boolean[] {false, true}) {
            Path own = folder.resolve("" + removesLeader);
            try (RaftCluster cluster = running(own, 2, NO_SNAPSHOTS)) {
                MemberId removed = removesLeader ? cluster.leader() : cluster.follower();
                MemberId other = cluster.ids().stream()
                        .filter(id -> !id.equals(removed))
                        .findFirst()
                        .orElseThrow();
                cluster.remove(other, removed);
                RaftCluster.await("the member exits", () -> cluster.removed.contains(removed));
                cluster.stop(removed);
                cluster.set(other, "/a", "1");
                assertThat(cluster.voters(other)).containsExactly(other);
            }
        }
    }

    /** The test restarts both members, because the removal cannot be committed without the removed member's vote. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoMemberClusterRecoversFromStopDuringRemoval(boolean removesLeader) throws Exception {
        try (RaftCluster cluster = running(folder, 2, NO_SNAPSHOTS)) {
            MemberId removed = removesLeader ? cluster.leader() : cluster.follower();
            MemberId staying = removesLeader ? cluster.follower() : cluster.leader();
            var _ = cluster.member(removed).propose(new Command.RemoveMember(removed, RaftCluster.NOW));
            RaftCluster.await(
                    "the membership change is applied",
                    () -> cluster.member(staying)
                            .applied()
                            .state()
                            .membership()
                            .removed()
                            .contains(removed));
            cluster.stop(removed);
            cluster.stop(staying);
            cluster.start(staying);
            cluster.start(removed);
            RaftCluster.await("the member exits", () -> cluster.removed.contains(removed));
            cluster.stop(removed);
            cluster.set(staying, "/a", "1");
            assertThat(cluster.voters(staying)).containsExactly(staying);
            assertThat(cluster.failures).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void addedMemberCanRestartWhileBeingRemoved(boolean leads) throws Exception {
        try (RaftCluster cluster = running(folder, 1, NO_SNAPSHOTS)) {
            MemberId initialMember = cluster.leader();
            MemberId joined = cluster.add(initialMember);
            cluster.join(joined, initialMember);
            cluster.awaitVoters(initialMember, joined);
            if (leads) {
                // Retry the leadership transfer, because Ratis rejects it until the new configuration is committed.
                RaftCluster.await(
                        "the new member is the leader",
                        () -> cluster.member(joined)
                                .administration()
                                .makeLeader(joined)
                                .handle((_, failure) -> failure == null)
                                .join());
            }
            var _ = cluster.member(joined).propose(new Command.RemoveMember(joined, RaftCluster.NOW));
            RaftCluster.await(
                    "the new member has applied the change",
                    () -> cluster.member(joined)
                            .applied()
                            .state()
                            .membership()
                            .removed()
                            .contains(joined));
            cluster.stop(initialMember);
            cluster.stop(joined);

            cluster.start(joined);
            cluster.start(initialMember);
            RaftCluster.await("the member exits", () -> cluster.removed.contains(joined));
            cluster.stop(joined);
            cluster.set(initialMember, "/a", "1");
            assertThat(cluster.voters(initialMember)).containsExactly(initialMember);
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void leavingMemberStillVotesIfRestartedBeforeRemovalCompletes() throws Exception {
        try (RaftCluster cluster = running(folder, 2, NO_SNAPSHOTS)) {
            MemberId staying = cluster.leader();
            MemberId leaving = cluster.follower();
            cluster.awaitFormatUpgrade();
            cluster.set(leaving, "/a", "1");
            cluster.stopAll();
            cluster.interruptChange(staying, leaving, 100, Set.of(staying, leaving), Set.of(staying));
            cluster.interruptChange(leaving, staying, 100, Set.of(staying, leaving), Set.of(staying));

            cluster.start(leaving);
            cluster.start(staying);
            cluster.set(cluster.leader(), "/a", "2");
            assertThat(cluster.failures).isEmpty();
        }
    }

    /**
     * The added member is the only voter left, so it must campaign after its restart. Without a snapshot, however, it
     * cannot know that the Raft configuration that made it a voter is committed.
     */
    @Test
    void addedMemberCampaignsAfterRestartWithoutSnapshot() throws Exception {
        try (RaftCluster cluster = running(folder, 1, NO_SNAPSHOTS)) {
            MemberId initialMember = cluster.leader();
            MemberId joined = cluster.add(initialMember);
            cluster.join(joined, initialMember);
            cluster.awaitVoters(initialMember, joined);
            cluster.remove(joined, initialMember);
            cluster.stopAll();

            cluster.start(joined);
            assertThat(cluster.leader()).isEqualTo(joined);
        }
    }

    @Test
    void memberRemovedWhileDownExitsOnRestart() throws Exception {
        try (RaftCluster cluster = running(folder, 3, NO_SNAPSHOTS)) {
            MemberId removed = cluster.follower();
            cluster.stop(removed);
            cluster.remove(cluster.leader(), removed);
            cluster.start(removed);
            RaftCluster.await("the member exits", () -> cluster.removed.contains(removed));
            cluster.stop(removed);
            cluster.set(cluster.leader(), "/a", "1");
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void rejectsRemovalOfLastMember() throws Exception {
        try (RaftCluster cluster = running(folder, 1, NO_SNAPSHOTS)) {
            MemberId only = cluster.leader();
            assertThat(cluster.change(only, new Command.RemoveMember(only, RaftCluster.NOW)))
                    .contains(Membership.Problem.LAST_MEMBER);
            cluster.set(only, "/a", "1");
        }
    }

    /**
     * After changing one member's URL, the test stops a different member. Writes then have a quorum only if the member
     * with the new URL still votes.
     */
    @Test
    void memberKeepsVotingAfterPeerUrlChange() throws Exception {
        try (RaftCluster cluster = running(folder, 3, NO_SNAPSHOTS)) {
            MemberId moving = cluster.follower();
            MemberId leader = cluster.leader();
            MemberId other = cluster.ids().stream()
                    .filter(id -> !id.equals(moving) && !id.equals(leader))
                    .findFirst()
                    .orElseThrow();
            cluster.move(leader, moving, RaftCluster.freeUrl());
            cluster.set(leader, "/before", "1");
            cluster.stop(moving);
            cluster.start(moving);
            cluster.stop(other);
            cluster.set(leader, "/with", "1");
            cluster.set(moving, "/through", "1");
            cluster.start(other);
            cluster.awaitSameState();
            // After a full restart, members cannot apply the log until they have connected to each other. Check that
            // they know the new URL before applying the log.
            cluster.stopAll();
            cluster.start(moving);
            cluster.start(other);
            cluster.set(other, "/after", "1");
            assertThat(cluster.failures).isEmpty();
        }
    }

    /**
     * If the latest peer URLs were not saved, a restarted member would dial its peer's old address, and the two might
     * never connect.
     */
    @Test
    void persistsLatestPeerUrlsOnShutdown() throws Exception {
        try (RaftCluster cluster = running(folder, 2, NO_SNAPSHOTS)) {
            MemberId staying = cluster.leader();
            MemberId moving = cluster.follower();
            MemberUrl url = RaftCluster.freeUrl();
            var _ = cluster.member(staying).propose(new Command.MoveMember(moving, List.of(url), RaftCluster.NOW));
            RaftCluster.await("the membership change is applied", () -> knows(cluster, staying, url));
            cluster.stop(staying);
            Path kept = folder.resolve(staying.text()).resolve("peers");
            assertThat(ClusterInfoCodec.decode(Files.readAllBytes(kept))
                            .membership()
                            .members())
                    .anyMatch(member -> member.peerUrls().contains(url));
        }
    }

    @Test
    void changesPeerUrlsOfBothMembersInTurn() throws Exception {
        try (RaftCluster cluster = running(folder, 2, NO_SNAPSHOTS)) {
            for (MemberId id : cluster.ids()) {
                MemberUrl url = RaftCluster.freeUrl();
                cluster.move(cluster.leader(), id, url);
                RaftCluster.await(
                        "all members know the new member",
                        () -> cluster.alive().stream().allMatch(one -> knows(cluster, one, url)));
                cluster.stop(id);
                cluster.start(id);
                cluster.set(id, "/" + id, "1");
            }
            cluster.awaitSameState();
        }
    }

    private static boolean knows(RaftCluster cluster, MemberId id, MemberUrl url) {
        return cluster.member(id).applied().state().membership().members().stream()
                .anyMatch(member -> member.peerUrls().contains(url));
    }

    /** A member that has lost its data has forgotten how it voted, so it could vote twice in one term. */
    @Test
    void rejectsMemberThatLostItsData() throws Exception {
        try (RaftCluster cluster = running(folder, 3, NO_SNAPSHOTS)) {
            MemberId wiped = cluster.follower();
            MemberId leader = cluster.leader();
            cluster.awaitSameState();
            List<MemberId> others = new ArrayList<>(cluster.ids());
            others.remove(wiped);
            cluster.stopAll();
            delete(folder.resolve(wiped.text()));
            cluster.data.put(wiped, new DataId(4711));
            cluster.start(wiped);
            cluster.start(others.getFirst());
            RaftCluster.await("the member exits", () -> !cluster.failures.isEmpty());
            assertThat(cluster.failures.getFirst()).startsWith("member " + wiped + " has already been bootstrapped");
            assertThat(cluster.member(others.getFirst()).leadership().leader()).isEmpty();
            cluster.failures.clear();
            cluster.stop(wiped);
            cluster.start(others.getLast());
            cluster.set(others.getLast(), "/a", "1");
            assertThat(cluster.leader()).isNotEqualTo(wiped);
            assertThat(leader).isNotEqualTo(wiped);
        }
    }

    @Test
    void recoversFromLeaderFailureDuringAdd() throws Exception {
        for (int attempt = 0; attempt < 2; attempt++) {
            Path own = folder.resolve("" + attempt);
            try (RaftCluster cluster = running(own, 3, NO_SNAPSHOTS)) {
                MemberId leader = cluster.leader();
                cluster.set(leader, "/a", "1");
                MemberId added = cluster.add(leader);
                cluster.join(added, leader);
                int entries = attempt;
                RaftCluster.await(
                        "the change has begun",
                        () -> entries == 0 || cluster.voters(leader).contains(added));
                cluster.stop(leader);
                List<MemberId> rest = new ArrayList<>(cluster.ids());
                rest.remove(leader);
                cluster.set(rest.getFirst(), "/b", "2");
                cluster.start(leader);
                rest.add(leader);
                rest.add(added);
                cluster.awaitVoters(rest.toArray(MemberId[]::new));
                cluster.set(added, "/c", "3");
                cluster.awaitSameState();
                assertThat(cluster.failures).isEmpty();
            }
        }
    }

    @Test
    void recoversFromLeaderFailureDuringRemoval() throws Exception {
        try (RaftCluster cluster = running(folder, 3, NO_SNAPSHOTS)) {
            MemberId leader = cluster.leader();
            MemberId removed = cluster.follower();
            cluster.set(leader, "/a", "1");
            var committed = cluster.member(leader)
                    .propose(new Command.RemoveMember(removed, RaftCluster.NOW))
                    .get(10, TimeUnit.SECONDS);
            assertThat(committed.outcome()).isEmpty();
            cluster.stop(leader);
            List<MemberId> rest = new ArrayList<>(cluster.ids());
            rest.remove(removed);
            cluster.start(leader);
            cluster.awaitVoters(rest.toArray(MemberId[]::new));
            RaftCluster.await("the member exits", () -> cluster.removed.contains(removed));
            cluster.stop(removed);
            cluster.set(leader, "/b", "2");
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void voterChangesSurviveFullRestart() throws Exception {
        try (RaftCluster cluster = running(folder, 1, 50)) {
            MemberId initialMember = cluster.leader();
            MemberId second = cluster.add(initialMember);
            cluster.join(second, initialMember);
            MemberId third = cluster.add(initialMember);
            cluster.join(third, initialMember);
            cluster.awaitVoters(initialMember, second, third);
            cluster.remove(second, initialMember);
            RaftCluster.await("the member exits", () -> cluster.removed.contains(initialMember));
            cluster.stop(initialMember);
            for (int i = 0; i < 200; i++) {
                cluster.set(third, "/k" + i % 7, "v".repeat(3000));
            }
            cluster.stop(second);
            cluster.stop(third);
            cluster.start(third);
            cluster.start(second);
            cluster.set(second, "/after", "1");
            cluster.awaitVoters(second, third);
            Membership membership = cluster.member(second).applied().state().membership();
            assertThat(membership.byId().keySet()).containsExactlyInAnyOrder(second, third);
            assertThat(membership.removed()).containsExactly(initialMember);
            assertThat(cluster.failures).isEmpty();
        }
    }

    /** Starts a cluster and registers each member's data directory, as real members do soon after startup. */
    static RaftCluster running(Path folder, int members, long snapshotEntries) throws Exception {
        RaftCluster cluster = new RaftCluster(folder, members, snapshotEntries);
        cluster.startAll();
        for (MemberId id : cluster.ids()) {
            publish(cluster, id);
        }
        return cluster;
    }

    /**
     * Publishes the member's attributes and data directory ID. Retries as a real member does, because the first
     * election may outlast the request timeout.
     */
    private static void publish(RaftCluster cluster, MemberId id) {
        Command<?> publication = new Command.Publish(
                id, "m", List.of(new MemberUrl("http://c:1")), new DataId(id.value()), 1 << 30, RaftCluster.NOW);
        RaftCluster.await(
                "the member is registered",
                () -> cluster.member(id)
                        .propose(publication)
                        .handle((_, failure) -> failure == null)
                        .join());
    }

    private static void delete(Path path) throws IOException {
        try (Stream<Path> all = Files.walk(path)) {
            for (Path one : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(one);
            }
        }
    }
}
