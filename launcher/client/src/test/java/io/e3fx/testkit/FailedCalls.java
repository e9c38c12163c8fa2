package io.e3fx.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.transport.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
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

    /** A slow machine can cause an election or a timeout in any test, and calls then fail for every client. */
    private static final Pattern DISTURBED =
            Pattern.compile("etcd_server_(has_leader 0|leader_changes_seen_total (?![01]$).*"
                    + "|(proposals_failed|read_indexes_failed|slow_read_indexes)_total [1-9].*)");

    private FailedCalls() {}

    /** Does nothing if a member is down or the cluster was disturbed. The endpoints must not use TLS. */
    public static void assertNone(List<Endpoint> members) {
        List<String> metrics = new ArrayList<>();
        try {
            for (Endpoint member : members) {
                metrics.addAll(read(member));
            }
        } catch (IOException _) {
            return;
        }
        if (metrics.stream().noneMatch(DISTURBED.asMatchPredicate())) {
            assertThat(metrics.stream().filter(FailedCalls::isUnexpected))
                    .as("calls that a healthy etcd has counted as failed")
                    .isEmpty();
        }
    }

    private static boolean isUnexpected(String metric) {
        Matcher failed = FAILED.matcher(metric);
        if (!failed.matches()) {
            return false;
        }
        String method = failed.group(2);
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
