package io.e3fx.client.members;

import io.e3fx.client.cluster.Member;
import io.e3fx.client.members.MemberLocator.Location;
import io.e3fx.client.members.MemberLocator.Round;
import io.e3fx.client.members.MemberRoute.Report;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.transport.Endpoint;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Classifies unresponsive members as down or merely unreachable, based on what a responding member reports about them.
 * Used by one thread.
 */
final class UnresponsiveMembers {

    private final PeerConnections peers;
    private final InstantSource clock;
    private final Map<String, Instant> lastResponses = new HashMap<>();

    /** When a peer last reported each member as running. This times the outage of one that has never responded. */
    private final Map<String, Instant> lastReports = new HashMap<>();

    UnresponsiveMembers(PeerConnections.Metrics metrics, InstantSource clock) {
        this.peers = new PeerConnections(metrics, clock);
        this.clock = clock;
    }

    void forgetPeers() {
        peers.forget();
    }

    /**
     * Classifies each unresponsive member as down, unreachable or unstarted. May block.
     *
     * @param foreign the addresses at which another cluster responds
     */
    List<ObservedMember> describe(List<Location> silent, ObservedCluster responding, Round round, Set<Endpoint> foreign)
            throws InterruptedException {
        Optional<ObservedMember> witness = responding
                .leader()
                .or(() -> responding.members().stream()
                        .max(Comparator.comparing((ObservedMember member) ->
                                        member.observedState().isConnected())
                                .thenComparingLong(member -> member.raftTerm().orElse(0))));
        Optional<Endpoint> address = witness.map(ObservedMember::address);
        Optional<String> leaderId = address.flatMap(round::at)
                .flatMap(response -> response.stats().value().leaderId());
        Optional<Set<String>> connected = peers.of(
                witness.map(member -> new PeerConnections.Witness(
                        member.address(), member.id(), responding.leader().isPresent())),
                silent.stream()
                        .map(Location::member)
                        .filter(member -> !member.clientUrls().isEmpty())
                        .map(Member::id)
                        .collect(Collectors.toSet()));
        boolean isWitnessConnected =
                witness.filter(member -> member.observedState().isConnected()).isPresent();
        List<ObservedMember> views = silent.stream()
                .map(location -> view(
                        location,
                        report(location.member(), leaderId, connected),
                        isWitnessConnected,
                        witness.isPresent() && isAtAny(location, foreign)))
                .toList();
        responding.members().forEach(member -> lastResponses.put(member.id(), clock.instant()));
        views.stream()
                .filter(member -> member.route().report().isRunning())
                .forEach(member -> lastReports.put(member.id(), clock.instant()));
        return views;
    }

    /**
     * Returns the member's state according to its peers. The peer connection is checked before the leader ID, because
     * followers keep reporting a dead leader until their election timeout.
     */
    private static Report report(Member member, Optional<String> leaderId, Optional<Set<String>> connected) {
        if (connected.filter(ids -> !ids.contains(member.id())).isPresent()) {
            return Report.DISCONNECTED;
        }
        if (leaderId.filter(member.id()::equals).isPresent()) {
            return Report.LEADER;
        }
        return connected.isPresent() ? Report.CONNECTED : Report.NONE;
    }

    private static ObservedState observedState(Location location, Report report, boolean isWitnessConnected) {
        if (location.member().clientUrls().isEmpty()) {
            return ObservedState.UNSTARTED;
        }
        boolean wasProbed = ownAddress(location).isPresent() || location.route() == MemberRoute.Kind.ADVERTISED;
        boolean isDown = switch (report) {
            case LEADER, CONNECTED -> false;
            // A peer reports the member as disconnected. If that peer has no leader, it may be partitioned itself. In
            // that case, trust the report only if this client has also failed to reach the member.
            case DISCONNECTED, REPLACED -> isWitnessConnected || wasProbed;
            // Without a peer's report, an unresponsive member counts as down only if its address has worked before.
            case NONE -> ownAddress(location).isPresent();
        };
        return isDown ? ObservedState.DOWN : ObservedState.UNREACHABLE;
    }

    private static boolean isAtAny(Location location, Set<Endpoint> addresses) {
        return Stream.concat(location.address().stream(), MemberLocator.advertised(location.member()).stream())
                .anyMatch(addresses::contains);
    }

    private static Optional<Endpoint> ownAddress(Location location) {
        return location.address().filter(_ -> !location.route().isShared());
    }

    private ObservedMember view(Location location, Report report, boolean isWitnessConnected, boolean isAddressTaken) {
        Member member = location.member();
        ObservedState observedState = observedState(location, report, isWitnessConnected);
        OptionalLong none = OptionalLong.empty();
        return new ObservedMember(
                member.id(),
                MemberObserver.name(member),
                ownAddress(location).map(Endpoint::uri),
                observedState,
                none,
                none,
                none,
                Optional.empty(),
                Optional.ofNullable(lastResponses.getOrDefault(member.id(), lastReports.get(member.id())))
                        .filter(_ -> observedState == ObservedState.DOWN),
                member.isLearner(),
                Optional.empty(),
                new MemberRoute(
                        location.route(),
                        member.clientUrls(),
                        member.peerUrls(),
                        isAddressTaken && observedState == ObservedState.DOWN ? Report.REPLACED : report));
    }
}
