package io.e3fx.keyspace.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.KeyTally.Effect;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.DeleteCounter;
import io.e3fx.keyspace.tree.DeletePreview;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Plans that are on disk, and selections of their keys. */
class LargePlansTest {
    private static final OperationLimits LIMITS = OperationLimits.defaults();
    private static final TreePath SOURCE = TreePath.of("/s");
    private static final TreePath TARGET = TreePath.of("/t");

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final TreePlanner planner = new TreePlanner(keys, LIMITS, kit.clock());

    /** With few keys at the destination, its ranges are scanned; with many, the targets are looked up. */
    @ParameterizedTest
    @CsvSource({"10001, 300", "600, 3000"})
    void comparisonFindsEveryKindOfDifference(int sourceCount, int extraCount) throws Exception {
        String value = "v".repeat(700);
        keys.putMany(sourceCount, i -> "/s/" + i, value);
        keys.putMany(100, i -> "/t/" + (5 * i), value);
        keys.putMany(50, i -> "/t/" + (5 * i + 4), "old");
        keys.putMany(extraCount, i -> "/t/" + i + "x", "extra");
        try (Differences found = planner.compareDirectory(
                keys, Plan.Kind.COPY, new Transfer.Route(SOURCE, TARGET), TreePlanner.Scope.BOTH)) {
            assertThat(found.list().stream().map(KeyDifference::key)).isSorted().hasSize(sourceCount + extraCount);
            assertThat(found.rowsByKind().mapToObj(row -> found.get(row).kind()))
                    .isSorted();
            Plan all = found.planWithout(new BitSet());
            assertThat(all.tally().counts())
                    .isEqualTo(Map.of(Effect.CREATE, sourceCount - 150, Effect.UPDATE, 50, Effect.DELETE, extraCount));
            assertThat(all.deletes())
                    .allMatch(delete ->
                            delete.isGuarded() && delete.key().toString().endsWith("x"));
            assertThat(all.size().bytes())
                    .isEqualTo(all.puts().stream()
                            .filter(PlanItem::isWritable)
                            .mapToLong(item -> item.target().bytes().size() + value.length())
                            .sum());
        }
    }

    @Test
    void readsAllSelectedPathsAtOneRevision() throws Exception {
        keys.putMany(200, i -> "/a/" + i, "old");
        keys.putMany(200, i -> "/b/" + i, "old");
        OptionalLong revision = OptionalLong.of(keys.cluster().revision());
        List<TreePath> both = List.of(TreePath.of("/a"), TreePath.of("/b"));
        Plan plan = planner.withProgress(_ -> keys.put("/b/99", "new"))
                .plan(Transfer.into(Plan.Kind.MOVE, both, TARGET, '/'));
        assertThat(plan.puts())
                .hasSize(400)
                .allMatch(item -> item.source().value().equals(Optional.of(Bytes.of("old"))));
        assertThat(plan.emptiedDirectories())
                .isEqualTo(both.stream().map(path -> path.deleteAll(revision)).toList());
    }

    @Test
    void planningFailsIfItsRevisionIsCompacted() {
        keys.putMany(200, i -> "/s/" + i, "");
        TreePlanner compacting = planner.withProgress(_ -> {
            keys.put("/other", "");
            keys.cluster().compact(keys.cluster().revision());
        });
        assertThatThrownBy(() -> compacting.plan(Transfer.to(Plan.Kind.COPY, SOURCE, TARGET)))
                .isInstanceOfSatisfying(
                        EtcdException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(EtcdException.Reason.COMPACTED));
    }

    @Test
    void overlappingMoveWritesVacatedTargetsLastAndShortestFirst() throws Exception {
        List.of("/s/s/s/s/z", "/s/s/s/z", "/s/s/z", "/s/z").forEach(key -> keys.put(key, key));
        Plan plan = planner.plan(Transfer.to(Plan.Kind.MOVE, TreePath.of("/s/s"), SOURCE));
        assertThat(plan.putsInWriteOrder())
                .map(item -> item.target() + " " + plan.isVacated(item))
                .containsExactly("/s/z false", "/s/s/z true", "/s/s/s/z true");
        assertThat(plan.with(OnExisting.OVERWRITE).needsSeveralTransactions()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"MOVE, 65", "COPY, 129"})
    void oneTransactionHoldsUpTo128Operations(Plan.Kind kind, int count) throws Exception {
        keys.putMany(count, i -> "/s/" + i, "");
        Plan plan = planner.plan(Transfer.to(kind, SOURCE, TARGET));
        assertThat(plan.needsSeveralTransactions()).isTrue();
        assertThat(plan.without(firstRow()).needsSeveralTransactions()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void moveLeavesClearedKeyInPlace(ApiVersion api) throws Exception {
        keys.use(api);
        keys.put("/s/a/k", "stays");
        keys.put("/s/b/k", "moves");
        run(
                planner.plan(Transfer.to(Plan.Kind.MOVE, SOURCE, TARGET)).without(firstRow()),
                new TaskFailure.NotSelected(Key.of("/s/a/k")));
        assertThat(keys.paths()).contains("/s/a/k", "/t/b/k").doesNotContain("/s/b/k", "/t/a/k", "/t/a");
    }

    @Test
    void onlyTheDirectoryOfAClearedKeyIsDeletedKeyByKey() throws Exception {
        List.of("/s/a", "/s/b", "/t/a", "/t/b").forEach(key -> keys.put(key, ""));
        OptionalLong revision = OptionalLong.of(keys.cluster().revision());
        keys.put("/s/later", "");
        List<Write> deletes = List.of(SOURCE.deleteAll(revision), TARGET.deleteAll(revision));
        try (DeletePreview preview = DeleteCounter.preview(keys, deletes, _ -> {})) {
            assertThat(preview.keys()).map(Key::toString).containsExactly("/s/a", "/s/b", "/t/a", "/t/b");
            assertThat(preview.planWithout(new BitSet()).deletes()).isEqualTo(deletes);
            Plan plan = preview.planWithout(firstRow());
            assertThat(plan.tally()).isEqualTo(KeyTally.of(Effect.DELETE, 3));
            assertThat(plan.deletes())
                    .containsExactly(
                            deletes.getLast(),
                            keys.get(Key.of("/s/b")).orElseThrow().deleteIfUnchanged());
        }
    }

    private static BitSet firstRow() {
        return BitSet.valueOf(new long[] {1});
    }

    private void run(Plan plan, TaskFailure... left) {
        TaskReport report = new PlanRun(TreePlanner.destination(keys), plan, LIMITS, kit.clock())
                .run(new Job.Monitor() {
                    @Override
                    public boolean isCancelled() {
                        return false;
                    }

                    @Override
                    public void progress(int doneCount, int totalCount) {}
                });
        assertThat(report.failures()).containsExactly(left);
    }
}
