package io.e3fx.keyspace.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.destination.Targets;
import io.e3fx.keyspace.disk.DiskLists;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.plan.Plan.Kind;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.KeyTally.Effect;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.PlanRows;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.v2.DirectoryWrites;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlanRunTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private OperationLimits limits = new OperationLimits(new ReadBounds(10, 100), 1, 5, 100);

    @Test
    void movesDirectoryWithContents() throws Exception {
        keys.use(ApiVersion.V2);
        keys.put("/a/x/k", "1");
        keys.put("/a/l", "2");
        TaskReport report = move("/a", "/b", OnExisting.SKIP);
        assertThat(report.isAllDone()).isTrue();
        assertThat(report.doneCount()).isEqualTo(8);
        assertThat(keyCounts(report.applied())).isEqualTo(Map.of(Effect.MOVE, 2));
        assertThat(keys.paths()).containsExactly("/b", "/b/l", "/b/x", "/b/x/k");
        assertThat(keys.value("/b/x/k")).contains("1");
    }

    @Test
    void moveCreatesAllTargetsBeforeDeletingSources() throws Exception {
        keys.use(ApiVersion.V2);
        keys.put("/a/k", "1");
        keys.put("/a/l", "2");
        move("/a", "/b", OnExisting.SKIP);
        List<Write> writes = keys.takeWrites();
        assertThat(writes.subList(0, 3))
                .allMatch(write -> (write instanceof Write.Put && write.guard().equals(Guard.ABSENT))
                        || write instanceof DirectoryWrite.Create);
        assertThat(writes.subList(3, 6))
                .allMatch(write ->
                        (write instanceof Write.Delete && write.isGuarded()) || write instanceof DirectoryWrite.Delete);
    }

    @Test
    void moveLeavesHiddenKeysAndTheirDirectoryAtSource() throws Exception {
        keys.use(ApiVersion.V2);
        keys.put("/a/k", "1");
        keys.put("/a/_hidden", "2");
        TaskReport report = move("/a", "/b", OnExisting.SKIP);
        assertThat(report.failures()).containsExactly(new TaskFailure.HiddenKeysRemain(Key.of("/a")));
        assertThat(keys.paths()).containsExactly("/a", "/b", "/b/k");
        assertThat(keys.value("/a/_hidden")).contains("2");
        assertThat(keys.value("/b/_hidden")).isEmpty();
    }

    @Test
    void keepsSourceThatChangedAfterCopy() throws Exception {
        keys.use(ApiVersion.V2);
        keys.put("/a/k", "1");
        keys.traffic().beforeNext(SentRequest.named("DELETE"), () -> keys.put("/a/k", "theirs"));
        TaskReport report = move("/a", "/b", OnExisting.SKIP);
        assertThat(report.failures())
                .singleElement()
                .matches(TaskFailure::isConflict)
                .returns(Key.of("/a/k"), TaskFailure::key);
        assertThat(keys.value("/a/k")).contains("theirs");
        assertThat(keys.value("/b/k")).contains("1");
    }

    @Test
    void planReportsExistingTargets() throws Exception {
        keys.use(ApiVersion.V2);
        keys.put("/a/k", "1");
        keys.put("/a/d/x", "2");
        keys.put("/b/k", "old");
        keys.put("/b/d", "a key where a directory shall be");
        Plan plan = plan(Transfer.to(Kind.COPY, TreePath.of("/a"), TreePath.of("/b")));
        assertThat(items(plan))
                .extracting(row -> row.target() + " " + row.targetState())
                .containsExactlyInAnyOrder("/b MERGED", "/b/k TAKEN", "/b/d BLOCKED", "/b/d/x BLOCKED");
        assertThat(run(plan, OnExisting.SKIP, _ -> false).failures())
                .containsExactlyInAnyOrder(
                        new TaskFailure.Exists(Key.of("/b/k")),
                        new TaskFailure.Blocked(Key.of("/b/d/x"), TaskFailure.Blocked.Reason.KEY, Key.of("/b/d")));
        assertThat(plan.keyCount()).isEqualTo(2);
    }

    @Test
    void v3PlanHasOnlyKeys() throws Exception {
        keys.put("/a/d/k", "1");
        Plan plan = plan(Transfer.to(Kind.MOVE, TreePath.of("/a"), TreePath.of("/b")));
        assertThat(plan.puts()).extracting(PlanItem::target).containsExactly(Key.of("/b/d/k"));
        assertThat(plan.targets()).isInstanceOf(Targets.Flat.class);
        assertThat(plan.canSkipPreview()).isFalse();
        assertThat(items(plan)).extracting(PlanItem::target).containsExactly(Key.of("/b/d/k"));
    }

    @Test
    void targetIsBlockedIfItsAncestorIsAKey() throws Exception {
        keys.use(ApiVersion.V2);
        keys.put("/x/k", "1");
        keys.put("/a", "a key");
        Plan plan = plan(Transfer.to(Kind.COPY, TreePath.of("/x"), TreePath.of("/a/b/c")));
        assertThat(items(plan))
                .allSatisfy(row -> assertThat(row.blocker().map(TaskFailure.Blocked::cause))
                        .contains(Key.of("/a")));
        assertThat(plan.count(PlanItem.TargetState.BLOCKED)).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void handlesExistingKeyAccordingToSelectedPolicy(ApiVersion api) throws Exception {
        keys.use(api);
        keys.put("/a/k", "1");
        keys.put("/a/l", "2");
        keys.put("/b/k", "old");
        Plan plan = plan(Transfer.to(Kind.COPY, TreePath.of("/a"), TreePath.of("/b")));
        assertThat(Stream.of(OnExisting.SKIP, OnExisting.OVERWRITE)
                        .map(choice -> keyCounts(plan.with(choice).tally())))
                .containsExactly(Map.of(Effect.CREATE, 1), Map.of(Effect.CREATE, 1, Effect.UPDATE, 1));
        TaskReport skipped = run(plan, OnExisting.SKIP, _ -> false);
        assertThat(skipped.failures()).containsExactly(new TaskFailure.Exists(Key.of("/b/k")));
        assertThat(keys.value("/b/k")).contains("old");
        assertThat(keys.value("/b/l")).contains("2");
        run(plan, OnExisting.OVERWRITE, _ -> false);
        assertThat(keys.value("/b/k")).contains("1");
    }

    @ParameterizedTest
    @EnumSource
    void countsKeysOverwrittenByMove(ApiVersion api) throws Exception {
        keys.use(api);
        keys.put("/a/k", "1");
        keys.put("/a/l", "2");
        keys.put("/b/k", "old");
        Plan plan = plan(Transfer.to(Kind.MOVE, TreePath.of("/a"), TreePath.of("/b")));
        assertThat(keyCounts(plan.with(OnExisting.OVERWRITE).tally()))
                .isEqualTo(Map.of(Effect.MOVE, 2, Effect.REPLACE, 1));
        assertThat(keyCounts(run(plan, OnExisting.OVERWRITE, _ -> false).applied()))
                .isEqualTo(Map.of(Effect.MOVE, 2, Effect.REPLACE, 1));
    }

    @ParameterizedTest
    @EnumSource
    void neverOverwritesChangesMadeAfterPlanning(ApiVersion api) throws Exception {
        keys.use(api);
        keys.put("/a/k", "1");
        keys.put("/a/l", "2");
        keys.put("/b/k", "old");
        Plan plan = plan(Transfer.to(Kind.MOVE, TreePath.of("/a"), TreePath.of("/b")));
        keys.put("/b/k", "newer");
        keys.put("/b/l", "new");
        TaskReport report = run(plan, OnExisting.OVERWRITE, _ -> false);
        assertThat(report.failures()).hasSize(2);
        assertThat(keys.value("/b/k")).contains("newer");
        assertThat(keys.value("/b/l")).contains("new");
        assertThat(keys.value("/a/k")).as("not copied, so not removed").contains("1");
    }

    @Test
    void cancellingDuringCopyDeletesNothing() throws Exception {
        keys.use(ApiVersion.V2);
        keys.put("/a/k", "1");
        keys.put("/a/l", "2");
        TaskReport report = run(
                plan(Transfer.to(Kind.MOVE, TreePath.of("/a"), TreePath.of("/b"))), OnExisting.SKIP, done -> done >= 2);
        assertThat(report.end()).isEqualTo(TaskReport.End.CANCELLED);
        assertThat(report.doneCount()).isEqualTo(2);
        assertThat(keyCounts(report.applied())).isEqualTo(Map.of(Effect.CREATE, 1));
        assertThat(keys.paths()).containsExactly("/a", "/a/k", "/a/l", "/b", "/b/k");
    }

    @ParameterizedTest
    @EnumSource
    void moveStopsWithoutDeletingWhenClusterIsUnreachable(ApiVersion api) throws Exception {
        keys.use(api);
        keys.put("/a/k", "1");
        Plan plan = plan(Transfer.to(Kind.MOVE, TreePath.of("/a"), TreePath.of("/b")));
        keys.member().kill();
        TaskReport report = run(plan, OnExisting.SKIP, _ -> false);
        keys.member().start();
        assertThat(report.end()).isEqualTo(TaskReport.End.STOPPED);
        assertThat(keys.paths()).containsExactly("/a", "/a/k");
    }

    @Test
    void copiesRemainingTtl() throws Exception {
        keys.use(ApiVersion.V2);
        keys.write(Write.create(Key.of("/a"), Bytes.of("1"), new Ttl.Seconds(60)));
        Plan plan = plan(Transfer.to(Kind.MOVE, TreePath.of("/a"), TreePath.of("/b")));
        kit.clock().advance(Duration.ofSeconds(10));
        keys.takeWrites();
        run(plan, OnExisting.SKIP, _ -> false);
        assertThat(keys.takeWrites().getFirst())
                .isEqualTo(Write.create(Key.of("/b"), Bytes.of("1"), new Ttl.Seconds(50)));
    }

    @Test
    void doesNotRecreateExpiredKey() throws Exception {
        keys.use(ApiVersion.V2);
        keys.write(Write.create(Key.of("/a"), Bytes.of("1"), new Ttl.Seconds(60)));
        Plan plan = plan(Transfer.to(Kind.MOVE, TreePath.of("/a"), TreePath.of("/b")));
        kit.clock().advance(Duration.ofSeconds(60));
        assertThat(run(plan, OnExisting.SKIP, _ -> false).failures())
                .containsExactly(new TaskFailure.Expired(Key.of("/a")));
        assertThat(keys.paths()).isEmpty();
    }

    @Test
    void v2PlanningFailsAboveKeyLimitOrByteLimit() throws Exception {
        keys.use(ApiVersion.V2);
        keys.putMany(9, i -> "/a/" + i, "");
        assertThat(items(plan(Transfer.to(Kind.COPY, TreePath.of("/a"), TreePath.of("/b")))))
                .hasSize(10);
        keys.put("/c", "");
        Transfer both = Transfer.into(Kind.COPY, List.of(TreePath.of("/a"), TreePath.of("/c")), TreePath.of("/t"), '/');
        assertThatThrownBy(() -> plan(both)).isInstanceOf(TooLargeException.class);
        keys.put("/a/9", "");
        assertThatThrownBy(() -> plan(Transfer.to(Kind.COPY, TreePath.of("/a"), TreePath.of("/b"))))
                .isInstanceOfSatisfying(
                        TooLargeException.class,
                        tooLarge -> assertThat(tooLarge.count()).isEqualTo(11));
        keys.put("/d", "x".repeat(101));
        assertThatThrownBy(() -> plan(Transfer.to(Kind.COPY, TreePath.of("/d"), TreePath.of("/e"))))
                .isInstanceOf(TooLargeException.class);
    }

    @Test
    void planListsV2ValuesThatContainReplacementCharacters() throws Exception {
        keys.use(ApiVersion.V2);
        keys.put("/a/k", "x\uFFFD");
        keys.put("/a/l", "x");
        Plan plan = plan(Transfer.to(Kind.COPY, TreePath.of("/a"), TreePath.of("/b")));
        assertThat(plan.lostBytesRows().stream().mapToObj(plan.puts()::get))
                .extracting(put -> put.source().key())
                .containsExactly(Key.of("/a/k"));
        assertThat(plan.canSkipPreview()).isFalse();
        assertThat(plan.count(TargetState.FREE)).isEqualTo(3);
        assertThat(Differences.ofTransfer(plan).optionalRows()).isEqualTo(plan.lostBytesRows());
    }

    @ParameterizedTest
    @CsvSource({
        "V3, MOVE, /plain, /new, true",
        "V3, COPY, /leased, /new, true",
        "V3, COPY, /plain, /leased, false",
        "V3, IMPORT, /plain, /new, true",
        "V3, IMPORT, /leased, /new, false",
        "V3, FROM_SNAPSHOT, /leased, /new, false",
        "V2, COPY, /plain, /new, true",
        "V2, COPY, /lost, /new, false"
    })
    void onlyOneNewKeyWithoutADoubtSkipsThePreview(
            ApiVersion api, Kind kind, String source, String target, boolean skips) throws Exception {
        keys.use(api);
        keys.put("/plain", "1");
        keys.put("/leased", "2", Duration.ofSeconds(600));
        keys.put("/lost", "\uFFFD");

        Plan plan = plan(Transfer.to(kind, TreePath.of(source), TreePath.of(target)));

        assertThat(plan.canSkipPreview()).isEqualTo(skips);
        assertThat(plan.withModifiedRows(plan.rows(TargetState.FREE)).canSkipPreview())
                .isFalse();
        assertThat(plan.mayEdit(plan.puts().getFirst())).isEqualTo(kind != Kind.MOVE);
    }

    @Test
    void replaceWritesNoValueIfOneHasChanged() throws Exception {
        List.of("/a", "/b").forEach(key -> keys.put(key, "old"));
        Plan plan = replacing("/a", "/b");
        keys.put("/b", "theirs");

        assertThat(run(plan, OnExisting.OVERWRITE, _ -> false).failures())
                .singleElement()
                .returns(Key.of("/b"), TaskFailure::key);
        assertThat(keys.value("/a")).contains("old");
    }

    @ParameterizedTest
    @EnumSource
    void replaceKeepsTheRemainingTtl(ApiVersion api) throws Exception {
        keys.use(api);
        keys.put("/a", "old", Duration.ofSeconds(60));
        Plan plan = replacing("/a");
        kit.clock().advance(Duration.ofSeconds(10));

        assertThat(run(plan, OnExisting.OVERWRITE, _ -> false).isAllDone()).isTrue();
        assertThat(keys.value("/a")).contains("new");
        assertThat(keys.node("/a").orElseThrow().ttl().orElseThrow().toSeconds())
                .isBetween(48L, 50L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void listIsNotWrittenIfItsCheckIsCancelled(boolean interrupts) throws Exception {
        List.of("/l/0", "/l/1").forEach(key -> keys.put(key, "old"));
        Plan plan = new TreePlanner(keys, limits, kit.clock())
                .compareFile(
                        new ImportSource.Text("l: [new]", FileFormat.YAML),
                        ReadOptions.DEFAULT,
                        new KeyNaming(false, '/'),
                        "/",
                        Kind.FROM_FILE,
                        TreePlanner.Scope.SOURCE_ONLY)
                .planOfAll();
        PlanRun run = new PlanRun(TreePlanner.destination(keys), plan, limits, kit.clock());

        TaskReport report = kit.clock().call(() -> {
            if (interrupts) {
                Thread.currentThread().interrupt();
            }
            TaskReport result = run.run(new Watcher(_ -> !interrupts));
            var _ = Thread.interrupted();
            return result;
        });

        assertThat(report.end()).isNotEqualTo(TaskReport.End.COMPLETE);
        assertThat(keys.value("/l/0")).contains("old");
    }

    @ParameterizedTest
    @CsvSource({"NOT_FOUND, /a, true", "NOT_FOUND, /a\uFFFD, false", "NO_SPACE, /a, false"})
    void onlyNotFoundForAnIntactNameProvesThatAKeyIsMissing(
            EtcdException.Reason reason, String name, boolean isMissing) {
        assertThat(Planner.isMissing(new ClientException(reason, name))).isEqualTo(isMissing);
    }

    private Plan replacing(String... names) throws Exception {
        List<PlanItem<KeyEntry>> puts = new ArrayList<>();
        for (String name : names) {
            KeyEntry old = keys.get(Key.of(name)).orElseThrow();
            puts.add(PlanItem.inPlace(old.withValue(Bytes.of("new"))).takenBy(old));
        }
        return Plan.replacing(puts, keys.revisions().isPresent(), kit.clock().instant(), new DiskLists());
    }

    @ParameterizedTest
    @EnumSource
    void deletesOnlyUnchangedKeys(ApiVersion api) throws Exception {
        keys.use(api);
        var first = keys.put("/a", "1").node();
        var second = keys.put("/b", "1").node();
        keys.put("/d/x", "1");
        var directory = keys.node("/d").orElseThrow();
        keys.put("/b", "theirs");
        TaskReport report = kit.clock()
                .call(() -> new PlanRun(
                                TreePlanner.destination(keys),
                                PlanRows.deleting(List.of(first, second, directory), OptionalLong.empty()),
                                limits,
                                kit.clock())
                        .run(new Watcher(_ -> false)));
        assertThat(report.doneCount()).isEqualTo(2);
        assertThat(report.failures()).singleElement().matches(TaskFailure::isConflict);
        assertThat(keys.paths()).containsExactly("/b");
    }

    @Test
    void reportsThatV2DirectoryTtlCannotBeCopiedToV3() throws Exception {
        KitKeys source = new KitKeys(kit, ApiVersion.V2);
        source.write(new DirectoryWrite.Create(Key.of("/a"), new Ttl.Seconds(60)));
        source.put("/a/k", "1");
        Plan plan = new TreePlanner(keys, limits, kit.clock())
                .plan(source, Transfer.to(Kind.IMPORT, TreePath.of("/a"), TreePath.of("/b")));

        assertThat(run(plan, OnExisting.SKIP, _ -> false).failures())
                .containsExactly(DirectoryWrites.ttlUnsupported(Key.of("/b"), TreePath.SLASH));
        assertThat(keys.value("/b/k")).contains("1");
    }

    @Test
    void movesIntoAV2DirectoryThatWasCreatedAfterPlanning() throws Exception {
        keys.use(ApiVersion.V2);
        keys.put("/a/k", "1");
        Plan plan = plan(Transfer.to(Kind.MOVE, TreePath.of("/a"), TreePath.of("/b")));
        keys.mkdir("/b");

        assertThat(run(plan, OnExisting.SKIP, _ -> false).isAllDone()).isTrue();
        assertThat(keys.paths()).containsExactly("/b", "/b/k");
    }

    private TaskReport move(String source, String target, OnExisting onExisting) throws Exception {
        keys.takeWrites();
        return run(plan(Transfer.to(Kind.MOVE, TreePath.of(source), TreePath.of(target))), onExisting, _ -> false);
    }

    private TaskReport run(Plan plan, OnExisting onExisting, IntPredicate isCancelledAfter) {
        return kit.clock()
                .call(() -> new PlanRun(TreePlanner.destination(keys), plan.with(onExisting), limits, kit.clock())
                        .run(new Watcher(isCancelledAfter)));
    }

    private Plan plan(Transfer transfer) throws Exception {
        return new TreePlanner(keys, limits, kit.clock()).plan(transfer);
    }

    private record Watcher(IntPredicate isCancelledAfter, AtomicInteger done) implements Job.Monitor {

        Watcher(IntPredicate isCancelledAfter) {
            this(isCancelledAfter, new AtomicInteger());
        }

        @Override
        public boolean isCancelled() {
            return isCancelledAfter.test(done.get());
        }

        @Override
        public void progress(int doneCount, int totalCount) {
            done.set(doneCount);
        }
    }

    @Test
    void previewListsTheKeyThatHasTheNameOfItsDirectory() throws Exception {
        keys.put("/a", "own");
        keys.put("/a/k", "1");
        keys.put("/b", "taken");
        Plan plan = plan(Transfer.to(Kind.COPY, TreePath.of("/a"), TreePath.of("/b")));
        assertThat(plan.puts()).extracting(PlanItem::target).containsExactlyInAnyOrder(Key.of("/b"), Key.of("/b/k"));
        assertThat(items(plan))
                .extracting(row -> row.target() + " " + row.targetState())
                .containsExactly("/b TAKEN", "/b/k FREE");
    }

    /** Omits directories, which only v2 writes. */
    private static Map<Effect, Integer> keyCounts(KeyTally tally) {
        Map<Effect, Integer> counts = new HashMap<>(tally.counts());
        counts.remove(Effect.DIRECTORY);
        return counts;
    }

    /** The directories and the puts of a plan. */
    private static List<PlanItem<?>> items(Plan plan) {
        return Stream.<PlanItem<?>>concat(plan.targets().directories().stream(), plan.puts().stream())
                .toList();
    }
}
