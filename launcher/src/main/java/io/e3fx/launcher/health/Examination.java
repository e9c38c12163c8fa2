package io.e3fx.launcher.health;

import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.cluster.MemberPoller;
import io.e3fx.client.members.EnteredAddresses;
import io.e3fx.client.members.MemberObserver;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.TwinCheck;
import io.e3fx.client.tls.Validity;
import io.e3fx.client.transport.FanOut;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;

/** Polls a cluster for a fixed time to collect the inputs of the health checks. Used once, by one thread. */
public final class Examination {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final ClusterClient client;
    private final FactsReader reader;
    private final Scheduler clock;
    private final MemberObserver observer;
    private final Map<String, MemberFacts> facts = new ConcurrentHashMap<>();
    private HealthHistory history = HealthHistory.EMPTY;

    public Examination(ClusterClient client, FactsReader reader, Scheduler clock) {
        this.client = client;
        this.reader = reader;
        this.clock = clock;
        this.observer = new MemberObserver(
                new MemberPoller(client, clock),
                new EnteredAddresses(client.endpoints(), Map.of()),
                TwinCheck.of(client),
                member -> reader.metrics(member, Duration.ofSeconds(2)));
    }

    /**
     * Polls the cluster for at least {@code window} and returns the observations. Fails if the member list cannot be
     * read and no member responds.
     */
    public Observations run(Duration window, Optional<Validity> clientCertificate)
            throws EtcdException, InterruptedException {
        ObservedCluster cluster = poll();
        scrape(cluster, true);
        long scrapes = Math.max(2, window.dividedBy(MetricsWindow.INTERVAL));
        for (long i = 0; i < scrapes; i++) {
            Instant due = clock.instant().plus(window.dividedBy(scrapes));
            while (clock.instant().isBefore(due)) {
                clock.sleep(POLL_INTERVAL);
                cluster = poll();
            }
            scrape(cluster, false);
        }
        return new Observations(cluster, history, facts, Map.of(), clientCertificate, false, clock.instant());
    }

    private ObservedCluster poll() throws EtcdException, InterruptedException {
        try (ExecutorService threads = clock.executor("doctor")) {
            ObservedCluster cluster = observer.poll(
                    threads, response -> response, found -> client.useEndpoints(MemberObserver.preferred(found)));
            if (cluster.upCount() == 0 && cluster.failure().isPresent()) {
                throw cluster.failure().get();
            }
            history = history.withObservation(cluster, clock.instant());
            return cluster;
        }
    }

    private void scrape(ObservedCluster cluster, boolean readsCertificate) throws InterruptedException {
        var _ = FanOut.poll(clock, cluster.members(), member -> {
            MemberFacts known = facts.getOrDefault(member.id(), MemberFacts.NONE);
            facts.put(member.id(), reader.read(member, known, Duration.ofDays(1), readsCertificate));
            return member;
        });
    }
}
