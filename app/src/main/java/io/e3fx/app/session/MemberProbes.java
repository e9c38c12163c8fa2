package io.e3fx.app.session;

import io.e3fx.app.session.maintenance.ClusterMaintenance;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Defects;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.health.FactsReader;
import io.e3fx.launcher.health.MemberFacts;
import io.e3fx.launcher.health.MetricsWindow;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;

/** Keeps the {@link MemberFacts} current, with at most one probe per member in flight. Thread-safe. */
final class MemberProbes implements ClusterMaintenance.Quotas {

    /**
     * The period over which metrics are evaluated. It is 8 s longer than the intended minute, because a scrape that is
     * due runs only at the next member poll.
     */
    private static final Duration WINDOW = Duration.ofSeconds(68);

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(30);
    private static final Duration CERTIFICATE_INTERVAL = Duration.ofMinutes(3);

    private static final class Probe {
        Instant due = Instant.MIN;
        Instant certificateDue = Instant.MIN;
        boolean wasDown;
        boolean isRunning;
        Optional<MemberFacts> facts = Optional.empty();
    }

    private final FactsReader reader;
    private final Executor executor;
    private final InstantSource clock;
    private final Map<String, Probe> probes = new HashMap<>();

    MemberProbes(FactsReader reader, Executor executor, InstantSource clock) {
        this.reader = reader;
        this.executor = executor;
        this.clock = clock;
    }

    /** Starts the probes that are due, and forgets removed members. Does not block. */
    synchronized void refresh(ObservedCluster cluster) {
        if (!cluster.members().isEmpty()) {
            probes.keySet()
                    .retainAll(
                            cluster.members().stream().map(ObservedMember::id).toList());
        }
        Instant now = clock.instant();
        for (ObservedMember member : cluster.members()) {
            Probe probe = probes.computeIfAbsent(member.id(), _ -> new Probe());
            boolean isUp = member.observedState().isUp();
            probe.wasDown |= !isUp;
            boolean hasReturned = probe.wasDown && isUp;
            if (!probe.isRunning && (hasReturned || !now.isBefore(probe.due))) {
                boolean readsCertificate = now.isAfter(probe.certificateDue) || hasReturned;
                probe.certificateDue = readsCertificate ? now.plus(CERTIFICATE_INTERVAL) : probe.certificateDue;
                probe.isRunning = true;
                probe.wasDown = !isUp;
                executor.execute(() -> probe(member, probe, readsCertificate));
            }
        }
    }

    /** Returns the member's cached facts; empty until its first probe has finished. */
    synchronized Optional<MemberFacts> facts(ObservedMember member) {
        return Optional.ofNullable(probes.get(member.id())).flatMap(probe -> probe.facts);
    }

    /** Returns the newest auth revision in the cached metrics of the members that are connected to the leader. */
    OptionalLong authRevision(ObservedCluster cluster) {
        return cluster.members().stream()
                .filter(member -> member.observedState().isConnected())
                .flatMap(member -> facts(member).stream())
                .map(MemberFacts::metrics)
                .filter(metrics -> metrics.isCurrent(clock.instant()))
                .flatMapToLong(metrics -> metrics.scrapes().getLast().authRevision().stream())
                .max();
    }

    @Override
    public OptionalLong read(ObservedMember member) throws InterruptedException {
        if (member.status().isEmpty()) {
            // Skip reading the quota. Without a status, there is no database size to compare it with.
            return OptionalLong.empty();
        }
        OptionalLong reported = member.status().get().quotaBytes();
        return reported.isPresent()
                ? reported
                : reader.quota(new Endpoint(member.clientUrl().orElseThrow()));
    }

    private void probe(ObservedMember member, Probe probe, boolean readsCertificate) {
        try {
            store(probe, reader.read(member, facts(member).orElse(MemberFacts.NONE), WINDOW, readsCertificate));
        } catch (RuntimeException | Error defect) {
            Defects.report(defect);
            store(probe, MemberFacts.NONE);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void store(Probe probe, MemberFacts facts) {
        boolean hasFailed = !probe.wasDown && facts.metrics().scrapes().isEmpty();
        probe.facts = Optional.of(facts);
        probe.isRunning = false;
        probe.due = clock.instant().plus(hasFailed ? AFTER_FAILURE : MetricsWindow.INTERVAL);
    }
}
