package io.e3fx.launcher.health;

import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what makes a cluster that works now lose its quorum when one member stops. Pure. */
record RedundancyFindings(ObservedCluster cluster, HealthHistory history, Map<String, MemberFacts> facts, Instant now) {

    /** etcd dials a lost peer ten times a second, so a link that stays down for this long is not just reconnecting. */
    private static final Duration MIN_LINK_OUTAGE = Duration.ofSeconds(4);

    Stream<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        List<String> broken = brokenLinks();
        if (!broken.isEmpty()) {
            findings.add(new Finding.BrokenLinks(broken));
        }
        for (ObservedMember member : cluster.members()) {
            List<String> peers = cluster.members().stream()
                    .filter(peer -> cannotDial(peer, member))
                    .map(ObservedMember::name)
                    .toList();
            if (!peers.isEmpty()) {
                findings.add(new Finding.OneWayLinks(member.name(), peers));
            }
        }
        if (cluster.voters().size() == 2 && cluster.hasQuorum() && !cluster.isGrpcProxy()) {
            findings.add(new Finding.TwoVoters());
        }
        return findings.stream();
    }

    private List<String> brokenLinks() {
        List<ObservedMember> members = cluster.members();
        List<String> pairs = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            for (ObservedMember other : members.subList(i + 1, members.size())) {
                if (isBroken(members.get(i), other)) {
                    pairs.add(members.get(i).name() + " \u2194 " + other.name());
                }
            }
        }
        return pairs;
    }

    /** Both ends must agree, because Raft's messages still flow if only one of them can open connections. */
    private boolean isBroken(ObservedMember one, ObservedMember other) {
        if (!facts.containsKey(one.id()) || !facts.containsKey(other.id())) {
            // A member that has not been probed may have joined after its peer's last scrape.
            return false;
        }
        if (!metrics(one).isCurrent(now)) {
            return one.observedState().isConnected() && misses(other, one);
        }
        if (!metrics(other).isCurrent(now)) {
            return other.observedState().isConnected() && misses(one, other);
        }
        return misses(one, other) && misses(other, one);
    }

    /** Each failed dial marks the target as disconnected, even while the connections that the target opened work. */
    private boolean cannotDial(ObservedMember source, ObservedMember target) {
        return keepsReporting(source, target, scrape -> scrape.hasLost(target.id()))
                && keepsReporting(
                        target, source, scrape -> scrape.activePeerIds().contains(source.id()));
    }

    /** Whether the member's latest scrapes show other peers but not this one. */
    private boolean misses(ObservedMember member, ObservedMember peer) {
        return keepsReporting(member, peer, scrape -> {
            Set<String> active = scrape.activePeerIds();
            return !active.isEmpty() && !active.contains(peer.id());
        });
    }

    /** Whether the member's scrapes have matched for {@link #MIN_LINK_OUTAGE}, while the peer was responding to us. */
    private boolean keepsReporting(ObservedMember member, ObservedMember peer, Predicate<Scrape> condition) {
        if (!member.observedState().isUp()
                || !peer.observedState().isUp()
                || !metrics(member).isCurrent(now)) {
            return false;
        }
        Instant lastAbsence = history.absences().getOrDefault(peer.id(), Instant.MIN);
        List<Scrape> scrapes = metrics(member).scrapes();
        for (Scrape scrape : scrapes.reversed()) {
            if (!condition.test(scrape) || !scrape.at().isAfter(lastAbsence)) {
                return false;
            }
            if (!scrape.at().plus(MIN_LINK_OUTAGE).isAfter(scrapes.getLast().at())) {
                return true;
            }
        }
        return false;
    }

    private MetricsWindow metrics(ObservedMember member) {
        return facts.getOrDefault(member.id(), MemberFacts.NONE).metrics();
    }
}
