package io.e3fx.app.session.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.members.MembershipPlan.Obstacle;
import io.e3fx.client.cluster.MemberChange;
import io.e3fx.client.maintenance.Maintenance.Errors;
import io.e3fx.client.maintenance.Maintenance.Status;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MembershipPlanTest {
    private static final MemberChange UPDATE = new MemberChange.Update("2", List.of(URI.create("http://a.invalid:1")));

    @ParameterizedTest
    @CsvSource({
        "3.4.45, 3.4.45, false",
        "3.5.30, 3.5.31, false",
        "3.5.31, 3.5.30, false",
        "3.5.31, 3.5.31, true",
        "3.5.33, 3.6.11, false",
        "3.5.33, 3.6.12, true",
        "3.6.12, 3.7.0-alpha.0, false",
        "3.7.0, 3.10.0, true",
        "3.7.1, '', false"
    })
    void learnerUrlsChangeOnlyIfEveryMemberHasTheFix(String voter, String learner, boolean isAllowed) {
        MembershipPlan plan = plan(
                UPDATE,
                member("1", ObservedState.LEADER, false, voter),
                member("2", ObservedState.FOLLOWER, true, learner));

        assertThat(plan.obstacle()).isEqualTo(isAllowed ? Optional.empty() : Optional.of(Obstacle.LEARNER_URLS));
    }

    @Test
    void removesAbsentVoterThatALeaderDoesNotNeed() {
        MembershipPlan plan = plan(
                new MemberChange.Remove("2"),
                member("1", ObservedState.LEADER, false, "3.5.30"),
                member("2", ObservedState.UNSTARTED, false, ""));

        assertThat(plan.obstacle()).isEmpty();
        assertThat(plan.needsEvidence()).isFalse();
    }

    @Test
    void upgradeIsNoEvidenceThatMembersCanVote() {
        MembershipPlan plan = plan(
                new MemberChange.Remove("1"),
                member("1", ObservedState.LEADER, false, "3.7.1"),
                member("2", ObservedState.FOLLOWER, false, "3.7.1"));

        assertThat(plan.needsEvidence()).isTrue();
        assertThat(plan.isSafeWith(Set.of("1", "2"))).isTrue();
    }

    private static MembershipPlan plan(MemberChange change, ObservedMember... members) {
        return new MembershipPlan(change, new ObservedCluster(List.of(members), Optional.empty()), Set.of(), Set.of());
    }

    /** Creates a member, which reports no status if the version is empty. */
    private static ObservedMember member(String id, ObservedState state, boolean isLearner, String version) {
        OptionalLong none = OptionalLong.empty();
        Optional<Status> status = version.isEmpty()
                ? Optional.empty()
                : Optional.of(new Status(version, 0, 0, none, isLearner, Errors.NONE, Optional.empty()));
        return ObservedMembers.of(
                id,
                id,
                Optional.empty(),
                state,
                none,
                none,
                none,
                Optional.empty(),
                Optional.empty(),
                isLearner,
                status);
    }
}
