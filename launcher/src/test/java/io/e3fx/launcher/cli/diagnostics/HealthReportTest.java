package io.e3fx.launcher.cli.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cluster.MachineFinding;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HealthReportTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster(3);
    private ClientOptions options = kit.options();
    private Optional<Endpoint> metricsUrl = Optional.empty();

    @Test
    void reportsConsistentWhenCompactedToCurrentRevision() throws Exception {
        cluster.put("/a", "1");
        cluster.compact(cluster.revision());

        assertThat(examine())
                .allMatch(row -> row.startsWith("OK"))
                .contains("OK Consistent at revision 2", "OK No problems found");
    }

    @Test
    void separateMetricsUrlIsUsedOnlyForItsOwnMember() throws Exception {
        metricsUrl = Optional.of(cluster.member("m2").endpoint());
        kit.clock().schedule(Duration.ofSeconds(2), () -> cluster.member("m2").reportFsyncs(5, Duration.ofSeconds(2)));

        assertThat(examine())
                .contains("FAIL Slow disk on m2: WAL fsync p99 is 2,038 ms")
                .anyMatch(row -> row.startsWith("OK m1: "))
                .anyMatch(row -> row.startsWith("FAIL m2: fsync"))
                .doesNotContain("OK No problems found");
    }

    @Test
    void reportsConsistentEvenIfCompactedDuringCheck() throws Exception {
        cluster.put("/a", "1");
        cluster.put("/a", "2");
        cluster.traffic().beforeNext(request -> request.target().endsWith("HashKV"), () -> {
            cluster.put("/a", "3");
            cluster.compact(cluster.revision());
        });

        assertThat(examine()).contains("OK Consistent at revision 4");
    }

    @Test
    void namesTheMemberWhoseDataDiffers() throws Exception {
        TestCluster twin = cluster.twin();
        cluster.put("/a", "1");
        twin.put("/a", "2");
        twin.member("m3").listenAt(cluster.member("m3").endpoint());
        cluster.member("m3").listenAt(kit.freeEndpoint());

        assertThat(examine()).contains("FAIL Members differ at revision 2: m1, m2 \u2260 m3");
    }

    @Test
    void failsWithoutQuorumOrConnection() throws Exception {
        cluster.member("m2").kill();
        cluster.member("m3").kill();
        assertThat(examine())
                .contains("FAIL No quorum among the members that respond", "WARN Not checked: consistency");

        cluster.member("m1").kill();
        assertThat(examine()).singleElement().asString().startsWith("FAIL");
    }

    @Test
    void reportsNoQuorumIfLoginFailsForLackOfQuorum() throws Exception {
        options = options.withCredentials(cluster.addUser("alice", "/"));
        cluster.enableAuth();
        cluster.member("m2").kill();
        cluster.member("m3").kill();

        assertThat(examine()).containsExactly("FAIL No quorum among the members that respond");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--consistency",
                "--endpoints ftp://a",
                "demo --endpoints a.invalid:1",
                "--endpoints a.invalid:1 --window 1s"
            })
    void rejectsInvalidArguments(String arguments, @TempDir Path home) {
        assertThat(CommandRun.of(home, ("doctor " + arguments).split(" ", -1)).status())
                .isEqualTo(2);
    }

    private List<String> examine() throws Exception {
        HealthReport report = new HealthReport(options, metricsUrl, Optional.empty());
        Future<List<MachineFinding>> rows = kit.clock()
                .submit(() -> report.examine(cluster.endpoints().subList(0, 1), Duration.ofSeconds(6), true));
        kit.clock().advance(Duration.ofMinutes(1));
        return rows.get().stream()
                .map(row -> row.verdict() + " " + row.message())
                .toList();
    }
}
