package io.e3fx.app.cluster.members;

import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The link between two members, inferred from their status and the injected faults.
 *
 * @param from the lower of the two indexes into {@link ObservedCluster#members}
 * @param to the higher index
 * @param fault the most severe injected fault on the link
 * @param lag the follower's lag, if the link is replicating
 */
record MemberLink(int from, int to, State state, Optional<InjectedFault> fault, OptionalLong lag) {

    enum State {
        /** The leader replicates its log over this link. */
        REPLICATING,
        /** No log is replicated over this link, as between two followers, or the link's state is unknown. */
        IDLE,
        DELAYED,
        PARTITIONED
    }

    /** All pairs of members, in a stable order. */
    static List<MemberLink> of(ObservedCluster cluster, List<InjectedFault> faults) {
        List<MemberLink> links = new ArrayList<>();
        for (int to = 1; to < cluster.members().size(); to++) {
            for (int from = 0; from < to; from++) {
                links.add(between(from, to, cluster, faults));
            }
        }
        return links;
    }

    private static MemberLink between(int from, int to, ObservedCluster cluster, List<InjectedFault> faults) {
        ObservedMember a = cluster.members().get(from);
        ObservedMember b = cluster.members().get(to);
        Optional<InjectedFault> fault = faults.stream()
                .filter(each -> affects(each, a, b) || affects(each, b, a))
                .min(Comparator.comparing(InjectedFault::kind));
        if (fault.isPresent()) {
            State state = fault.get().kind() == InjectedFault.Kind.PARTITION ? State.PARTITIONED : State.DELAYED;
            return new MemberLink(from, to, state, fault, OptionalLong.empty());
        }
        Optional<ObservedMember> follower = cluster.leader()
                .filter(leader -> leader.equals(a) || leader.equals(b))
                .map(leader -> leader.equals(a) ? b : a)
                .filter(member -> member.observedState().isConnected());
        return new MemberLink(
                from,
                to,
                follower.isPresent() ? State.REPLICATING : State.IDLE,
                fault,
                follower.map(cluster::lag).orElse(OptionalLong.empty()));
    }

    private static boolean affects(InjectedFault fault, ObservedMember member, ObservedMember peer) {
        return fault.member().equals(member.name()) && fault.affects(peer.id());
    }
}
