package io.e3fx.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailedCallsTest {

    @ParameterizedTest
    @CsvSource({
        "slow_read_indexes_total 0, Unavailable, Range, 1",
        "slow_read_indexes_total 1, Unavailable, Range, 0",
        "slow_read_indexes_total 1, Unavailable, LeaseKeepAlive, 1",
        "slow_read_indexes_total 1, Internal, Range, 1",
        "proposals_failed_total 1, Unavailable, Put, 0",
        "proposals_failed_total 1, Unavailable, Watch, 1",
        "leader_changes_seen_total 1, Unavailable, Watch, 1",
        "leader_changes_seen_total 2, Unavailable, Watch, 0",
        "leader_changes_seen_total 2, Internal, Watch, 1"
    })
    void disturbanceExcusesOnlyTheFailuresThatItCauses(String metric, String code, String method, int reported) {
        String failed = "grpc_server_handled_total{grpc_code=\"%s\",grpc_method=\"%s\"} 1".formatted(code, method);

        assertThat(FailedCalls.unexpected(List.of("etcd_server_" + metric, failed)))
                .hasSize(reported);
    }
}
