package io.e3fx.app.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.changes.Job;
import io.e3fx.app.changes.TaskFailure;
import io.e3fx.app.changes.TaskReport;
import io.e3fx.app.fx.Texts;
import io.e3fx.app.operations.Transfer.Kind;
import io.e3fx.app.operations.TransferPlan.Place;
import io.e3fx.app.session.KitKeys;
import io.e3fx.app.session.SubtreeReader;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Write;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Planning and running copies and moves. */
class TransferRunTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private OperationLimits limits = new OperationLimits(new SubtreeReader.Bounds(10, 100), 1, 5, 100);

    @Test
    void movesDirectoryWithContents() {
        keys.use(ApiVersion.V2);
        keys.put("/a/x/k", "1");
        keys.put("/a/l", "2");
        TaskReport report = move("/a", "/b", OnExisting.STOP);
        assertThat(report.isAllDone()).isTrue();
        assertThat(report.doneCount()).isEqualTo(8);
        assertThat(report.applied().done(Texts.load())).isEqualTo("Moved 2 keys");
        assertThat(keys.paths()).containsExactly("/b", "/b/l", "/b/x", "/b/x/k");
        assertThat(keys.value("/b/x/k")).contains("1");
    }

    @Test
    void createsEverythingBeforeDeleting() {
        keys.use(ApiVersion.V2);
        keys.put("/a/k", "1");
        keys.put("/a/l", "2");
        move("/a", "/b", OnExisting.STOP);
        List<Write> writes = keys.takeWrites();
        assertThat(writes.subList(0, 3))
                .allMatch(write -> write instanceof Write.Create || write instanceof Write.CreateDirectory);
        assertThat(writes.subList(3, 6))
                .allMatch(write -> write instanceof Write.DeleteIf || write instanceof Write.DeleteDirectory);
    }

    @Test
    void keepsHiddenKeysAndTheirDirectory() {
        keys.use(ApiVersion.V2);
        keys.put("/a/k", "1");
        keys.put("/a/_hidden", "2");
        TaskReport report = move("/a", "/b", OnExisting.STOP);
        assertThat(report.failures()).containsExactly(new TaskFailure.HiddenRemain(Key.of("/a")));
        assertThat(keys.paths()).containsExactly("/a", "/b", "/b/k");
        assertThat(keys.value("/a/_hidden")).contains("2");
        assertThat(keys.value("/b/_hidden")).isEmpty();
    }

    @Test
    void keepsSourceThatChangedAfterCopy() {
        keys.use(ApiVersion.V2);
        keys.put("/a/k", "1");
        keys.traffic().beforeNext(SentRequest.named("DELETE"), () -> keys.put("/a/k", "theirs"));
        TaskReport report = move("/a", "/b", OnExisting.STOP);
        assertThat(report.failures())
                .singleElement()
                .isInstanceOfSatisfying(
                        TaskFailure.Changed.class,
                        changed -> assertThat(changed.key()).isEqualTo(Key.of("/a/k")));
        assertThat(keys.value("/a/k")).contains("theirs");
        assertThat(keys.value("/b/k")).contains("1");
    }

    @Test
    void planReportsExistingTargets() {
        keys.use(ApiVersion.V2);
        keys.put("/a/k", "1");
        keys.put("/a/d/x", "2");
        keys.put("/b/k", "old");
        keys.put("/b/d", "a key where a directory shall be");
        TransferPlan plan = plan(Transfer.to(Kind.COPY, Key.of("/a"), Key.of("/b")));
        assertThat(plan.items())
                .extracting(item -> item.target() + " " + item.place())
                .containsExactlyInAnyOrder("/b MERGED", "/b/k TAKEN", "/b/d BLOCKED", "/b/d/x BLOCKED");
        assertThat(run(plan, OnExisting.SKIP, _ -> false).failures())
                .containsExactlyInAnyOrder(
                        new TaskFailure.Exists(Key.of("/b/k")),
                        new TaskFailure.Blocked(Key.of("/b/d/x"), TaskFailure.Blocked.Reason.KEY, Key.of("/b/d")));
        assertThat(plan.keyCount()).isEqualTo(2);
        assertThat(plan.valueBytes()).isEqualTo(2);
    }

    @Test
    void ancestorKeyBlocksTarget() {
        keys.use(ApiVersion.V2);
        keys.put("/x/k", "1");
        keys.put("/a", "a key");
        TransferPlan plan = plan(Transfer.to(Kind.COPY, Key.of("/x"), Key.of("/a/b/c")));
        assertThat(plan.items())
                .allSatisfy(item -> assertThat(item.obstacle().map(TaskFailure.Blocked::cause))
                        .contains(Key.of("/a")));
        assertThat(plan.count(TransferPlan.Place.BLOCKED)).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void skipsOverwritesOrStopsAtExistingKey(ApiVersion api) {
        keys.use(api);
        keys.put("/a/k", "1");
        keys.put("/a/l", "2");
        keys.put("/b/k", "old");
        TransferPlan plan = plan(Transfer.to(Kind.COPY, Key.of("/a"), Key.of("/b")));
        assertThat(Stream.of(OnExisting.SKIP, OnExisting.OVERWRITE, OnExisting.STOP)
                        .map(choice -> plan.tally(choice).planned(Texts.load())))
                .containsExactly("Create 1 key", "Create 1 key, update 1 key", "No changes");
        TaskReport stopped = run(plan, OnExisting.STOP, _ -> false);
        assertThat(stopped.end()).isEqualTo(TaskReport.End.STOPPED);
        assertThat(keys.paths()).doesNotContain("/b/l");
        TaskReport skipped = run(plan, OnExisting.SKIP, _ -> false);
        assertThat(skipped.failures()).containsExactly(new TaskFailure.Exists(Key.of("/b/k")));
        assertThat(keys.value("/b/k")).contains("old");
        assertThat(keys.value("/b/l")).contains("2");
        run(plan, OnExisting.OVERWRITE, _ -> false);
        assertThat(keys.value("/b/k")).contains("1");
    }

    @ParameterizedTest
    @EnumSource
    void namesTheKeysThatAMoveOverwrites(ApiVersion api) {
        keys.use(api);
        keys.put("/a/k", "1");
        keys.put("/a/l", "2");
        keys.put("/b/k", "old");
        TransferPlan plan = plan(Transfer.to(Kind.MOVE, Key.of("/a"), Key.of("/b")));
        assertThat(plan.tally(OnExisting.OVERWRITE).planned(Texts.load()))
                .isEqualTo("Move 2 keys, overwriting 1 existing key");
        assertThat(run(plan, OnExisting.OVERWRITE, _ -> false).applied().done(Texts.load()))
                .isEqualTo("Moved 2 keys, overwriting 1 existing key");
    }

    @ParameterizedTest
    @EnumSource
    void neverOverwritesChangesAfterPlanning(ApiVersion api) {
        keys.use(api);
        keys.put("/a/k", "1");
        keys.put("/a/l", "2");
        keys.put("/b/k", "old");
        TransferPlan plan = plan(Transfer.to(Kind.MOVE, Key.of("/a"), Key.of("/b")));
        keys.put("/b/k", "newer");
        keys.put("/b/l", "new");
        TaskReport report = run(plan, OnExisting.OVERWRITE, _ -> false);
        assertThat(report.failures()).hasSize(2);
        assertThat(keys.value("/b/k")).contains("newer");
        assertThat(keys.value("/b/l")).contains("new");
        assertThat(keys.value("/a/k")).as("not copied, so not removed").contains("1");
    }

    @Test
    void cancellingDuringCopyDeletesNothing() {
        keys.use(ApiVersion.V2);
        keys.put("/a/k", "1");
        keys.put("/a/l", "2");
        TaskReport report =
                run(plan(Transfer.to(Kind.MOVE, Key.of("/a"), Key.of("/b"))), OnExisting.STOP, done -> done >= 2);
        assertThat(report.end()).isEqualTo(TaskReport.End.CANCELLED);
        assertThat(report.doneCount()).isEqualTo(2);
        assertThat(report.applied().done(Texts.load())).isEqualTo("Created 1 key");
        assertThat(keys.paths()).containsExactly("/a", "/a/k", "/a/l", "/b", "/b/k");
    }

    @ParameterizedTest
    @EnumSource
    void stopsWithoutDeletingWhenUnreachable(ApiVersion api) {
        keys.use(api);
        keys.put("/a/k", "1");
        TransferPlan plan = plan(Transfer.to(Kind.MOVE, Key.of("/a"), Key.of("/b")));
        keys.member().kill();
        TaskReport report = run(plan, OnExisting.STOP, _ -> false);
        keys.member().start();
        assertThat(report.end()).isEqualTo(TaskReport.End.STOPPED);
        assertThat(keys.paths()).containsExactly("/a", "/a/k");
    }

    @Test
    void copiesRemainingTtl() {
        keys.use(ApiVersion.V2);
        keys.write(new Write.Create(Key.of("/a"), Bytes.of("1"), new Ttl.Seconds(60)));
        TransferPlan plan = plan(Transfer.to(Kind.MOVE, Key.of("/a"), Key.of("/b")));
        kit.clock().advance(Duration.ofSeconds(10));
        keys.takeWrites();
        run(plan, OnExisting.STOP, _ -> false);
        assertThat(keys.takeWrites().getFirst())
                .isEqualTo(new Write.Create(Key.of("/b"), Bytes.of("1"), new Ttl.Seconds(50)));
    }

    @Test
    void doesNotRecreateExpiredKey() {
        keys.use(ApiVersion.V2);
        keys.write(new Write.Create(Key.of("/a"), Bytes.of("1"), new Ttl.Seconds(60)));
        TransferPlan plan = plan(Transfer.to(Kind.MOVE, Key.of("/a"), Key.of("/b")));
        kit.clock().advance(Duration.ofSeconds(60));
        assertThat(run(plan, OnExisting.STOP, _ -> false).failures())
                .containsExactly(new TaskFailure.RanOut(Key.of("/a")));
        assertThat(keys.paths()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void planRespectsLimits(ApiVersion api) {
        keys.use(api);
        keys.putMany(9, i -> "/a/" + i, "");
        assertThat(plan(Transfer.to(Kind.COPY, Key.of("/a"), Key.of("/b"))).items())
                .hasSize(10);
        keys.put("/c", "");
        Transfer both = Transfer.into(Kind.COPY, List.of(Key.of("/a"), Key.of("/c")), Key.of("/t"), '/');
        assertThat(survey(both)).isInstanceOf(TransferSurvey.Result.TooLarge.class);
        keys.put("/a/9", "");
        assertThat(survey(Transfer.to(Kind.COPY, Key.of("/a"), Key.of("/b"))))
                .isEqualTo(new TransferSurvey.Result.TooLarge(11));
        keys.put("/d", "x".repeat(101));
        assertThat(survey(Transfer.to(Kind.COPY, Key.of("/d"), Key.of("/e"))))
                .isInstanceOf(TransferSurvey.Result.TooLarge.class);
    }

    @Test
    void listsValuesWithLostBytes() {
        keys.use(ApiVersion.V2);
        keys.put("/a/k", "x\uFFFD");
        keys.put("/a/l", "x");
        TransferPlan plan = plan(Transfer.to(Kind.COPY, Key.of("/a"), Key.of("/b")));
        assertThat(plan.damaged()).containsExactly(Key.of("/a/k"));
        assertThat(plan.isPlain()).isFalse();
        assertThat(plan.count(Place.FREE)).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource
    void deletesOnlyUnchangedKeys(ApiVersion api) {
        keys.use(api);
        var first = keys.put("/a", "1").node();
        var second = keys.put("/b", "1").node();
        keys.put("/d/x", "1");
        var directory = keys.node("/d").orElseThrow();
        keys.put("/b", "theirs");
        TaskReport report = kit.clock()
                .call(() ->
                        new DeletionRun(keys, List.of(first, second, directory), limits).run(new Watcher(_ -> false)));
        assertThat(report.doneCount()).isEqualTo(2);
        assertThat(report.failures()).singleElement().isInstanceOf(TaskFailure.Changed.class);
        assertThat(keys.paths()).containsExactly("/b");
    }

    private TaskReport move(String source, String target, OnExisting onExisting) {
        keys.takeWrites();
        return run(plan(Transfer.to(Kind.MOVE, Key.of(source), Key.of(target))), onExisting, _ -> false);
    }

    private TaskReport run(TransferPlan plan, OnExisting onExisting, IntPredicate isCancelledAfter) {
        return kit.clock()
                .call(() -> new TransferRun(keys, plan, onExisting, limits, kit.clock())
                        .run(new Watcher(isCancelledAfter)));
    }

    private TransferPlan plan(Transfer transfer) {
        return ((TransferSurvey.Result.Planned) survey(transfer)).plan();
    }

    private TransferSurvey.Result survey(Transfer transfer) {
        return new TransferSurvey(keys, limits, kit.clock()).survey(transfer, () -> false, _ -> {});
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
}
