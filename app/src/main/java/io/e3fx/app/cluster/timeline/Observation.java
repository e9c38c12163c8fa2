package io.e3fx.app.cluster.timeline;

import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.app.cluster.members.MembersViewModel.Card;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The result of one poll of the members, who responded between {@code startedAt} and {@code at}. {@code cards} is empty
 * if the member list is unknown.
 */
record Observation(
        Instant startedAt,
        Instant at,
        ObservedCluster cluster,
        List<Card> cards,
        List<InjectedFault> faults,
        Function<String, Optional<IssuedCommand>> lastFault) {

    List<Fault> faultsOf(String member) {
        return faults.stream()
                .filter(fault -> fault.hasDuration() && fault.member().equals(member))
                .map(Fault::of)
                .distinct()
                .toList();
    }
}
