package io.e3fx.client.members;

import io.e3fx.client.cluster.MemberStats.Role;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.transport.FanOut;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;

/**
 * Describes the members that deny Status to the user, from their metrics. A term has at most one leader, so metrics
 * count if they were requested after the member reported its current term. They are requested here at most once per
 * member and term; the health checks' regular reads keep them current. Used by one thread.
 */
final class DeniedMembers {

    /** Two periods of the slowest regular reads, which are those of a hidden tab, and time for a response. */
    private static final Duration MAX_AGE = Duration.ofSeconds(45);

    private record Term(OptionalLong number, long firstSeenNanos) {}

    private final PeerConnections.Metrics metrics;
    private final Scheduler clock;
    private Map<String, Term> terms = Map.of();

    DeniedMembers(PeerConnections.Metrics metrics, Scheduler clock) {
        this.metrics = metrics;
        this.clock = clock;
    }

    /** Returns the responding v3 members, with what the metrics add to those without a status. May block. */
    List<ObservedMember> describe(List<ObservedMember> responding, ExecutorService executor)
            throws InterruptedException {
        // An election fails the requests in flight. Beside a leader, such a member would be taken for partitioned.
        boolean isMidElection = responding.stream().anyMatch(this::hasNewTerm)
                && responding.stream().anyMatch(member -> member.observedState() == ObservedState.LEADERLESS);
        var _ = FanOut.poll(executor, recordTerms(responding), member -> metrics.read(member.address()));
        List<ObservedMember> described = responding.stream()
                .map(member -> current(member).map(member::with).orElse(member))
                .toList();
        List<ObservedMember> withRoles =
                described.stream().map(DeniedMembers::withRole).toList();
        // A follower's metrics do not name its leader, so followers alone would look like a cluster without one.
        return hasOneLeader(withRoles) && !isMidElection ? withRoles : described;
    }

    private boolean hasNewTerm(ObservedMember member) {
        Term known = terms.get(member.id());
        return known != null && !known.number().equals(member.raftTerm());
    }

    /** Returns the members whose metrics are due. Forgets absent members, which may return with another version. */
    private List<ObservedMember> recordTerms(List<ObservedMember> responding) {
        Map<String, Term> next = new HashMap<>();
        List<ObservedMember> due = new ArrayList<>();
        for (ObservedMember member : responding) {
            if (member.status().isPresent()) {
                continue;
            }
            Term known = terms.get(member.id());
            if (known != null && !hasNewTerm(member)) {
                next.put(member.id(), known);
                continue;
            }
            next.put(member.id(), new Term(member.raftTerm(), clock.nanoTime()));
            // Metrics that have been unavailable must not delay the poll after each election.
            if (known == null || recent(member).isPresent()) {
                due.add(member);
            }
        }
        terms = next;
        return due;
    }

    private Optional<PublishedStatus> recent(ObservedMember member) {
        return metrics.latest(member.id())
                .filter(status -> clock.since(status.requestedNanos()).compareTo(MAX_AGE) <= 0);
    }

    private Optional<PublishedStatus> current(ObservedMember member) {
        return Optional.ofNullable(terms.get(member.id()))
                .flatMap(term -> recent(member).filter(status -> status.requestedNanos() - term.firstSeenNanos() >= 0));
    }

    private static ObservedMember withRole(ObservedMember member) {
        // Only such a member has served a linearizable request in this poll, which a deposed leader cannot do.
        boolean hasQuorum = member.observedState() == ObservedState.ROLE_UNKNOWN && !member.isLearner();
        if (!hasQuorum || member.raftTerm().isEmpty()) {
            return member;
        }
        return switch (member.published().map(PublishedStatus::role).orElse(Role.UNKNOWN)) {
            case LEADER -> member.with(ObservedState.LEADER);
            case FOLLOWER -> member.with(ObservedState.FOLLOWER);
            case CANDIDATE, UNKNOWN -> member;
        };
    }

    /** An election between the requests can leave the newest term with no claim, or with two. */
    private static boolean hasOneLeader(List<ObservedMember> members) {
        OptionalLong newest = members.stream()
                .filter(member -> member.observedState().isConnected())
                .flatMapToLong(member -> member.raftTerm().stream())
                .max();
        long claims = members.stream()
                .filter(member -> member.isLeader() && member.raftTerm().equals(newest))
                .count();
        return claims == 1;
    }
}
