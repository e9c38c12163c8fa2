package io.e3fx.app.session.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how isolated members, the quorum and lag are detected. */
class ObservedClusterTest {

    @Test
    void marksLeaderlessMemberIsolatedIfLeaderExists() {
        assertThat(observedStates(
                        true, a(ObservedState.LEADER, 3), b(ObservedState.FOLLOWER, 3), c(ObservedState.LEADERLESS, 2)))
                .containsExactly(ObservedState.LEADER, ObservedState.FOLLOWER, ObservedState.ISOLATED);
    }

    @Test
    void marksStaleLeaderAndItsFollowersIsolated() {
        assertThat(observedStates(
                        false, a(ObservedState.LEADER, 2), b(ObservedState.FOLLOWER, 2), c(ObservedState.LEADER, 3)))
                .containsExactly(ObservedState.ISOLATED, ObservedState.ISOLATED, ObservedState.LEADER);
    }

    @Test
    void leaderlessClusterHasNoQuorumAndNoIsolatedMembers() {
        assertThat(observedStates(
                        false,
                        a(ObservedState.LEADERLESS, 2),
                        b(ObservedState.LEADERLESS, 2),
                        c(ObservedState.DOWN, 0)))
                .containsExactly(ObservedState.LEADERLESS, ObservedState.LEADERLESS, ObservedState.DOWN);
    }

    @Test
    void marksPartitionedMemberIsolatedEvenIfClusterHasNoLeader() {
        ObservedCluster view = new ObservedCluster(
                List.of(a(ObservedState.DOWN, 0), b(ObservedState.LEADERLESS, 2), c(ObservedState.LEADERLESS, 2)),
                Optional.empty());

        assertThat(view.withPartitioned(Set.of("a", "c")).members())
                .extracting(ObservedMember::observedState)
                .containsExactly(ObservedState.DOWN, ObservedState.LEADERLESS, ObservedState.ISOLATED);
    }

    @Test
    void learnersDoNotCountTowardsTheQuorum() {
        observedStates(true, a(ObservedState.LEADER, 2), learner(ObservedState.DOWN, 0));
        observedStates(false, a(ObservedState.LEADER, 2), b(ObservedState.DOWN, 0), learner(ObservedState.FOLLOWER, 5));
    }

    @Test
    void lagIsTheDistanceToTheHighestIndex() {
        ObservedMember behind = learner(ObservedState.FOLLOWER, 5);
        ObservedCluster view =
                new ObservedCluster(List.of(learner(ObservedState.FOLLOWER, 12), behind), Optional.empty());

        assertThat(view.lag(behind)).hasValue(7);
        assertThat(view.lag(a(ObservedState.DOWN, 0))).isEmpty();
    }

    private static ObservedMember learner(ObservedState observedState, long raftIndex) {
        return ObservedMembers.of(
                "l",
                "l",
                Optional.empty(),
                observedState,
                OptionalLong.of(2),
                OptionalLong.of(raftIndex),
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty(),
                true,
                Optional.empty());
    }

    private static List<ObservedState> observedStates(boolean hasQuorum, ObservedMember... members) {
        ObservedCluster view = new ObservedCluster(List.of(members), Optional.empty());
        assertThat(view.hasQuorum()).isEqualTo(hasQuorum);
        return view.members().stream().map(ObservedMember::observedState).toList();
    }

    private static ObservedMember a(ObservedState observedState, long term) {
        return member("a", observedState, term);
    }

    private static ObservedMember b(ObservedState observedState, long term) {
        return member("b", observedState, term);
    }

    private static ObservedMember c(ObservedState observedState, long term) {
        return member("c", observedState, term);
    }

    private static ObservedMember member(String name, ObservedState observedState, long term) {
        return ObservedMembers.of(
                name,
                name,
                Optional.of(URI.create("http://" + name + ":2379")),
                observedState,
                OptionalLong.of(term),
                OptionalLong.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty());
    }
}
