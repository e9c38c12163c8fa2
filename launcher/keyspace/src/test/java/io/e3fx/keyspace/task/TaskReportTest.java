package io.e3fx.keyspace.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Endpoint;
import java.net.ConnectException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class TaskReportTest {
    private static final Key KEY = Key.of("/a");

    @Test
    void settledReportForgetsTheOutageButNotALackOfSpace() {
        EtcdException outage =
                new UnavailableException(Endpoint.parseList("http://etcd:2379").getFirst(), new ConnectException());
        TaskFailure lost = new TaskFailure.Unsuccessful(KEY, new WriteOutcome.Unknown(outage), Optional.empty());
        TaskFailure nearQuota = new TaskFailure.NearQuota(KEY, 99, OptionalLong.of(100));
        TaskFailure fullDisk = new TaskFailure.LogFailed(KEY, TaskFailure.LogFailed.Cause.NO_SPACE, "journal");
        TaskReport report = stopped(List.of(lost, TaskFailure.rejected(KEY, outage), nearQuota, fullDisk));

        assertThat(report.settledAs(stopped(List.of())).failures()).containsExactly(nearQuota, fullDisk);
    }

    private static TaskReport stopped(List<TaskFailure> failures) {
        return new TaskReport(0, 10, KeyTally.NONE, failures, TaskReport.End.STOPPED);
    }
}
