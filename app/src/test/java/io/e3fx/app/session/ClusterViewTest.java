package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.MemberView.Standing;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Detecting isolated members, quorum and lag. */
class ClusterViewTest {

    @Test
    void whoKnowsNoLeaderWhileOthersFollowOneIsIsolated() {
        assertThat(standings(true, a(Standing.LEADER, 3), b(Standing.FOLLOWER, 3), c(Standing.LEADERLESS, 2)))
                .containsExactly(Standing.LEADER, Standing.FOLLOWER, Standing.ISOLATED);
    }

    @Test
    void theLeaderOfAnOlderTermAndWhoFollowsItAreIsolated() {
        assertThat(standings(false, a(Standing.LEADER, 2), b(Standing.FOLLOWER, 2), c(Standing.LEADER, 3)))
                .containsExactly(Standing.ISOLATED, Standing.ISOLATED, Standing.LEADER);
    }

    @Test
    void withoutALeaderNobodyIsIsolatedAndThereIsNoQuorum() {
        assertThat(standings(false, a(Standing.LEADERLESS, 2), b(Standing.LEADERLESS, 2), c(Standing.DOWN, 0)))
                .containsExactly(Standing.LEADERLESS, Standing.LEADERLESS, Standing.DOWN);
    }

    @Test
    void aPartitionedMemberStaysIsolatedWithoutALeader() {
        ClusterView view = new ClusterView(
                List.of(a(Standing.DOWN, 0), b(Standing.LEADERLESS, 2), c(Standing.LEADERLESS, 2)), Optional.empty());

        assertThat(view.withPartitioned(Set.of("a", "c")).members())
                .extracting(MemberView::standing)
                .containsExactly(Standing.DOWN, Standing.LEADERLESS, Standing.ISOLATED);
    }

    @Test
    void learnersDoNotCountTowardsTheQuorum() {
        standings(true, a(Standing.LEADER, 2), learner(Standing.DOWN, 0));
        standings(false, a(Standing.LEADER, 2), b(Standing.DOWN, 0), learner(Standing.FOLLOWER, 5));
    }

    @Test
    void lagIsTheDistanceToTheHighestIndex() {
        MemberView behind = learner(Standing.FOLLOWER, 5);
        ClusterView view = new ClusterView(List.of(learner(Standing.FOLLOWER, 12), behind), Optional.empty());

        assertThat(view.lag(behind)).hasValue(7);
        assertThat(view.lag(a(Standing.DOWN, 0))).isEmpty();
    }

    private static MemberView learner(Standing standing, long raftIndex) {
        return new MemberView(
                "l",
                "l",
                Optional.empty(),
                standing,
                OptionalLong.of(2),
                OptionalLong.of(raftIndex),
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty(),
                true,
                Optional.empty());
    }

    private static List<Standing> standings(boolean hasQuorum, MemberView... members) {
        ClusterView view = new ClusterView(List.of(members), Optional.empty());
        assertThat(view.hasQuorum()).isEqualTo(hasQuorum);
        return view.members().stream().map(MemberView::standing).toList();
    }

    private static MemberView a(Standing standing, long term) {
        return member("a", standing, term);
    }

    private static MemberView b(Standing standing, long term) {
        return member("b", standing, term);
    }

    private static MemberView c(Standing standing, long term) {
        return member("c", standing, term);
    }

    private static MemberView member(String name, Standing standing, long term) {
        return new MemberView(
                name,
                name,
                Optional.of(URI.create("http://" + name + ":2379")),
                standing,
                OptionalLong.of(term),
                OptionalLong.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty());
    }
}
