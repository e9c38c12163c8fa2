package io.e3fx.node.config;

import io.e3fx.node.config.Flag.Treatment.OtherVersion;
import java.util.List;
import java.util.stream.Stream;

/**
 * The flags of other etcd versions, which etcd 3.4 lacks or ignores. e3fx accepts them so that configuration files and
 * command lines written for those versions work.
 */
final class OtherVersions {
    private static final String SWITCHES = """
            cluster-active-size cluster-remove-delay cluster-sync-interval config discovery-insecure-skip-tls-verify
            discovery-insecure-transport enable-distributed-tracing enable-log-rotation
            experimental-enable-distributed-tracing experimental-memory-mlock experimental-stop-grpc-service-on-defrag
            experimental-txn-mode-write-with-shared-buffer force max-result-buffer max-retry-attempts memory-mlock
            next-cluster-version-compatible peer-election-timeout peer-heartbeat-interval peer-skip-client-san-verification
            retry-interval snapshot socket-reuse-address socket-reuse-port v vv
            """;

    private static final String OTHERS = """
            backend-bbolt-freelist-type bootstrap-defrag-threshold-megabytes client-cert-file client-key-file
            compaction-batch-limit compaction-sleep-interval discovery-cacert discovery-cert discovery-dial-timeout
            discovery-keepalive-time discovery-keepalive-timeout discovery-key discovery-password discovery-request-timeout
            discovery-user distributed-tracing-address distributed-tracing-instance-id distributed-tracing-sampling-rate
            distributed-tracing-service-name downgrade-check-time experimental-bootstrap-defrag-threshold-megabytes
            experimental-compaction-sleep-interval experimental-distributed-tracing-address
            experimental-distributed-tracing-instance-id experimental-distributed-tracing-sampling-rate
            experimental-distributed-tracing-service-name experimental-downgrade-check-time
            experimental-snapshot-catch-up-entries grpc-additional-server-options
            experimental-snapshot-catchup-entries experimental-warning-unary-request-duration log-format
            log-rotation-config-json raft-read-timeout raft-write-timeout
            snapshot-catchup-entries socket-options v2-deprecation warning-apply-duration
            warning-unary-request-duration
            """;

    static final List<Flag<?>> FLAGS = Stream.concat(
                    flags(SWITCHES, FlagTypes.ANY_SWITCH), flags(OTHERS, FlagTypes.TEXT))
            .toList();

    private OtherVersions() {}

    private static Stream<Flag<?>> flags(String names, FlagType<String> type) {
        return names.lines()
                .flatMap(line -> Stream.of(line.split(" ", -1)))
                .map(name -> new Flag<>(name, type, "", new OtherVersion()));
    }
}
