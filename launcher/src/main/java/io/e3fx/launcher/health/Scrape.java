package io.e3fx.launcher.health;

import io.e3fx.launcher.usage.Space;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The samples that the health checks need from one response of {@code /metrics}.
 *
 * @param memberId absent if the metrics do not name their member
 */
public record Scrape(Instant at, Optional<String> memberId, OptionalLong quotaBytes, Map<Series, Double> samples) {

    static final String OPEN_FDS = "process_open_fds";
    static final String MAX_FDS = "process_max_fds";
    static final String HAS_LEADER = "etcd_server_has_leader";
    static final String KEYS = "etcd_debugging_mvcc_keys_total";
    static final String REVISION = "etcd_debugging_mvcc_current_revision";
    static final String PUTS = "etcd_mvcc_put_total";
    private static final String AUTH_REVISION = "etcd_debugging_auth_revision";
    private static final String ACTIVE_PEERS = "etcd_network_active_peers";
    private static final String COMPACT_REVISION = "etcd_debugging_mvcc_compact_revision";
    private static final String START_TIME = "process_start_time_seconds";
    private static final String LEADER_CHANGES = "etcd_server_leader_changes_seen_total";

    /** Linux derives a start time from the boot time in whole seconds, which moves when the clock is adjusted. */
    private static final double START_TIME_JITTER_SECONDS = 1.5;

    private static final String NUMBER = "\\d+(?:\\.\\d+)?(?:[eE][-+]?\\d+)?";
    private static final Pattern SAMPLE = Pattern.compile("(\\w+)(\\{.*})? (-?" + NUMBER + ")(?: \\d+)?");
    private static final Pattern BOUND = Pattern.compile("\\ble=\"(" + NUMBER + ")\"");
    private static final Pattern PEER = Pattern.compile("\\b(?:To|Remote)=\"(\\w+)\"");
    private static final Pattern ID = Pattern.compile("\netcd_server_id\\{.*server_id=\"(\\w+)\"");
    private static final List<String> NAMES = Stream.concat(
                    Stream.of(
                            START_TIME,
                            OPEN_FDS,
                            MAX_FDS,
                            HAS_LEADER,
                            LEADER_CHANGES,
                            KEYS,
                            REVISION,
                            PUTS,
                            ACTIVE_PEERS,
                            AUTH_REVISION,
                            COMPACT_REVISION),
                    Stream.of(Signal.values()).map(Signal::metric))
            .toList();

    /**
     * A time series.
     *
     * @param peerId the peer's member ID for a per-peer metric; otherwise empty
     * @param bound the upper bound of a histogram bucket; otherwise infinite
     */
    public record Series(String name, String peerId, double bound) {}

    /** Parses Prometheus' text format, skipping malformed lines. */
    public static Scrape parse(String text, Instant at) {
        // Most of the text is about gRPC and Go. Drop that first, because an idle app spends much of its time here.
        String relevant = text.lines()
                .filter(line -> line.startsWith("etcd_") || line.startsWith("process_"))
                .collect(Collectors.joining("\n", "\n", ""));
        Map<Series, Double> samples = relevant.lines()
                .filter(line -> NAMES.stream().anyMatch(line::startsWith))
                .map(SAMPLE::matcher)
                .filter(Matcher::matches)
                .collect(Collectors.toUnmodifiableMap(
                        Scrape::series, line -> Double.valueOf(line.group(3)), Double::sum));
        return new Scrape(at, find(ID, relevant), Space.parseQuota(relevant), samples);
    }

    OptionalDouble value(String name, String peerId) {
        Double value = samples.get(new Series(name, peerId, Double.POSITIVE_INFINITY));
        return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
    }

    /** The revision of the last compaction, which is not positive before the first one. e3fx members do not export it. */
    public OptionalLong compactRevision() {
        return revision(COMPACT_REVISION);
    }

    /** The revision of the v3 users and roles. Enabling authentication does not change it. */
    public OptionalLong authRevision() {
        return revision(AUTH_REVISION);
    }

    private OptionalLong revision(String name) {
        return value(name, "").stream().mapToLong(revision -> (long) revision).findFirst();
    }

    /** Whether the member was once connected to the peer, and now reports it as disconnected. */
    boolean hasLost(String peerId) {
        return value(ACTIVE_PEERS, peerId).orElse(1) == 0;
    }

    /** The peers that the member is connected to. A peer that it has never reached has no sample. */
    Set<String> activePeerIds() {
        return samples.entrySet().stream()
                .filter(sample -> sample.getKey().name().equals(ACTIVE_PEERS) && sample.getValue() > 0)
                .map(sample -> sample.getKey().peerId())
                .collect(Collectors.toSet());
    }

    /** When the process started, by its machine's clock. */
    Optional<Instant> startedAt() {
        return value(START_TIME, "").stream()
                .mapToObj(seconds -> Instant.ofEpochMilli((long) (1e3 * seconds)))
                .findFirst();
    }

    boolean startedAfter(Scrape other) {
        return value(START_TIME, "").orElse(Double.NaN)
                        - other.value(START_TIME, "").orElse(Double.NaN)
                > START_TIME_JITTER_SECONDS;
    }

    /** Some systems report no start time, so a counter that has decreased is evidence too. */
    boolean hasRestartedSince(Scrape old) {
        String fsyncs = Signal.FSYNC.metric();
        return startedAfter(old)
                || old.value(fsyncs, "").orElse(0) > value(fsyncs, "").orElse(0);
    }

    /** The leader changes that the process has seen, without its first leader, which etcd counts too. */
    long leaderChanges() {
        return Math.max(0, (long) value(LEADER_CHANGES, "").orElse(0) - 1);
    }

    private static Series series(Matcher line) {
        double bound = find(BOUND, line.group()).map(Double::valueOf).orElse(Double.POSITIVE_INFINITY);
        return new Series(line.group(1), find(PEER, line.group()).orElse(""), bound);
    }

    private static Optional<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst().map(found -> found.group(1));
    }
}
