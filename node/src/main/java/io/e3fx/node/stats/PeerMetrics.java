package io.e3fx.node.stats;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Per-peer traffic metrics, with etcd's names. Thread-safe. */
public final class PeerMetrics {
    /** Histogram buckets from 0.1 ms to 3 s, as in etcd. */
    private static final double[] SECONDS = Buckets.doubling(0.0001, 16);

    private final Histogram roundTrips;
    private final Counter sentBytes;
    private final Counter receivedBytes;
    private final Counter failures;

    /** The metrics by member ID. Entries are never removed, because a member only ever has a few peers. */
    private final Map<String, Peer> peers = new ConcurrentHashMap<>();

    private record Peer(
            DistributionDataPoint roundTrips,
            CounterDataPoint sentBytes,
            CounterDataPoint receivedBytes,
            CounterDataPoint failures) {}

    PeerMetrics(PrometheusRegistry registry) {
        roundTrips = Metrics.histogram(
                registry,
                "etcd_network_peer_round_trip_time_seconds",
                "Round-trip time of entries and heartbeats sent to a follower.",
                SECONDS,
                "To");
        sentBytes = Metrics.counter(registry, "etcd_network_peer_sent_bytes", "Total bytes of entries sent.", "To");
        receivedBytes = Metrics.counter(
                registry, "etcd_network_peer_received_bytes", "Total bytes of entries received.", "From");
        failures = Metrics.counter(
                registry,
                "etcd_network_peer_sent_failures",
                "Total number of entries and heartbeats that a follower did not respond to.",
                "To");
    }

    /** Records the round-trip time of an append request or heartbeat. */
    public void succeeded(String member, Duration roundTrip) {
        peer(member).roundTrips().observe(roundTrip.toNanos() / 1e9);
    }

    /** Counts an append request or heartbeat that got no response. */
    public void failed(String member) {
        peer(member).failures().inc();
    }

    /** Records the size of entries sent to a member. */
    public void sent(String member, long bytes) {
        peer(member).sentBytes().inc(bytes);
    }

    /** Records the size of entries received from a member. */
    public void received(String member, long bytes) {
        peer(member).receivedBytes().inc(bytes);
    }

    private Peer peer(String member) {
        return peers.computeIfAbsent(member, this::open);
    }

    private Peer open(String member) {
        return new Peer(
                roundTrips.labelValues(member),
                sentBytes.labelValues(member),
                receivedBytes.labelValues(member),
                failures.labelValues(member));
    }
}
