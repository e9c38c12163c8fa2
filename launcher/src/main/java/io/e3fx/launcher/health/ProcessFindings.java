package io.e3fx.launcher.health;

import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.launcher.health.Finding.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Derives the findings about restarts, elections and file descriptors. In a rolling restart each member can be the leader when its turn comes, so each restarted member excuses one election. Pure.
 */
record ProcessFindings(ObservedCluster cluster, HealthHistory history, Map<String, MemberFacts> facts, Instant now) {

    private static final int FREQUENT_RESTARTS = 2;
    private static final int FREQUENT_ELECTIONS = 3;

    /** etcd only counts past leader changes, so they are frequent if the mean time between them is at most this. */
    private static final Duration FREQUENT_ELECTION_GAP = Duration.ofMinutes(20);

    /** The fraction of the limit at which etcd logs a warning. */
    private static final double DESCRIPTORS_WARNING = 0.8;

    private static final double DESCRIPTORS_CRITICAL = 0.95;

    Stream<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        for (ObservedMember member : cluster.members()) {
            int restarts = process(member).recentRestarts(now).size();
            if (restarts >= FREQUENT_RESTARTS) {
                findings.add(new Finding.Restarts(member.name(), restarts));
            }
            descriptors(member).ifPresent(findings::add);
        }
        int elections = history.elections().size();
        long restarted =
                cluster.voters().stream().filter(this::mayHaveRestarted).count();
        if (elections - restarted >= FREQUENT_ELECTIONS) {
            findings.add(new Finding.FrequentElections(elections));
        } else {
            cluster.members().stream()
                    .flatMap(member -> pastElections(member).stream())
                    .max(Comparator.comparingLong(Finding.PastElections::count))
                    .ifPresent(findings::add);
        }
        return findings.stream();
    }

    /** Without metrics, a restart looks like any other time in which the member did not respond. */
    private boolean mayHaveRestarted(ObservedMember member) {
        return process(member).last().isPresent()
                ? !process(member).recentRestarts(now).isEmpty()
                : history.absences().containsKey(member.id());
    }

    private Optional<Finding.PastElections> pastElections(ObservedMember member) {
        Optional<Scrape> scrape = current(member);
        Optional<Instant> start = scrape.flatMap(Scrape::startedAt).filter(now::isAfter);
        boolean hasCalmedDown = process(member)
                .leaderStableSince()
                .plus(HealthHistory.ELECTION_WINDOW)
                .isBefore(now);
        if (start.isEmpty() || hasCalmedDown) {
            return Optional.empty();
        }
        Scrape own = scrape.orElseThrow();
        long restarted = cluster.voters().stream()
                .filter(other ->
                        current(other).map(theirs -> theirs.startedAfter(own)).orElse(true))
                .count();
        long unexplained = own.leaderChanges() - restarted;
        boolean isFrequent = unexplained >= FREQUENT_ELECTIONS
                && Duration.between(start.get(), now).dividedBy(unexplained).compareTo(FREQUENT_ELECTION_GAP) <= 0;
        return isFrequent
                ? Optional.of(new Finding.PastElections(member.name(), own.leaderChanges(), start.get()))
                : Optional.empty();
    }

    private Optional<Finding> descriptors(ObservedMember member) {
        // A member without free descriptors cannot be scraped, so its last figures count until it is down.
        Optional<Scrape> scrape = process(member)
                .last()
                .filter(last -> last.at().plus(HealthHistory.ELECTION_WINDOW).isAfter(now));
        if (scrape.isEmpty() || member.observedState() == ObservedMember.ObservedState.DOWN) {
            return Optional.empty();
        }
        double open = scrape.get().value(Scrape.OPEN_FDS, "").orElse(0);
        double max = scrape.get().value(Scrape.MAX_FDS, "").orElse(0);
        if (max == 0 || open / max < DESCRIPTORS_WARNING) {
            return Optional.empty();
        }
        Severity severity = open / max < DESCRIPTORS_CRITICAL ? Severity.WARNING : Severity.CRITICAL;
        return Optional.of(new Finding.Descriptors(member.name(), (long) open, (long) max, severity));
    }

    private Optional<Scrape> current(ObservedMember member) {
        MemberFacts known = facts.getOrDefault(member.id(), MemberFacts.NONE);
        return member.observedState().isUp() && known.metrics().isCurrent(now)
                ? known.process().last()
                : Optional.empty();
    }

    private ProcessHistory process(ObservedMember member) {
        return facts.getOrDefault(member.id(), MemberFacts.NONE).process();
    }
}
