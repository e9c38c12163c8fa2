package io.e3fx.app.session;

import io.e3fx.app.session.connection.Clients;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Polling;
import io.e3fx.app.session.connection.TlsProbe;
import io.e3fx.app.session.maintenance.ClusterMaintenance;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.http.RawRequest;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.RequestListener;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.health.MemberFacts;
import io.e3fx.launcher.usage.Space;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;

/**
 * Reads and caches {@link MemberFacts}. {@code /metrics} is large, so a member is probed every 15 minutes, and sooner only
 * after it was down or the probe failed. Thread-safe.
 */
final class MemberProbes implements ClusterMaintenance.Quotas {

    private static final Duration INTERVAL = Duration.ofMinutes(15);
    private static final Duration AFTER_FAILURE = Duration.ofMinutes(3);
    private static final Duration AFTER_RESTART = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long MAX_METRICS_BYTES = 4 << 20;

    private record Probe(Instant at, boolean wasDown, boolean isComplete, Optional<MemberFacts> facts) {}

    private final ConnectionSettings access;
    private final RequestListener listener;
    private final Executor executor;
    private final InstantSource clock;
    private final Map<String, Probe> probes = new HashMap<>();

    MemberProbes(ConnectionSettings access, RequestListener listener, Executor executor, InstantSource clock) {
        this.access = access;
        this.listener = listener;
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
        for (ObservedMember member : cluster.members()) {
            boolean isDown = !member.observedState().isUp();
            Probe last = probes.get(member.id());
            if (last == null || isDue(last, isDown)) {
                probes.put(member.id(), new Probe(clock.instant(), isDown, false, facts(member)));
                executor.execute(() -> probe(member));
            } else if (isDown) {
                probes.put(member.id(), new Probe(last.at(), true, last.isComplete(), last.facts()));
            }
        }
    }

    private boolean isDue(Probe last, boolean isDown) {
        Duration interval = last.isComplete() ? INTERVAL : AFTER_FAILURE;
        return clock.instant().isAfter(last.at().plus(last.wasDown() && !isDown ? AFTER_RESTART : interval));
    }

    /** Returns the member's cached quota and certificate; empty until its first probe has finished. */
    synchronized Optional<MemberFacts> facts(ObservedMember member) {
        return Optional.ofNullable(probes.get(member.id())).flatMap(Probe::facts);
    }

    @Override
    public OptionalLong read(ObservedMember member) throws InterruptedException {
        if (member.status().isEmpty()) {
            // The quota is useless without the database size, which comes from the status.
            return OptionalLong.empty();
        }
        OptionalLong reported = member.status().get().quotaBytes();
        return reported.isPresent()
                ? reported
                : readQuota(new Endpoint(member.clientUrl().orElseThrow()));
    }

    private void probe(ObservedMember member) {
        try {
            Optional<Endpoint> secure = member.clientUrl()
                    .filter(url -> "https".equals(url.getScheme()) && url.getPort() > 0)
                    .map(Endpoint::new);
            TlsProbe tls = new TlsProbe(access, TIMEOUT, clock);
            MemberFacts facts = new MemberFacts(read(member), secure.flatMap(tls::validity));
            store(
                    member,
                    facts,
                    facts.quotaBytes().isPresent() == member.status().isPresent()
                            && facts.certificate().isPresent() == secure.isPresent());
        } catch (RuntimeException defect) {
            var _ = Polling.report(defect);
            store(member, new MemberFacts(OptionalLong.empty(), Optional.empty()), false);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void store(ObservedMember member, MemberFacts facts, boolean isComplete) {
        probes.computeIfPresent(
                member.id(), (_, last) -> new Probe(last.at(), last.wasDown(), isComplete, Optional.of(facts)));
    }

    OptionalLong readQuota(Endpoint member) throws InterruptedException {
        return readMetrics(member, TIMEOUT).map(Space::quotaIn).orElse(OptionalLong.empty());
    }

    /** Reads {@code /metrics} without credentials, because that endpoint needs none. */
    Optional<String> readMetrics(Endpoint member, Duration timeout) throws InterruptedException {
        ClientLimits usual = ClientLimits.defaults();
        ClientOptions options = ClientOptions.defaults()
                .in(access.environment())
                .withTunnel(access.tunnel())
                .withListener(listener)
                .withLimits(new ClientLimits(
                        usual.connectTimeout(),
                        timeout,
                        timeout,
                        MAX_METRICS_BYTES,
                        usual.maxEventBytes(),
                        usual.maxTargetBytes()));
        try (V2Client http = Clients.v2(
                List.of(member),
                access.tls().map(tls -> options.withTls(tls.context())).orElse(options))) {
            return Optional.of(http.send(RawRequest.of("GET", "/metrics")).body());
        } catch (EtcdException _) {
            return Optional.empty();
        }
    }
}
