package io.e3fx.app.session;

import io.e3fx.app.session.MemberLocator.Location;
import io.e3fx.app.session.MemberLocator.Round;
import io.e3fx.app.session.MemberRoute.Report;
import io.e3fx.app.session.MemberView.Standing;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Member;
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

/**
 * Classifies unresponsive members as down or merely unreachable, based on what a responding member reports about them.
 * Used by one thread.
 */
final class SilentMembers {

    private final PeerConnections peers;
    private final InstantSource clock;
    private final Map<String, Instant> downSince = new HashMap<>();

    SilentMembers(PeerConnections.Metrics metrics, InstantSource clock) {
        this.peers = new PeerConnections(metrics, clock);
        this.clock = clock;
    }

    /** May block. */
    List<MemberView> describe(List<Location> silent, ClusterView responding, Round round) throws InterruptedException {
        Optional<MemberView> witness = responding
                .leader()
                .or(() -> responding.members().stream()
                        .max(Comparator.comparing(
                                        (MemberView member) -> member.standing().isInTouch())
                                .thenComparingLong(member -> member.raftTerm().orElse(0))));
        Optional<Endpoint> address = witness.flatMap(MemberView::clientUrl).map(Endpoint::new);
        Optional<String> leaderId = address.flatMap(round::at)
                .flatMap(response -> response.stats().value().leaderId());
        Optional<Set<String>> connected = peers.of(
                address.map(at ->
                        new PeerConnections.Witness(at, responding.leader().isPresent())),
                silent.stream()
                        .map(Location::member)
                        .filter(member -> !member.clientUrls().isEmpty())
                        .map(Member::id)
                        .collect(Collectors.toSet()));
        boolean isWitnessInTouch =
                witness.filter(member -> member.standing().isInTouch()).isPresent();
        List<MemberView> views = silent.stream()
                .map(location -> view(location, report(location.member(), leaderId, connected), isWitnessInTouch))
                .toList();
        downSince
                .keySet()
                .retainAll(views.stream()
                        .filter(member -> member.standing() == Standing.DOWN)
                        .map(MemberView::id)
                        .toList());
        return views;
    }

    /** A follower reports a dead leader until its election timeout, so a closed connection takes precedence. */
    private static Report report(Member member, Optional<String> leaderId, Optional<Set<String>> connected) {
        if (connected.filter(ids -> !ids.contains(member.id())).isPresent()) {
            return Report.DISCONNECTED;
        }
        if (leaderId.filter(member.id()::equals).isPresent()) {
            return Report.LEADER;
        }
        return connected.isPresent() ? Report.CONNECTED : Report.NONE;
    }

    private static Standing standing(Location location, Report report, boolean isWitnessInTouch) {
        if (location.member().clientUrls().isEmpty()) {
            return Standing.UNSTARTED;
        }
        boolean wasProbed = location.address().isPresent() || location.route() == MemberRoute.Kind.ADVERTISED;
        boolean isDown = switch (report) {
            case LEADER, CONNECTED -> false;
            // A witness without a leader may be the one that is cut off.
            case DISCONNECTED -> isWitnessInTouch || wasProbed;
            // No response at an address that has never worked is no evidence that the member is down.
            case NONE -> location.address().isPresent();
        };
        return isDown ? Standing.DOWN : Standing.UNREACHABLE;
    }

    private MemberView view(Location location, Report report, boolean isWitnessInTouch) {
        Member member = location.member();
        Standing standing = standing(location, report, isWitnessInTouch);
        OptionalLong none = OptionalLong.empty();
        return new MemberView(
                member.id(),
                MemberPoll.name(member),
                location.address().map(Endpoint::uri),
                standing,
                none,
                none,
                none,
                Optional.empty(),
                standing == Standing.DOWN
                        ? Optional.of(downSince.computeIfAbsent(member.id(), _ -> clock.instant()))
                        : Optional.empty(),
                member.isLearner(),
                Optional.empty(),
                new MemberRoute(location.route(), member.clientUrls(), report));
    }
}
