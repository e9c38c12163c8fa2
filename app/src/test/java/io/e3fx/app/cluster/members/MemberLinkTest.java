package io.e3fx.app.cluster.members;

import static io.e3fx.app.cluster.members.MemberLink.State.DELAYED;
import static io.e3fx.app.cluster.members.MemberLink.State.IDLE;
import static io.e3fx.app.cluster.members.MemberLink.State.PARTITIONED;
import static io.e3fx.app.cluster.members.MemberLink.State.REPLICATING;
import static io.e3fx.app.session.maintenance.FakeMaintenance.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.cluster.members.InjectedFault.Kind;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember.ObservedState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the states of the links between three members. Assertions list the links in the order 1-2, 1-3, 2-3. */
class MemberLinkTest {

    @Test
    void leaderReplicatesToConnectedFollowers() {
        assertThat(states(ObservedState.FOLLOWER)).containsExactly(REPLICATING, IDLE, REPLICATING);
        assertThat(states(ObservedState.DOWN)).containsExactly(REPLICATING, IDLE, IDLE);
    }

    @Test
    void showsInjectedFaultsOnLinksAndPartitionOverridesDelay() {
        InjectedFault delay =
                new InjectedFault("etcd3", Kind.DELAY, List.of(), false, Duration.ofMillis(5), Instant.MAX);
        InjectedFault cut = new InjectedFault("etcd1", Kind.PARTITION, List.of("3"), false, Duration.ZERO, Instant.MAX);

        assertThat(states(ObservedState.FOLLOWER, delay, cut)).containsExactly(REPLICATING, PARTITIONED, DELAYED);
    }

    private static List<MemberLink.State> states(ObservedState third, InjectedFault... faults) {
        ObservedCluster cluster = new ObservedCluster(
                List.of(member(1, ObservedState.FOLLOWER), member(2, ObservedState.LEADER), member(3, third)),
                Optional.empty());
        return MemberLink.of(cluster, List.of(faults)).stream()
                .map(MemberLink::state)
                .toList();
    }
}
