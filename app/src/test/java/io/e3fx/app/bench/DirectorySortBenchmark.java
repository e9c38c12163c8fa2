package io.e3fx.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Etcdctl;
import io.e3fx.app.Goal;
import io.e3fx.app.GoalChecks;
import io.e3fx.app.RealEtcd;
import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.tree.Browsing;
import io.e3fx.app.keys.tree.DirectoryTableViewModel;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.TableOrder;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.testkit.ExternalProgram;
import io.e3fx.testkit.Needs;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.beans.property.SimpleObjectProperty;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures sorting 10,000 rows of 500 bytes by a JSON field, against {@code etcdctl get --prefix} on real etcd. */
@Needs({ExternalProgram.ETCD, ExternalProgram.ETCDCTL})
class DirectorySortBenchmark {
    private static final int ROWS = DirectoryTableViewModel.MAX_SORTED_ROWS;
    private static final TreePath DIRECTORY = TreePath.of("/tenants");

    /** Stands in for the FX thread, so that only reading and sorting are measured. */
    private final BlockingQueue<Runnable> mailbox = new LinkedBlockingQueue<>();

    @AutoClose
    private final GoalChecks goals = new GoalChecks();

    @Test
    void sortsByAField(@TempDir Path folder) throws Exception {
        RealEtcd etcd = RealEtcd.in(folder);
        ExecutorService executor = Scheduler.SYSTEM.executor("test");
        try (V3Client client = new V3Client(Endpoint.parseList(etcd.url()), ClientOptions.defaults())) {
            fill(client.keys());
            Background background = new Background(executor, new FxMailbox(Scheduler.SYSTEM, mailbox::add));
            KeyTreeViewModel tree = new KeyTreeViewModel(
                    TreePath.ROOT, Optional.empty(), new LiveReads(client.keys(), background), Object::toString);
            tree.open(DIRECTORY);
            while (tree.loader().status(DIRECTORY).isPresent()) {
                mailbox.take().run();
            }
            long[] appMillis = new long[5];
            long[] etcdctlMillis = new long[appMillis.length];
            for (int round = 0; round < appMillis.length; round++) {
                long startedAt = System.nanoTime();
                Etcdctl.run(List.of("--endpoints=" + etcd.url(), "get", "--prefix", "/tenants/"));
                etcdctlMillis[round] = (System.nanoTime() - startedAt) / 1_000_000;
                appMillis[round] = sortMillis(tree, background);
            }
            System.out.printf("app %s ms, etcdctl %s ms%n", Arrays.toString(appMillis), Arrays.toString(etcdctlMillis));
            goals.addRatio(Goal.SORTING, GoalChecks.median(appMillis), GoalChecks.median(etcdctlMillis));
        } finally {
            executor.shutdownNow();
            etcd.close();
        }
    }

    private long sortMillis(KeyTreeViewModel tree, Background background) throws InterruptedException {
        try (var table = new DirectoryTableViewModel(tree, new SimpleObjectProperty<>(Browsing.NONE))) {
            table.show(DIRECTORY);
            table.toggleField("limits.seats");
            long startedAt = System.nanoTime();
            table.cycleOrder(new TableOrder.Field("limits.seats"));
            for (table.update(true); table.status() == DirectoryTableViewModel.Status.READING; table.update(true)) {
                mailbox.take().run();
            }
            long millis = (System.nanoTime() - startedAt) / 1_000_000;
            assertThat(table.cells(table.rows().get(ROWS - 1))).containsExactly("899");
            return millis;
        }
    }

    private static void fill(KeyAccess keys) throws InterruptedException {
        String other = IntStream.range(0, 16)
                .mapToObj("\"setting%02d\":\"some-value-%<d\""::formatted)
                .collect(Collectors.joining(","));
        var _ = keys.inBulk().map(IntStream.range(0, ROWS).boxed().toList(), n -> {
            String value = "{\"id\":%d,\"limits\":{\"seats\":%d},%s,\"pad\":\"".formatted(n, n * 7 % 900, other);
            return keys.create(
                    Key.of("/tenants/tenant-" + n),
                    Bytes.of(value + "x".repeat(498 - value.length()) + "\"}"),
                    Ttl.NONE);
        });
    }
}
