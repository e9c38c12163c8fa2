package io.e3fx.node.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.machine.ClusterInfo;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;

class FirstElectionTest {
    private static final InitialMembers INITIAL_MEMBERS =
            new InitialMembers("t", new TreeMap<>(Map.of("a", urls(1), "b", urls(2), "c", urls(3))));
    private static final List<MemberId> SORTED = INITIAL_MEMBERS.membership().members().stream()
            .map(ClusterMember::id)
            .sorted()
            .toList();

    @Test
    void oneInitialMemberCampaignsFirst() {
        assertThat(SORTED)
                .filteredOn(member -> FirstElection.isFirst(member, known(Set.copyOf(SORTED))))
                .containsExactly(SORTED.getFirst());
    }

    @Test
    void formerVoterDoesNotCampaignFirst() {
        Set<MemberId> voters = new HashSet<>(SORTED);
        voters.remove(SORTED.getFirst());
        assertThat(SORTED)
                .filteredOn(member -> FirstElection.isFirst(member, known(voters)))
                .containsExactly(SORTED.get(1));
    }

    @Test
    void onlyFirstElectionTimeoutIsShortened() {
        RaftProperties properties = new RaftProperties();
        TimeDuration shortest = TimeDuration.valueOf(500, TimeUnit.MILLISECONDS);
        TimeDuration longest = TimeDuration.valueOf(1, TimeUnit.SECONDS);
        Rpc.setTimeoutMin(properties, shortest);
        Rpc.setTimeoutMax(properties, longest);

        FirstElection.campaignImmediately(properties);
        assertThat(Rpc.firstElectionTimeoutMax(properties).toLong(TimeUnit.MILLISECONDS))
                .isLessThan(Duration.ofMillis(100).toMillis());
        assertThat(Rpc.timeoutMin(properties, null)).isEqualTo(shortest);

        new FirstElection(properties).onCampaign();
        assertThat(Rpc.firstElectionTimeoutMin(properties)).isEqualTo(shortest);
        assertThat(Rpc.firstElectionTimeoutMax(properties)).isEqualTo(longest);
    }

    private static ClusterInfo known(Set<MemberId> voters) {
        return new ClusterInfo(INITIAL_MEMBERS, INITIAL_MEMBERS.membership(), 0, voters, Map.of());
    }

    private static List<MemberUrl> urls(int port) {
        return List.of(new MemberUrl("http://127.0.0.1:" + port));
    }
}
