package io.e3fx.client.members;

import io.e3fx.client.cluster.MemberStats.Role;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * The part of a member's status that its {@code /metrics} show without a login. They show neither the term nor the
 * alarms. Immutable.
 *
 * @param memberId the member that the metrics name
 * @param requestedNanos the scheduler's time before the metrics were requested
 */
public record PublishedStatus(
        String memberId, long requestedNanos, Role role, Optional<String> version, Optional<Size> size) {

    private static final Pattern ID = Pattern.compile("\\bserver_id=\"(\\p{XDigit}+)\"");
    private static final Pattern VERSION = Pattern.compile("\\bserver_version=\"([\\w.+-]+)\"");
    private static final Pattern VALUE = Pattern.compile("^(\\d+(?:\\.\\d+)?(?:[eE]\\+?\\d+)?)(?: |$)");

    /** The allocated size of a database, and the part of it that is in use. */
    public record Size(long bytes, long bytesInUse) {}

    /** Parses Prometheus' text format. Returns empty if the metrics name no member, like those of a gRPC proxy. */
    public static Optional<PublishedStatus> parse(String metrics, long requestedNanos) {
        Optional<String> version = find(metrics, "etcd_server_version{", VERSION);
        return find(metrics, "etcd_server_id{", ID)
                .map(id -> new PublishedStatus(id, requestedNanos, parseRole(metrics), version, parseSize(metrics)));
    }

    private static Role parseRole(String metrics) {
        OptionalLong hasLeader = gauge(metrics, "etcd_server_has_leader");
        OptionalLong isLeader = gauge(metrics, "etcd_server_is_leader");
        if (hasLeader.isEmpty() || isLeader.isEmpty()) {
            return Role.UNKNOWN;
        }
        if (hasLeader.getAsLong() == 0) {
            return Role.CANDIDATE;
        }
        return isLeader.getAsLong() == 0 ? Role.FOLLOWER : Role.LEADER;
    }

    private static Optional<Size> parseSize(String metrics) {
        // etcd publishes 0 until it has opened its database.
        long bytes = gauge(metrics, "etcd_mvcc_db_total_size_in_bytes").orElse(0);
        OptionalLong inUse = gauge(metrics, "etcd_mvcc_db_total_size_in_use_in_bytes");
        return bytes > 0 && inUse.isPresent() ? Optional.of(new Size(bytes, inUse.getAsLong())) : Optional.empty();
    }

    private static OptionalLong gauge(String metrics, String name) {
        return find(metrics, name + " ", VALUE).stream()
                .mapToLong(value -> (long) Double.parseDouble(value))
                .findFirst();
    }

    /** Matches only the rest of the line with this prefix, because the whole text is large. */
    private static Optional<String> find(String metrics, String prefix, Pattern pattern) {
        int line = metrics.indexOf("\n" + prefix) + 1;
        int end = metrics.indexOf('\n', line);
        if (!metrics.startsWith(prefix, line) || end < 0) {
            return Optional.empty();
        }
        return pattern.matcher(metrics.substring(line + prefix.length(), end))
                .results()
                .findFirst()
                .map(match -> match.group(1));
    }
}
