package io.e3fx.launcher.health;

import io.e3fx.client.members.ObservedMember;
import io.e3fx.launcher.health.Finding.Severity;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks one member's metrics against two sets of limits from etcd. The p99 is compared with the limits of etcd's alert
 * rules (contrib/mixin). The median is compared with the stricter limits of etcd's FAQ. The FAQ means those for the
 * p99, but many healthy clusters would fail that check.
 *
 * <p>Three alert rules have no finding. {@code etcdHighNumberOfFailedGRPCRequests} also counts client errors, and needs
 * five minutes of data. {@code etcdGRPCRequestsSlow} needs {@code --metrics=extensive}. {@code
 * etcdExcessiveDatabaseGrowth} needs four hours of data to tell lasting growth from that between two compactions.
 */
record Thresholds(String member, MetricsWindow window) {

    private static final double FSYNC_RECOMMENDED_MILLIS = 10;
    private static final double FSYNC_ALERT_MILLIS = 500;
    private static final double FSYNC_CRITICAL_MILLIS = 1000;

    /** A p99 above this bound of etcd's histogram makes requests time out, so it is a finding however few operations were measured. */
    private static final double STALL_MILLIS = 4096;

    private static final double COMMIT_RECOMMENDED_MILLIS = 25;
    private static final double COMMIT_ALERT_MILLIS = 250;
    private static final double ROUND_TRIP_ALERT_MILLIS = 150;
    private static final double FAILED_ALERT_PER_SECOND = 5;

    /**
     * The highest acceptable rate of slow applies. etcd counts an apply as slow after 100 ms but defines no alert
     * threshold for the rate, so this value is our own.
     */
    private static final double MAX_SLOW_APPLIES_PER_SECOND = 0.2;

    /**
     * The minimum number of slow samples for a finding. Without a minimum, a single outlier on a quiet cluster would
     * determine the p99 and cause a finding.
     */
    private static final int MIN_OCCURRENCES = 3;

    Optional<Finding.Slow> check(Signal signal) {
        double value = window.value(signal).orElse(0);
        boolean isSlow = switch (signal) {
            case FSYNC -> exceeds(signal, 0.99, FSYNC_ALERT_MILLIS) || exceeds(signal, 0.5, FSYNC_RECOMMENDED_MILLIS);
            case COMMIT ->
                exceeds(signal, 0.99, COMMIT_ALERT_MILLIS) || exceeds(signal, 0.5, COMMIT_RECOMMENDED_MILLIS);
            case FAILED -> value > FAILED_ALERT_PER_SECOND;
            case SLOW_APPLIES ->
                value > MAX_SLOW_APPLIES_PER_SECOND && window.increase(signal.metric(), "") >= MIN_OCCURRENCES;
            // Report slow watchers only if several consecutive scrapes show them. If a watcher starts at a past
            // revision, etcd briefly counts it as slow.
            case SLOW_WATCHERS ->
                window.scrapes().reversed().stream()
                                .takeWhile(scrape ->
                                        scrape.value(signal.metric(), "").orElse(0) > 0)
                                .count()
                        >= MIN_OCCURRENCES;
            case ROUND_TRIP, PENDING, WATCHERS -> false;
        };
        // A stalled disk completes too few operations to reach the minimum count.
        boolean hasStalled = (signal == Signal.FSYNC || signal == Signal.COMMIT) && value > STALL_MILLIS;
        boolean isCritical = signal == Signal.FSYNC && (exceeds(signal, 0.99, FSYNC_CRITICAL_MILLIS) || hasStalled);
        Severity severity = isCritical ? Severity.CRITICAL : Severity.WARNING;
        return isSlow || hasStalled
                ? Optional.of(new Finding.Slow(signal, List.of(member), value, severity))
                : Optional.empty();
    }

    Stream<Finding.Slow> checkLink(ObservedMember peer) {
        String link = Stream.of(member, peer.name()).sorted().collect(Collectors.joining(" \u2194 "));
        // No commit waits for a learner, whose first round trips include its start.
        Severity severity = peer.isLearner() ? Severity.INFO : Severity.WARNING;
        return window.roundTripMillis(peer.id()).stream()
                .filter(millis -> millis > ROUND_TRIP_ALERT_MILLIS)
                .mapToObj(millis -> new Finding.Slow(Signal.ROUND_TRIP, List.of(link), millis, severity));
    }

    private boolean exceeds(Signal signal, double quantile, double millis) {
        double slow = window.countAbove(signal, millis);
        return slow >= MIN_OCCURRENCES && slow > (1 - quantile) * window.increase(signal.metric(), "");
    }

    /**
     * Checks the members and their links to {@code peers}. Merges the results into at most one finding per
     * {@code Signal}.
     */
    static Stream<Finding> findings(List<Thresholds> members, List<ObservedMember> peers) {
        return Stream.of(Signal.values())
                .flatMap(signal -> members.stream()
                        .flatMap(member -> signal == Signal.ROUND_TRIP
                                ? peers.stream().flatMap(member::checkLink)
                                : member.check(signal).stream())
                        .reduce(Thresholds::merge)
                        .stream());
    }

    private static Finding.Slow merge(Finding.Slow a, Finding.Slow b) {
        return new Finding.Slow(
                a.signal(),
                Stream.concat(a.members().stream(), b.members().stream())
                        .distinct()
                        .toList(),
                Math.max(a.worst(), b.worst()),
                Collections.min(List.of(a.severity(), b.severity())));
    }
}
