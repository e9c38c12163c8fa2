package io.e3fx.app.cluster.timeline;

import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.app.cluster.members.MembersViewModel.Card;
import io.e3fx.app.session.members.ObservedCluster;
import java.time.Instant;
import java.util.List;

/** The result of one poll of the members. It has no cards if the member list is unknown. */
record Observation(Instant at, ObservedCluster cluster, List<Card> cards, List<InjectedFault> faults) {

    List<Fault> faultsOf(String member) {
        return faults.stream()
                .filter(fault -> fault.member().equals(member))
                .map(Fault::of)
                .distinct()
                .toList();
    }
}
