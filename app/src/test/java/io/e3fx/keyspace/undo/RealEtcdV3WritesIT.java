package io.e3fx.keyspace.undo;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.CuttableProxy;
import io.e3fx.app.OneMember;
import io.e3fx.app.session.Session;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.keyspace.plan.Plan.Kind;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskLabel.Activity;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the v3 write scenarios on real etcd. Also tests etcd's limits, its lease timer, and requests that are lost or
 * delayed on a real connection.
 */
@Tag("long")
@Needs(ETCD)
class RealEtcdV3WritesIT extends V3WritesScenarios {

    private static OneMember member;

    @AutoClose
    private CuttableProxy proxy;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        member = OneMember.ofEtcdWithoutV2(folder);
        member.awaitReady();
    }

    @AfterAll
    static void stop() {
        if (member != null) {
            member.close();
        }
    }

    @BeforeEach
    void connectThroughProxy() throws IOException {
        proxy = new CuttableProxy();
        proxy.connect(member.port());
        connect(
                ConnectionSettings.of(Endpoint.parseList(proxy.url())),
                new V3Client(Endpoint.parseList(member.url()), ClientOptions.defaults()));
    }

    @Test
    void reportsTtlUntilKeyExpires() throws Exception {
        assertThat(keys.create(Key.of("/a"), Bytes.of("v"), new Ttl.Seconds(2)))
                .isInstanceOf(WriteOutcome.Applied.class);
        for (var found = keys.findInTree(TreePath.of("/a"));
                found.isPresent();
                found = keys.findInTree(TreePath.of("/a"))) {
            assertThat(found.get().ttl()).isPresent();
        }
    }

    @Test
    void doesNotCountAnotherClientsDeleteAsItsOwn() throws Exception {
        put("/d/1", "v");
        PlanRun previewed = deletion("/d");
        put("/d/1", "theirs");
        proxy.interceptRequests(bytes -> {
            if (!bytes.contains("/d/") || value("/d/1").isEmpty()) {
                return CuttableProxy.ProxyAction.FORWARD;
            }
            delete("/d/1");
            return CuttableProxy.ProxyAction.DROP;
        });

        assertThat(previewed.run(MONITOR).doneCount()).isZero();
        assertThat(keys.journalHolder().journal().entries()).isEmpty();
    }

    @Test
    void reportsSuccessIfDelayedFirstAttemptIsAppliedBeforeRetry() throws Exception {
        AtomicInteger sent = new AtomicInteger();
        proxy.interceptRequests(bytes -> {
            if (bytes.contains("delayed value") && sent.incrementAndGet() == 1) {
                return CuttableProxy.ProxyAction.DELAY;
            }
            if (bytes.contains("delayed value")) {
                proxy.deliverDelayed();
                while (value("/a").isEmpty()) {
                    Thread.onSpinWait();
                }
            }
            return CuttableProxy.ProxyAction.FORWARD;
        });

        assertThat(task(Activity.WRITE).create(Key.of("/a"), Bytes.of("delayed value"), Ttl.NONE))
                .isInstanceOf(WriteOutcome.Applied.class);
        assertThat(sent).hasValue(2);
        assertThat(((KeyRow) read("/a")).entry().version()).isOne();
    }

    @Test
    void splitsTransactionsToFitLowerServerLimits(@TempDir Path folder) throws Exception {
        try (OneMember limited = OneMember.ofEtcdWithoutV2(folder, "--max-txn-ops=64", "--max-request-bytes=100000");
                Session there = session(ConnectionSettings.of(
                        Endpoint.parseList(limited.awaitReady().url())))) {
            keys = journaled(there);
            assertAllDone(run(restore(80, i -> "/d/" + i, 1, _ -> 0)), 80);
            assertThat(keys.findInTree(TreePath.of("/d"))).isPresent();

            assertAllDone(run(plan(Kind.MOVE, "/d", "/e")), 80);
            assertAllDone(take(Direction.UNDO), 80);
            assertAllDone(run(restore(100, i -> "/large/" + i, 40_000, _ -> 0)), 100);

            assertThat(run(restore(1, _ -> "/huge", 3_000_000, _ -> 0)).failures())
                    .singleElement()
                    .matches(failure ->
                            failure instanceof TaskFailure.Unsuccessful(var _, WriteOutcome.Rejected _, var _));
        }
    }

    @Test
    void usesSingleTransactionIfServerLimitsAreRaised(@TempDir Path folder) throws Exception {
        try (OneMember raised = OneMember.ofEtcdWithoutV2(folder, "--max-txn-ops=1000");
                Session there = session(ConnectionSettings.of(
                        Endpoint.parseList(raised.awaitReady().url())))) {
            keys = journaled(there);

            run(restore(1000, i -> "/d/" + i, 1, _ -> 0));

            assertThat(read("/d/999").modRevision()).isEqualTo(read("/d/0").modRevision());
        }
    }

    @Override
    AtomicBoolean loseResponseWhen(BooleanSupplier isApplied, Runnable concurrently) {
        AtomicBoolean wasLost = new AtomicBoolean();
        proxy.dropResponseIf(() -> {
            boolean drops = !wasLost.get() && isApplied.getAsBoolean();
            if (drops) {
                wasLost.set(true);
                concurrently.run();
            }
            return drops;
        });
        return wasLost;
    }
}
