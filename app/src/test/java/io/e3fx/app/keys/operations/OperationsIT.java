package io.e3fx.app.keys.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.e3fx.app.CuttableProxy;
import io.e3fx.app.OneMember;
import io.e3fx.app.keys.changes.TasksViewModel;
import io.e3fx.app.keys.changes.UndoViewModel;
import io.e3fx.app.session.Session;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.client.v2.ServerVersion;
import io.e3fx.client.v2.V2Client;
import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.Plan.Kind;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.run.LogFile;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.DeleteCounter;
import io.e3fx.keyspace.tree.DeletePreview;
import io.e3fx.keyspace.tree.PlanRows;
import io.e3fx.keyspace.tree.ShownRevisions;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TtlRun;
import io.e3fx.keyspace.undo.Journal;
import io.e3fx.keyspace.undo.JournalEntry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests key operations on a real member. Parameterized tests run with both APIs; the other tests use only v2. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OperationsIT {

    private static final OperationLimits LIMITS = OperationLimits.defaults();

    private final Scheduler clock = Scheduler.SYSTEM;
    private Optional<OneMember> member = Optional.empty();
    private final Map<ApiVersion, Session> sessions = new EnumMap<>(ApiVersion.class);
    private V2Client other;
    private KeyAccess keys;

    /** Starts a member with an empty store. */
    abstract OneMember startMember(Path folder) throws Exception;

    boolean canUpdateDirectories(ServerVersion version) {
        return true;
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        member = Optional.of(startMember(folder));
        List<Endpoint> endpoints = List.of(Endpoint.parse(member.get().url()));
        for (ApiVersion api : ApiVersion.values()) {
            sessions.put(api, session(endpoints, api));
        }
        use(ApiVersion.V2);
        other = new V2Client(endpoints);
        Instant deadline = clock.instant().plusSeconds(30);
        while (!(keys.write(Write.put(Key.of("/started"), Bytes.of(""), Ttl.NONE)) instanceof WriteOutcome.Applied)) {
            assertThat(clock.instant()).as("the cluster accepts writes").isBefore(deadline);
            Thread.onSpinWait();
        }
    }

    @AfterAll
    void stop() throws Exception {
        sessions.values().forEach(Session::close);
        if (other != null) {
            other.close();
        }
        if (member.isPresent()) {
            member.get().close();
        }
    }

    @BeforeEach
    void clear() {
        for (Session session : sessions.values()) {
            session.keys().write(TreePath.of("/a").deleteAll());
            session.keys().write(TreePath.of("/b").deleteAll());
        }
        use(ApiVersion.V2);
    }

    @Test
    void deleteKeepsAndNamesWhatThePreviewDidNotShow() throws Exception {
        for (String key : List.of("/a/changed", "/a/cleared/k", "/a/full/k", "/a/hiding/k", "/a/hiding/_h")) {
            set(key, "1");
        }
        other.mkdir("/a/replaced", Ttl.NONE);
        DeletePreview preview = previewDelete("/a");
        BitSet cleared = new BitSet();
        cleared.set(preview.keys().indexOf(Key.of("/a/cleared/k")));
        set("/a/changed", "2");
        other.deleteDirectory("/a/replaced");
        set("/a/replaced", "2");
        TaskReport withCleared = run(preview.planWithout(cleared), OnExisting.SKIP, _ -> false);

        assertThat(withCleared.failures())
                .extracting(failure -> failure.key().toString())
                .containsExactlyInAnyOrder("/a/changed", "/a/hiding", "/a/replaced");
        assertThat(values("/a")).containsOnlyKeys("/a/changed", "/a/cleared/k", "/a/replaced");
        assertThat(keys.findInTree(TreePath.of("/a/full"))).isEmpty();

        Plan rest = previewDelete("/a").planWithout(new BitSet());
        set("/a/late", "3");
        assertThat(run(rest, OnExisting.SKIP, _ -> false).failures())
                .containsExactly(
                        new TaskFailure.HiddenKeysRemain(Key.of("/a/hiding")),
                        new TaskFailure.Added(Key.of("/a/late")));
        assertThat(values("/a", "/a/hiding/_h")).containsOnlyKeys("/a/late", "/a/hiding/_h");
    }

    @Test
    void deleteOfHiddenKeysKeepsAKeyThatWasAddedAfterThePreview() throws Exception {
        set("/a/d/_hidden", "1");
        set("/a/e/_hidden", "1");
        Plan plan = previewDelete("/a").planWithHiddenKeys();
        set("/a/e/late", "2");

        assertThat(run(plan, OnExisting.SKIP, _ -> false).failures())
                .containsExactly(new TaskFailure.Added(Key.of("/a/e/late")));
        assertThat(keys.findInTree(TreePath.of("/a/d"))).isEmpty();
        assertThat(values("/a")).containsOnlyKeys("/a/e/late");
    }

    @Test
    void directoryGoesAlthoughOneOfItsKeysIsAlreadyGone() throws Exception {
        set("/a/taken", "1");
        Plan plan = previewDelete("/a").planWithout(new BitSet());
        other.delete("/a/taken");
        run(plan, OnExisting.SKIP, _ -> false);
        assertThat(keys.findInTree(TreePath.of("/a"))).isEmpty();
    }

    @Test
    void undoGivesADeletedDirectoryItsTtl() throws Exception {
        other.mkdir("/a/d", new Ttl.Seconds(300));
        set("/a/d/k", "1");
        Background background = new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run));
        UndoViewModel changes = new UndoViewModel(
                keys, LogFile::temporary, new TasksViewModel(background, Optional::empty), background, clock, _ -> {});
        KeyAccess task =
                changes.keys().forChange(ChangeId.random()).asOneEntry(new TaskLabel(TaskLabel.Activity.DELETE, "/a"));
        Plan plan = previewDelete("/a").planWithout(new BitSet());
        TaskReport report =
                new PlanRun(TreePlanner.destination(task), plan, LIMITS, clock).run(new Watcher(_ -> false));
        assertThat(report.isAllDone()).isTrue();

        changes.undoOrRedoNext(Journal.Direction.UNDO, new Undone());

        assertThat(values("/a")).containsOnlyKeys("/a/d/k");
        assertThat(other.get("/a/d").value().ttl().orElseThrow())
                .isBetween(Duration.ofSeconds(240), Duration.ofSeconds(300));
    }

    @Test
    void moveLeavesHiddenKeysAndTheirDirectory() throws Exception {
        other.set("/a/d/k", "1");
        other.set("/a/d/_hidden", "2");
        other.set("/a/l", "3", new Ttl.Seconds(300));
        TaskReport report = run(plan(Kind.MOVE), OnExisting.SKIP, _ -> false);
        assertThat(report.failures()).containsExactly(new TaskFailure.HiddenKeysRemain(Key.of("/a/d")));
        assertThat(other.get("/b/d/k").value().value()).contains(Bytes.of("1"));
        assertThat(other.get("/b/l").value().ttl().orElseThrow())
                .isBetween(Duration.ofSeconds(280), Duration.ofSeconds(300));
        assertThat(other.get("/a/d/_hidden").value().value()).contains(Bytes.of("2"));
        assertThat(keys.findInTree(TreePath.of("/a/d/k"))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void moveNeitherDeletesNorOverwritesKeysChangedAfterPlanning(ApiVersion api) {
        use(api);
        set("/a/k", "1");
        set("/a/l", "1");
        set("/b/l", "old");
        Plan plan = plan(Kind.MOVE);
        set("/a/k", "theirs");
        set("/b/l", "newer");
        TaskReport report = run(plan, OnExisting.OVERWRITE, _ -> false);
        assertThat(report.failures())
                .extracting(TaskFailure::key)
                .containsExactlyInAnyOrder(Key.of("/a/k"), Key.of("/b/l"));
        assertThat(read("/a/k").value()).contains(Bytes.of("theirs"));
        assertThat(read("/b/l").value()).contains(Bytes.of("newer"));
        assertThat(read("/a/l").value()).contains(Bytes.of("1"));
    }

    @Test
    void cancellingInTheMiddleOfTheCopyRemovesNothing() throws Exception {
        for (int i = 0; i < 40; i++) {
            other.set("/a/" + i, "v");
        }
        TaskReport report = run(plan(Kind.MOVE), OnExisting.SKIP, done -> done >= 10);
        assertThat(report.end()).isEqualTo(TaskReport.End.CANCELLED);
        assertThat(report.doneCount()).isBetween(10, 10 + LIMITS.requestsInFlight());
        assertThat(other.get("/a").value().nodes()).hasSize(40);
    }

    @Test
    void refreshesTtlWithoutWatchEventThenRemovesTtl() throws Exception {
        other.set("/a/k", "v", new Ttl.Seconds(100));
        try (var watch = other.stream(Watch.subtree(TreePath.of("/a")))) {
            KeyNode read = other.get("/a/k").value().entry();
            WriteOutcome refreshed = keys.write(
                    new Write.SetTtl(Key.of("/a/k"), new Ttl.Seconds(500), Guard.modRevision(read.modRevision())));
            assertThat(refreshed).isInstanceOf(WriteOutcome.Applied.class);
            KeyNode after = other.get("/a/k").value().entry();
            assertThat(after.value()).contains(Bytes.of("v"));
            assertThat(after.ttl().orElseThrow()).isGreaterThan(Duration.ofSeconds(400));
            assertThat(keys.write(new Write.SetTtl(
                            Key.of("/a/k"), new Ttl.Seconds(5), Guard.modRevision(read.modRevision()))))
                    .isInstanceOf(WriteOutcome.Conflict.class);
            keys.save(Key.of("/a/k"), Bytes.of("v"), Ttl.NONE, after.modRevision());
            assertThat(watch.next().orElseThrow().node().expiration())
                    .as("the first event is the swap, not the refresh")
                    .isEmpty();
        }
        assertThat(other.get("/a/k").value().ttl()).isEmpty();
    }

    @Test
    void setsRefreshesAndRemovesDirectoryTtl() throws Exception {
        keys.write(new DirectoryWrite.Create(Key.of("/a"), Ttl.NONE));
        WriteOutcome updated = keys.write(new DirectoryWrite.Update(Key.of("/a"), new Ttl.Seconds(100)));
        if (!canUpdateDirectories(other.version().value())) {
            assertThat(updated)
                    .isInstanceOfSatisfying(
                            WriteOutcome.Rejected.class,
                            rejected -> assertThat(rejected.failure())
                                    .hasMessageContaining("cannot change the TTL of a directory"));
            assertThat(other.get("/a").value().ttl()).isEmpty();
            return;
        }
        assertThat(other.get("/a").value().ttl()).isPresent();
        assertThat(keys.write(new Write.SetTtl(Key.of("/a"), new Ttl.Seconds(500), Guard.NONE)))
                .isInstanceOf(WriteOutcome.Applied.class);
        assertThat(other.get("/a").value().ttl().orElseThrow()).isGreaterThan(Duration.ofSeconds(400));
        keys.write(new DirectoryWrite.Update(Key.of("/a"), Ttl.NONE));
        assertThat(other.get("/a").value().ttl()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void stopsWithoutDeletingWhenMemberIsUnreachable(ApiVersion api) {
        use(api);
        set("/a/k", "1");
        Plan plan = plan(Kind.MOVE);
        try (Session nobody = session(Endpoint.parseList("http://127.0.0.1:1"), api)) {
            TaskReport report = new PlanRun(
                            TreePlanner.destination(nobody.keys()), plan.with(OnExisting.SKIP), LIMITS, clock)
                    .run(new Watcher(_ -> false));
            assertThat(report.end()).isEqualTo(TaskReport.End.STOPPED);
            assertThat(report.failures())
                    .first()
                    .isInstanceOfSatisfying(
                            TaskFailure.Unsuccessful.class,
                            failed -> assertThat(((WriteOutcome.Rejected) failed.outcome())
                                            .failure()
                                            .reason())
                                    .isEqualTo(EtcdException.Reason.UNREACHABLE));
        }
        assertThat(read("/a/k").value()).contains(Bytes.of("1"));
    }

    @ParameterizedTest
    @EnumSource
    void undoesMoveExceptConcurrentlyChangedKeys(ApiVersion api) {
        use(api);
        set("/a/k", "1");
        set("/a/l", "2", new Ttl.Seconds(300));
        Undone undone = new Undone();
        Background background = new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run));
        UndoViewModel changes = new UndoViewModel(
                keys, LogFile::temporary, new TasksViewModel(background, Optional::empty), background, clock, _ -> {});
        KeyAccess together =
                changes.keys().forChange(ChangeId.random()).asOneEntry(new TaskLabel(TaskLabel.Activity.MOVE, "/a"));
        assertThat(new PlanRun(
                                TreePlanner.destination(together),
                                plan(Kind.MOVE).with(OnExisting.SKIP),
                                LIMITS,
                                clock)
                        .run(new Watcher(_ -> false))
                        .isAllDone())
                .isTrue();
        set("/b/k", "theirs");
        changes.undoOrRedoNext(Journal.Direction.UNDO, undone);
        assertThat(undone.reports).hasSize(1);
        assertThat(undone.reports.getFirst().failures())
                .anySatisfy(failure -> assertThat(failure)
                        .isInstanceOfSatisfying(TaskFailure.Unsuccessful.class, changed -> {
                            assertThat(changed.key()).isEqualTo(Key.of("/b/k"));
                            assertThat(((WriteOutcome.Conflict) changed.outcome())
                                            .current()
                                            .flatMap(Stored::value))
                                    .contains(Bytes.of("theirs"));
                        }));
        assertThat(values("/b")).containsOnlyKeys("/b/k");
        assertThat(read("/b/k").value()).contains(Bytes.of("theirs"));
        assertThat(values("/a").get("/a/k"))
                .as("only v3 can skip the whole move of a key")
                .isEqualTo(api == ApiVersion.V2 ? "1" : null);
        assertThat(read("/a/l").ttl().orElseThrow()).isGreaterThan(Duration.ofSeconds(280));
    }

    @ParameterizedTest
    @EnumSource
    void everyOperationIsUndoneAndRedone(ApiVersion api) {
        use(api);
        set("/a/k", "1");
        set("/a/d/l", "2", new Ttl.Seconds(300));
        set("/b/k", "old");
        List<Function<KeyAccess, Job>> operations = List.of(
                access -> new PlanRun(
                        TreePlanner.destination(access), plan(Kind.COPY).with(OnExisting.OVERWRITE), LIMITS, clock),
                access -> new PlanRun(
                        TreePlanner.destination(access), plan(Kind.MOVE).with(OnExisting.OVERWRITE), LIMITS, clock),
                access -> new PlanRun(
                        TreePlanner.destination(access),
                        previewDelete("/a", "/b/k").planWithout(new BitSet()),
                        LIMITS,
                        clock));
        Background background = new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run));
        UndoViewModel changes = new UndoViewModel(
                keys, LogFile::temporary, new TasksViewModel(background, Optional::empty), background, clock, _ -> {});
        Map<String, String> before = values("/a", "/b");
        Undone undone = new Undone();
        for (Function<KeyAccess, Job> operation : operations) {
            KeyAccess together = changes.keys()
                    .forChange(ChangeId.random())
                    .asOneEntry(new TaskLabel(TaskLabel.Activity.MOVE, "/a"));
            undone.reports.add(operation.apply(together).run(new Watcher(_ -> false)));
            Map<String, String> after = values("/a", "/b");
            assertThat(after).isNotEqualTo(before);

            changes.undoOrRedoNext(Journal.Direction.UNDO, undone);
            assertThat(values("/a", "/b")).isEqualTo(before);
            changes.undoOrRedoNext(Journal.Direction.REDO, undone);
            assertThat(values("/a", "/b")).isEqualTo(after);
            changes.undoOrRedoNext(Journal.Direction.UNDO, undone);
            assertThat(read("/a/d/l").expires()).isTrue();
        }
        assertThat(undone.reports).hasSize(12).allMatch(TaskReport::isAllDone);
    }

    @ParameterizedTest
    @EnumSource
    void setsExtendsAndRemovesTtl(ApiVersion api) {
        use(api);
        set("/a/k", "1");
        set("/a/l", "2");
        Duration hour = Duration.ofHours(1);

        changeTtl(new TtlRun.Change.To(hour), TtlRun.Notice.NOTIFY);
        changeTtl(new TtlRun.Change.Extend(hour), TtlRun.Notice.QUIET);
        assertThat(read("/a/l").ttl().orElseThrow()).isGreaterThan(hour);
        changeTtl(new TtlRun.Change.Remove(), TtlRun.Notice.NOTIFY);

        assertThat(read("/a/k").expires()).isFalse();
        assertThat(values("/a")).isEqualTo(Map.of("/a/k", "1", "/a/l", "2"));
    }

    @ParameterizedTest
    @EnumSource
    void conflictReportsKeyAndValue(ApiVersion api) {
        use(api);
        set("/a/k", "1");
        long shown = read("/a/k").modRevision();
        set("/a/k", "theirs");

        assertThat(keys.save(Key.of("/a/k"), Bytes.of("2"), Ttl.NONE, shown))
                .isEqualTo(new WriteOutcome.Conflict(
                        Key.of("/a/k"), Optional.of(read("/a/k").stored())));
    }

    @ParameterizedTest
    @EnumSource
    void appliesSaveOnceDespiteLostRequestOrResponse(ApiVersion api) throws Exception {
        use(api);
        set("/a/k", "old");
        AtomicInteger sent = new AtomicInteger();
        AtomicBoolean wasLost = new AtomicBoolean();
        try (CuttableProxy proxy = new CuttableProxy();
                Session cut = session(Endpoint.parseList(proxy.url()), api)) {
            proxy.connect(member.orElseThrow().port());
            proxy.interceptRequests(bytes -> bytes.contains("saved") && sent.incrementAndGet() == 1
                    ? CuttableProxy.ProxyAction.DROP
                    : CuttableProxy.ProxyAction.FORWARD);
            proxy.dropResponseIf(() -> values("/a").containsValue("saved") && !wasLost.getAndSet(true));
            KeyNode shown = cut.keys().findInTree(TreePath.of("/a/k")).orElseThrow();

            assertThat(cut.keys()
                            .withRetries(() -> false)
                            .save(shown.path().key(), Bytes.of("saved"), Ttl.NONE, shown.modRevision()))
                    .isInstanceOfSatisfying(
                            WriteOutcome.Applied.class,
                            done -> assertThat(done.event().prevNode().flatMap(Stored::value))
                                    .contains(Bytes.of("old")));
        }
        assertThat(wasLost).isTrue();
        assertThat(sent).hasValue(2);
    }

    private void changeTtl(TtlRun.Change change, TtlRun.Notice notice) {
        List<TreePath> paths = List.of(TreePath.of("/a/k"), TreePath.of("/a/l"));
        assertThat(new TtlRun(keys, paths, ShownRevisions.NONE, change, notice, LIMITS, clock)
                        .run(new Watcher(_ -> false)))
                .isEqualTo(new TaskReport(
                        2, 2, KeyTally.of(KeyTally.Effect.UPDATE, 2), List.of(), TaskReport.End.COMPLETE));
    }

    private void use(ApiVersion api) {
        keys = sessions.get(api).keys();
    }

    private void set(String key, String value) {
        set(key, value, Ttl.NONE);
    }

    private void set(String key, String value, Ttl ttl) {
        assertThat(keys.write(Write.put(TreePath.of(key).key(), Bytes.of(value), ttl)))
                .isInstanceOf(WriteOutcome.Applied.class);
    }

    private KeyNode read(String key) {
        return assertDoesNotThrow(() -> keys.findInTree(TreePath.of(key))).orElseThrow();
    }

    private Map<String, String> values(String... directories) {
        Map<String, String> values = new TreeMap<>();
        for (String directory : directories) {
            TreePath path = TreePath.of(directory);
            if (assertDoesNotThrow(() -> keys.findInTree(path)).isPresent()) {
                assertDoesNotThrow(() -> keys.subtree(path, LIMITS.readBounds(), _ -> {}))
                        .keys()
                        .forEach(node -> node.value()
                                .ifPresent(value -> values.put(node.path().text(), value.text())));
            }
        }
        return values;
    }

    private static final class Undone implements UndoViewModel.Prompts {
        private final List<TaskReport> reports = new ArrayList<>();

        @Override
        public void confirmLostBytes(List<TreePath> corrupt, Runnable proceed) {
            throw new AssertionError("no value is damaged");
        }

        @Override
        public void showResult(Journal.Direction direction, JournalEntry entry, TaskReport report) {
            reports.add(report);
        }

        @Override
        public void showBusy() {
            throw new AssertionError("nothing else is under way");
        }

        @Override
        public void showNothingToDo(Journal.Direction direction) {
            throw new AssertionError("there is something to undo");
        }
    }

    private Session session(List<Endpoint> endpoints, ApiVersion api) {
        return new Session(
                ConnectionSettings.of(endpoints).with(api),
                _ -> {},
                _ -> {},
                _ -> {},
                _ -> {},
                new PasswordGuard.Sightings());
    }

    private DeletePreview previewDelete(String... paths) {
        List<KeyNode> nodes = Stream.of(paths).map(this::read).toList();
        List<Write> deletes = PlanRows.deleting(nodes, OptionalLong.empty()).deletes();
        return assertDoesNotThrow(() -> DeleteCounter.preview(keys, deletes, _ -> {}));
    }

    private Plan plan(Kind kind) {
        return assertDoesNotThrow(() ->
                new TreePlanner(keys, LIMITS, clock).plan(Transfer.to(kind, TreePath.of("/a"), TreePath.of("/b"))));
    }

    private TaskReport run(Plan plan, OnExisting onExisting, IntPredicate isCancelledAfter) {
        return new PlanRun(TreePlanner.destination(keys), plan.with(onExisting), LIMITS, clock)
                .run(new Watcher(isCancelledAfter));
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
            done.accumulateAndGet(doneCount, Math::max);
        }
    }
}
