package io.e3fx.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.transport.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks that a test has added nothing to etcd's alert {@code etcdHighNumberOfFailedGRPCRequests}. */
public final class FailedCalls {
    private static final int TIMEOUT_MILLIS = 10_000;

    private static final Pattern FAILED = Pattern.compile("grpc_server_handled_total\\{grpc_code=\""
            + "(Unknown|FailedPrecondition|ResourceExhausted|Internal|Unavailable|DataLoss|DeadlineExceeded)"
            + "\",grpc_method=\"(\\w+)\".* [1-9].*");

    /** A metric that shows a disturbance, and the failures that it causes for every client. All are regular expressions. */
    private record Disturbance(String metric, String codes, String methods) {
        boolean explains(String code, String method) {
            return code.matches(codes) && method.matches(methods);
        }
    }

    private static final String TIMEOUT = "Unavailable|DeadlineExceeded";

    /** A slow machine can cause an election or a timeout in any test. */
    private static final List<Disturbance> DISTURBANCES = List.of(
            new Disturbance(
                    "etcd_server_(has_leader 0|leader_changes_seen_total (?![01]$).*)", TIMEOUT + "|Unknown", ".*"),
            new Disturbance("etcd_server_proposals_failed_total [1-9].*", TIMEOUT, "(?!Watch|LeaseKeepAlive).*"),
            new Disturbance(
                    "etcd_server_(read_indexes_failed|slow_read_indexes)_total [1-9].*",
                    TIMEOUT,
                    "Range|Txn|MemberList|Authenticate"));

    private FailedCalls() {}

    /** Does nothing if a member is down. The endpoints must not use TLS. */
    public static void assertNone(List<Endpoint> members) {
        List<String> metrics = new ArrayList<>();
        try {
            for (Endpoint member : members) {
                metrics.addAll(read(member));
            }
        } catch (SocketTimeoutException e) {
            throw new AssertionError("a running member did not send its metrics", e);
        } catch (IOException _) {
            return;
        }
        assertThat(unexpected(metrics))
                .as("calls that etcd has counted as failed")
                .isEmpty();
    }

    /** Returns the counters of failed calls that neither a test nor a disturbance explains. */
    static List<String> unexpected(List<String> metrics) {
        List<Disturbance> seen = DISTURBANCES.stream()
                .filter(each ->
                        metrics.stream().anyMatch(Pattern.compile(each.metric()).asMatchPredicate()))
                .toList();
        return metrics.stream().filter(metric -> isUnexpected(metric, seen)).toList();
    }

    private static boolean isUnexpected(String metric, List<Disturbance> seen) {
        Matcher failed = FAILED.matcher(metric);
        if (!failed.matches()) {
            return false;
        }
        String method = failed.group(2);
        if (seen.stream().anyMatch(each -> each.explains(failed.group(1), method))) {
            return false;
        }
        // Tests have these operations rejected or cancelled on purpose, which counts with etcdctl too.
        if (method.matches("Member(Add|Remove|Promote|Update)|MoveLeader|Snapshot")) {
            return false;
        }
        return switch (failed.group(1)) {
            case "FailedPrecondition" -> !method.matches("Auth.*|User.*|Role.*|LeaseGrant");
            // For a unary call, these mean a cancelled request, an oversized one or a full quota.
            case "Unknown", "ResourceExhausted" -> method.matches("Watch|LeaseKeepAlive");
            default -> true;
        };
    }

    private static List<String> read(Endpoint member) throws IOException {
        URLConnection connection = member.uri().resolve("/metrics").toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }
}
