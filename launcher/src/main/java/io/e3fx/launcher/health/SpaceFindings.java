package io.e3fx.launcher.health;

import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.launcher.health.Finding.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the findings about the size of the databases. Pure. */
record SpaceFindings(ObservedCluster cluster, Map<String, MemberFacts> facts) {

    /** As in etcd's alert rule, fragmentation is reported only if more than this is in use. */
    private static final long MIN_FRAGMENTED_BYTES = 100 << 20;

    private static final double LARGE_HISTORY_BYTES = 100 << 20;
    private static final double LARGE_HISTORY_QUOTA_FRACTION = 0.25;
    private static final long MIN_OLD_VERSIONS = 100;

    Stream<Finding> findings(boolean hasNoSpaceAlarm) {
        List<Finding> findings = new ArrayList<>();
        if (!hasNoSpaceAlarm) {
            nearQuota().or(this::uncompacted).ifPresent(findings::add);
        }
        List<String> fragmented = cluster.members().stream()
                .filter(SpaceFindings::isFragmented)
                .map(ObservedMember::name)
                .toList();
        if (!fragmented.isEmpty()) {
            findings.add(new Finding.Fragmented(fragmented));
        }
        Map<Long, List<String>> quotas =
                MemberQuotas.configured(cluster.members(), member -> Optional.of(facts(member)));
        if (quotas.size() > 1) {
            findings.add(new Finding.UnequalQuotas(quotas));
        }
        return findings.stream();
    }

    private Optional<Finding> nearQuota() {
        return cluster.members().stream()
                .filter(member -> usage(member) >= MemberFacts.QUOTA_WARNING)
                .max(Comparator.comparingDouble(this::usage))
                .map(member -> new Finding.NearQuota(
                        member.name(),
                        member.dbSizeBytes().orElseThrow(),
                        member.dbSizeInUseBytes().orElseThrow(),
                        quotaBytes(member),
                        usage(member) >= MemberFacts.QUOTA_CRITICAL ? Severity.CRITICAL : Severity.WARNING));
    }

    private Optional<Finding> uncompacted() {
        return cluster.members().stream()
                .filter(member -> member.observedState().isConnected() && hasLargeUncompactedHistory(member))
                .findFirst()
                .map(member -> new Finding.Uncompacted(
                        revision(member), member.dbSizeInUseBytes().orElse(0)));
    }

    /** A poll may lack the revision if the user may not call Status. Requires the member's metrics. */
    private long revision(ObservedMember member) {
        long polled = member.etcdIndex().orElse(0);
        Scrape last = facts(member).metrics().scrapes().getLast();
        return polled > 0 ? polled : (long) last.value(Scrape.REVISION, "").orElse(0);
    }

    private boolean hasLargeUncompactedHistory(ObservedMember member) {
        List<Scrape> scrapes = facts(member).metrics().scrapes();
        if (scrapes.isEmpty() || scrapes.getLast().compactRevision().orElse(1) > 0) {
            return false;
        }
        Scrape last = scrapes.getLast();
        double keys = last.value(Scrape.KEYS, "").orElse(0);
        // Both are lower bounds: a revision can hold many puts, and the counter starts with the process.
        double versions = Math.max(
                last.value(Scrape.REVISION, "").orElse(0),
                last.value(Scrape.PUTS, "").orElse(0));
        boolean isMostlyHistory = versions - keys >= Math.max(keys, MIN_OLD_VERSIONS);
        double largeBytes = Math.min(LARGE_HISTORY_BYTES, LARGE_HISTORY_QUOTA_FRACTION * quotaBytes(member));
        return isMostlyHistory && member.dbSizeInUseBytes().orElse(0) >= largeBytes;
    }

    private static boolean isFragmented(ObservedMember member) {
        long bytesInUse = member.dbSizeInUseBytes().orElse(0);
        return bytesInUse > MIN_FRAGMENTED_BYTES
                && 2 * bytesInUse < member.dbSizeBytes().orElse(0);
    }

    private double usage(ObservedMember member) {
        return (double) member.dbSizeBytes().orElse(0) / quotaBytes(member);
    }

    /** An unknown quota counts as disabled. */
    private long quotaBytes(ObservedMember member) {
        return facts(member).quotaBytes().orElse(Long.MAX_VALUE);
    }

    private MemberFacts facts(ObservedMember member) {
        return facts.getOrDefault(member.id(), MemberFacts.NONE);
    }
}
