package io.e3fx.app.bench;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Etcdctl;
import io.e3fx.app.Goal;
import io.e3fx.app.GoalChecks;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.tree.DeleteCounter;
import io.e3fx.keyspace.tree.DeletePreview;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.testkit.Needs;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures how long another client's puts wait while a directory is previewed and deleted on real etcd, without the window.
 * {@code e3fx.bench.keys} lists the sizes.
 */
@Timeout(value = 1, unit = TimeUnit.HOURS)
@Needs({ETCD, ETCDCTL})
class DeleteBenchmark {
    private static final int REFERENCE_KEYS = 100_000;
    private static final int VALUE_BYTES = Integer.getInteger("e3fx.bench.valueBytes", 256);

    @AutoClose
    private final GoalChecks goals = new GoalChecks();

    @ParameterizedTest
    @MethodSource("io.e3fx.app.bench.BulkBenchmark#sizes")
    void delete(int keys, @TempDir Path folder) throws Throwable {
        try (FarEtcd etcd = new FarEtcd(folder, "--unsafe-no-fsync=false", "--quota-backend-bytes=8000000000")) {
            etcd.fill(keys, BulkBenchmark::key, VALUE_BYTES);
            BulkBenchmark.Timing timing = BulkBenchmark.time(etcd, _ -> {}, () -> deleteAll(etcd.keys()));
            assertThat(etcd.countBelow("/a")).isZero();
            System.out.printf(
                    Locale.ROOT,
                    "delete of %,d keys: %.1f s; p99 of another client's puts: %,d ms%n",
                    keys,
                    timing.seconds(),
                    timing.putMillis());
            goals.addRatio(Goal.PUTS_DURING_DELETE, (double) timing.putMillis(), singleDeleteMillis(etcd));
        }
    }

    private static double singleDeleteMillis(FarEtcd etcd) throws Exception {
        etcd.fill(REFERENCE_KEYS, number -> "/reference/" + number, VALUE_BYTES);
        long startNanos = System.nanoTime();
        Etcdctl.run(List.of("--endpoints=" + etcd.member().url(), "del", "--prefix", "/reference/"));
        double millis = (System.nanoTime() - startNanos) / 1e6;
        assertThat(etcd.countBelow("/reference")).isZero();
        return millis;
    }

    private static void deleteAll(KeyAccess keys) throws Exception {
        OptionalLong revision = OptionalLong.of(keys.revisions().orElseThrow().current());
        try (DeletePreview preview =
                DeleteCounter.preview(keys, List.of(TreePath.of("/a").deleteAll(revision)), _ -> {})) {
            Job job = new PlanRun(
                    TreePlanner.destination(keys),
                    preview.planWithout(new BitSet()),
                    OperationLimits.defaults(),
                    InstantSource.system());
            var _ = job.run(new Job.Monitor() {
                @Override
                public boolean isCancelled() {
                    return false;
                }

                @Override
                public void progress(int doneCount, int totalCount) {}
            });
        }
    }
}
