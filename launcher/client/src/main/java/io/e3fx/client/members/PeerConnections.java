package io.e3fx.client.members;

import io.e3fx.client.transport.Endpoint;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Determines from a member's metrics which peers it is connected to. Metrics are large, so they are read only while a
 * member is unresponsive, and with backoff. Used by one thread.
 */
public final class PeerConnections {

    public static final Duration MIN_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(10);
    private static final Pattern ACTIVE_PEERS = samplesOf("etcd_network_active_peers", "Remote");
    private static final Pattern SERVER_ID = samplesOf("etcd_server_id", "server_id");
    private static final Pattern HAS_LEADER = Pattern.compile("^etcd_server_has_leader 1", Pattern.MULTILINE);
    private static final Pattern ROUND_TRIPS = samplesOf("etcd_network_peer_round_trip_time_seconds_count", "To");

    /** Reads {@code /metrics}. */
    @FunctionalInterface
    public interface Metrics {

        /** Returns the metrics; absent if the member does not serve them. */
        Optional<String> read(Endpoint member) throws InterruptedException;

        /** Returns the newest metrics that name this member, from any read of this source. Sends no request. */
        default Optional<PublishedStatus> latest(String memberId) {
            return Optional.empty();
        }
    }

    /** A responding member, whose metrics show which of its peers are connected. */
    record Witness(Endpoint address, String id, boolean isLeader) {}

    private record Query(Witness witness, Set<String> silentIds) {}

    private final Metrics metrics;
    private final InstantSource clock;
    private Optional<Query> last = Optional.empty();
    private Optional<Set<String>> connected = Optional.empty();
    private Map<String, Double> roundTrips = Map.of();
    private Duration interval = MIN_INTERVAL;
    private Instant due = Instant.MIN;

    PeerConnections(Metrics metrics, InstantSource clock) {
        this.metrics = metrics;
        this.clock = clock;
    }

    void forget() {
        last = Optional.empty();
    }

    /**
     * Returns the IDs of the peers that are connected to {@code witness}. Returns empty if they are unknown, or if
     * every member responds to the app. May block.
     *
     * @param witness a responding member, whose metrics are read
     * @param silentIds the members that do not respond to the app
     */
    Optional<Set<String>> of(Optional<Witness> witness, Set<String> silentIds) throws InterruptedException {
        Optional<Query> query = witness.filter(_ -> !silentIds.isEmpty()).map(each -> new Query(each, silentIds));
        if (!query.equals(last)) {
            last = query;
            connected = Optional.empty();
            roundTrips = Map.of();
            interval = MIN_INTERVAL;
            due = Instant.MIN;
        }
        if (query.isPresent() && !clock.instant().isBefore(due)) {
            Witness queried = query.get().witness();
            connected = metrics.read(queried.address()).flatMap(text -> connected(text, queried));
            due = clock.instant().plus(interval);
            interval = Duration.ofMillis(Math.min(2 * interval.toMillis(), MAX_INTERVAL.toMillis()));
        }
        return connected;
    }

    /**
     * Parses the connected peers from the metrics. For etcd, a peer is connected if its gauge is positive. An e3fx
     * leader counts heartbeat responses instead, so a peer is connected if its count has grown since the last read.
     */
    private Optional<Set<String>> connected(String text, Witness witness) {
        Map<String, Double> active = samples(ACTIVE_PEERS, text);
        Map<String, Double> source = samples(SERVER_ID, text);
        // A load balancer may have selected another member. Without a leader, that one may be partitioned itself.
        boolean isFromOther = !source.isEmpty() && !source.containsKey(witness.id());
        if (isFromOther && (active.isEmpty() || !HAS_LEADER.matcher(text).find())) {
            return connected;
        }
        if (!active.isEmpty()) {
            Map<String, Double> running = new HashMap<>(active);
            running.putAll(source);
            return Optional.of(above(running, Map.of()));
        }
        Map<String, Double> before = roundTrips;
        roundTrips = samples(ROUND_TRIPS, text);
        return witness.isLeader() && !before.isEmpty() ? Optional.of(above(roundTrips, before)) : Optional.empty();
    }

    private static Set<String> above(Map<String, Double> samples, Map<String, Double> base) {
        return samples.entrySet().stream()
                .filter(sample -> sample.getValue() > base.getOrDefault(sample.getKey(), 0.0))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static Map<String, Double> samples(Pattern metric, String text) {
        return metric.matcher(text)
                .results()
                .collect(Collectors.toMap(line -> line.group(1), line -> Double.valueOf(line.group(2)), Math::max));
    }

    private static Pattern samplesOf(String metric, String peerLabel) {
        return Pattern.compile(
                "^" + metric + "\\{.*" + peerLabel + "=\"(\\p{XDigit}+)\".*} (\\d+(?:\\.\\d+)?(?:[eE]\\+?\\d+)?)$",
                Pattern.MULTILINE);
    }
}
