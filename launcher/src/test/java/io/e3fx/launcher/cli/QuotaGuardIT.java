package io.e3fx.launcher.cli;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.v3.V3Client;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.launcher.health.FactsReader;
import io.e3fx.launcher.transfer.DatabaseGauge;
import io.e3fx.launcher.transfer.FileImport;
import io.e3fx.testkit.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports too much into real etcd, without the estimate that the command checks first. */
@Needs(ETCD)
@Tag("long")
@Timeout(120)
class QuotaGuardIT {
    private static final int QUOTA_BYTES = 16 << 20;

    @Test
    void gaugeFindsTheMembersThatAreNotEndpoints(@TempDir Path folder) throws Exception {
        try (RealEtcdCluster etcd = RealEtcdCluster.start(folder, 2);
                V3Client client = new V3Client(etcd.endpoints().subList(0, 1), ClientOptions.defaults())) {
            DatabaseGauge gauge = new DatabaseGauge(client, DatabaseGauge.MetricsSource.NONE);
            gauge.discoverMembers();

            assertThat(gauge.read()).hasSize(2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void importStopsBeforeNospace(boolean isRestricted, @TempDir Path folder) throws Exception {
        Path path = Files.write(
                folder.resolve("keys.env"),
                IntStream.range(0, 9_000)
                        .mapToObj(i -> "k%04d=%s".formatted(i, "x".repeat(i % 3 == 0 ? 4_000 : 4)))
                        .toList());
        ClientOptions options = isRestricted
                ? ClientOptions.defaults().withCredentials(new Credentials("app", "pw"))
                : ClientOptions.defaults();
        try (RealEtcdCluster etcd =
                        RealEtcdCluster.start(folder.resolve("etcd"), 1, "--quota-backend-bytes=" + QUOTA_BYTES);
                V3Client client = new V3Client(etcd.endpoints(), options);
                SpooledFile file = new SpooledFile(path, "", '/', ReadOptions.DEFAULT)) {
            if (isRestricted) {
                for (String command : List.of(
                        "user add root:pw",
                        "user grant-role root root",
                        "user add app:pw",
                        "role add app",
                        "role grant-permission app readwrite k --prefix",
                        "user grant-role app app",
                        "auth enable")) {
                    String line = "etcdctl " + command + " --endpoints="
                            + etcd.endpoints().getFirst();
                    assertThat(CommandRun.of(folder, line.split(" ")).status())
                            .as(line)
                            .isZero();
                }
            }
            List<TaskFailure> failures = new ArrayList<>();
            try (FileImport run = new FileImport(file, Plan.Kind.FROM_FILE, client, () -> false)) {
                run.setGauge(
                        Optional.of(new DatabaseGauge(client, new FactsReader(options, Optional.empty())::metrics)));
                assertThat(run.apply(_ -> {}, failures::add)).isFalse();
            }

            assertThat(failures).singleElement().isInstanceOf(TaskFailure.NearQuota.class);
            assertThat(client.keys().get(Key.of("k3000"))).isPresent();
            assertThat(client.keys().create(Key.of("k"), Bytes.of("1"), Ttl.NONE))
                    .isInstanceOf(WriteOutcome.Applied.class);
        }
    }
}
