package io.e3fx.launcher.health;

import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.members.MemberObserver;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.tls.CertificateChain;
import io.e3fx.client.transport.FanOut;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.launcher.health.Finding.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;

/** Observes a cluster for a fixed time, and remembers the worst that it saw. Used once, by one thread. */
public final class Examination {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(2);

    /** How long after the window to wait for requests that have failed once or have not returned. */
    private static final Duration MAX_OVERTIME = Duration.ofSeconds(20);

    /**
     * The result of an examination.
     *
     * @param last the observations at the end
     * @param earlier the worst form of each problem that had ended or eased by then
     * @param outage why no member responded, if that happened at any time
     */
    public record Report(Observations last, List<Finding> earlier, Optional<EtcdException> outage) {}

    private final ClusterClient client;
    private final FactsReader reader;
    private final Scheduler clock;
    private final Optional<CertificateChain> clientCertificate;
    private final MemberObserver observer;
    private final HealthProbe probe;
    private final Map<String, MemberFacts> facts = new ConcurrentHashMap<>();
    private final Map<String, Finding> worst = new LinkedHashMap<>();
    private Set<String> previousCauses = Set.of();
    private HealthHistory history = HealthHistory.EMPTY;
    private ObservedCluster cluster = ObservedCluster.NOTHING;
    private Optional<EtcdException> outage = Optional.empty();

    public Examination(
            ClusterClient client, FactsReader reader, Scheduler clock, Optional<CertificateChain> clientCertificate) {
        this.client = client;
        this.reader = reader;
        this.clock = clock;
        this.clientCertificate = clientCertificate;
        this.probe = new HealthProbe(client, reader, clock, PROBE_INTERVAL);
        this.observer = MemberObserver.of(client, clock, reader.forPolls(Duration.ofSeconds(2)));
    }

    /**
     * Observes the cluster for at least {@code window}. Returns at once if the addresses lead to different clusters.
     * Fails if no member responds at the start.
     */
    public Report run(Duration window) throws EtcdException, InterruptedException {
        if (client.endpoints().size() > 1) {
            probe.run(cluster, false);
        }
        if (!probe.evidence().survey().isSplit()) {
            try (ExecutorService threads = clock.executor("doctor")) {
                try {
                    observe(window, threads);
                } finally {
                    threads.shutdownNow();
                }
            }
        }
        Observations last = observations();
        for (Finding current : last.verdict().findings()) {
            worst.computeIfPresent(FindingText.causeOf(current), (_, seen) -> isWorse(seen, current) ? seen : null);
        }
        return new Report(last, List.copyOf(worst.values()), outage);
    }

    private void observe(Duration window, ExecutorService threads) throws EtcdException, InterruptedException {
        poll(threads);
        if (outage.isPresent()) {
            throw outage.get();
        }
        scrape(cluster.members(), true);
        long scrapes = Math.max(2, window.dividedBy(MetricsWindow.INTERVAL));
        for (long i = 0; i < scrapes; i++) {
            Instant due = clock.instant().plus(window.dividedBy(scrapes));
            while (clock.instant().isBefore(due)) {
                clock.sleep(POLL_INTERVAL);
                poll(threads);
            }
            scrape(cluster.members(), false);
        }
        Instant end = clock.instant();
        while (!isDecided(end) && clock.instant().isBefore(end.plus(MAX_OVERTIME))) {
            clock.sleep(POLL_INTERVAL);
            poll(threads);
        }
    }

    /** Whether the probe's evidence covers the end of the window, and needs no further round. */
    private boolean isDecided(Instant end) {
        Evidence evidence = probe.evidence();
        return cluster.upCount() == 0
                || (evidence.startedAt().isAfter(end.minus(PROBE_INTERVAL.multipliedBy(2)))
                        && !evidence.isUndecided()
                        && !history.isElecting(clock.instant()));
    }

    private void poll(ExecutorService threads) throws InterruptedException {
        Set<String> absent = cluster.members().stream()
                .filter(member -> !member.observedState().isUp())
                .map(ObservedMember::id)
                .collect(Collectors.toSet());
        cluster = observer.poll(
                threads, response -> response, found -> client.useEndpoints(MemberObserver.preferred(found)));
        if (cluster.upCount() == 0) {
            outage = outage.or(cluster::failure);
        }
        history = history.withObservation(cluster, clock.instant());
        probe.refresh(cluster, threads);
        remember(observations().verdict().findings());
        // A member in a crash loop may be gone again before the next regular scrape.
        scrape(
                cluster.members().stream()
                        .filter(member -> member.observedState().isUp() && absent.contains(member.id()))
                        .toList(),
                true);
    }

    /** Keeps a warning only if two polls in a row show it, because a poll during an election sees mixed terms. */
    private void remember(List<Finding> findings) {
        for (Finding finding : findings) {
            if (finding.severity() == Severity.CRITICAL
                    || (finding.severity() == Severity.WARNING
                            && previousCauses.contains(FindingText.causeOf(finding)))) {
                worst.merge(FindingText.causeOf(finding), finding, (seen, next) -> isWorse(seen, next) ? seen : next);
            }
        }
        previousCauses = findings.stream().map(FindingText::causeOf).collect(Collectors.toSet());
    }

    private static boolean isWorse(Finding one, Finding other) {
        return one.severity().compareTo(other.severity()) < 0;
    }

    private Observations observations() {
        return new Observations(
                cluster, history, facts, probe.evidence(), Map.of(), clientCertificate, false, clock.instant());
    }

    private void scrape(List<ObservedMember> members, boolean readsCertificate) throws InterruptedException {
        var _ = FanOut.poll(clock, members, member -> {
            MemberFacts known = facts.getOrDefault(member.id(), MemberFacts.NONE);
            facts.put(member.id(), reader.read(member, known, Duration.ofDays(1), readsCertificate));
            return member;
        });
    }
}
