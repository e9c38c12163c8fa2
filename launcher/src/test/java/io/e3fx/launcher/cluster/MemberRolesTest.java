package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.admin.RaftStatus;
import io.e3fx.launcher.cluster.MemberRoles.Need;
import io.e3fx.launcher.cluster.MemberRoles.View;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemberRolesTest {

    @Test
    void leaderNeedsMajorityOfItsTerm() {
        List<View> views = List.of(view("a", "a", 1), view("b", "c", 2), view("c", "c", 2));

        assertThat(MemberRoles.leader(views).map(View::name)).contains("c");
        assertThat(MemberRoles.follower(views, Need.CONNECTED)).contains("b");
    }

    @Test
    void killedLeaderHasNoRoleWhileOthersStillNameIt() {
        List<View> views = List.of(view("b", "a", 1), view("c", "a", 1));

        assertThat(MemberRoles.leader(views)).isEmpty();
        assertThat(MemberRoles.follower(views, Need.CONNECTED)).isEmpty();
    }

    @Test
    void isolatedLeaderHasNoRoleWhileOthersStillNameIt() {
        assertThat(MemberRoles.leader(List.of(isolated("a", "a"), view("b", "a", 1), view("c", "a", 1))))
                .isEmpty();
    }

    @Test
    void onlyHealingSelectsIsolatedFollower() {
        List<View> views = List.of(view("a", "a", 1), isolated("b", "a"), view("c", "a", 1));

        assertThat(MemberRoles.follower(views, Need.CONNECTED)).contains("c");
        assertThat(MemberRoles.follower(views, Need.FAULTY)).contains("b");
    }

    @Test
    void learnerIsNoFollower() {
        List<View> views = List.of(view("learner", "a", 1), view("a", "a", 1), view("b", "a", 1));

        assertThat(MemberRoles.follower(views, Need.CONNECTED)).contains("b");
    }

    private static View isolated(String name, String leader) {
        return new View(name, view(name, leader, 1).raft(), true);
    }

    private static View view(String name, String leader, long raftTerm) {
        return new View(
                name,
                new RaftStatus(
                        name, Optional.of(leader), raftTerm, 0, 0, 0, 0, List.of("a", "b", "c"), List.of("learner")),
                false);
    }
}
