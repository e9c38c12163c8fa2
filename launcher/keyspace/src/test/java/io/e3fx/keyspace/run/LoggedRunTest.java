package io.e3fx.keyspace.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.Growth;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.KeyTally.Effect;
import io.e3fx.keyspace.task.LeftKeys;
import io.e3fx.keyspace.task.QuotaGuard;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.DeleteCounter;
import io.e3fx.keyspace.tree.DeletePreview;
import io.e3fx.keyspace.tree.ShownRevisions;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TtlRun;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.JournalEntry;
import io.e3fx.keyspace.undo.JournalHolder;
import io.e3fx.keyspace.undo.JournalLimits;
import io.e3fx.keyspace.undo.JournaledKeys;
import io.e3fx.keyspace.undo.LoggedEntry;
import io.e3fx.keyspace.undo.OwnWrites;
import io.e3fx.keyspace.undo.UndoRun;
import io.e3fx.messages.TxnRequest;
import io.e3fx.os.OperatingSystem;
import io.e3fx.os.SystemError;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestKit;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LoggedRunTest {
    private static final OperationLimits LIMITS = OperationLimits.defaults();

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final TreePlanner planner = new TreePlanner(keys, LIMITS, kit.clock());
    private final OwnWrites ownWrites = new OwnWrites();
    private final List<String> unreadable = new ArrayList<>();
    private IntConsumer onProgress = _ -> {};
    private boolean isDiskFull;
    private boolean isCancelled;
    private long quotaBytes = Long.MAX_VALUE;
    private JournalHolder journal;

    @TempDir
    Path folder;

    @BeforeEach
    void fill() {
        keys.putMany(200, i -> "/a/" + i, "secret");
        journal = new JournalHolder(
                JournalLimits.defaults(), () -> new FillingDisk(store("").create()), () -> {});
    }

    @Test
    void oldValuesAreOnDiskBeforeTheWriteAndDeletedWithTheTab() throws Exception {
        List<String> atWrite = new ArrayList<>();
        keys.traffic()
                .beforeNext(
                        SentRequest::isWrite,
                        () -> atWrite.add(contentOf(file().toFile(), StandardCharsets.ISO_8859_1)));
        assertThat(run(delete()).isAllDone()).isTrue();

        assertThat(atWrite)
                .singleElement()
                .asString()
                .startsWith("e3fx journal 2\n")
                .contains("/a/199", "secret");
        if (!OperatingSystem.current().isWindows()) {
            assertThat(Files.getPosixFilePermissions(file())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
        journal.close();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void deleteWorksNearTheQuotaAndItsUndoWaitsForSpace() {
        keys.putMany(200, i -> "/a/" + i, "x".repeat(1000));
        quotaBytes = 1;
        assertThat(run(delete()).isAllDone()).isTrue();

        quotaBytes = 200_000;
        assertThat(undo().failures()).singleElement().isInstanceOf(TaskFailure.NearQuota.class);

        quotaBytes = Long.MAX_VALUE;
        assertThat(undo().isAllDone()).isTrue();
        assertThat(keys.cluster().entries()).hasSize(200);
    }

    @Test
    void ttlChangeCountsTheValuesThatItDoesNotSend() {
        keys.cluster().put("/large", "x".repeat(100_000));
        quotaBytes = 50_000;

        TaskReport report = run(new TtlRun(
                keys,
                List.of(TreePath.of("/large")),
                ShownRevisions.NONE,
                new TtlRun.Change.To(Duration.ofMinutes(1)),
                TtlRun.Notice.QUIET,
                LIMITS,
                kit.clock()));

        assertThat(report.failures()).singleElement().isInstanceOf(TaskFailure.NearQuota.class);
    }

    @Test
    void nextStartDeletesTheFinishedLogsOfAKilledApp() {
        run(delete());
        new JournalFolder(folder).sweep();

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void fullDiskRejectsTheRunBeforeItsFirstWrite() throws Exception {
        long revision = keys.cluster().revision();
        isDiskFull = true;

        assertThat(run(move()).failures()).singleElement().isInstanceOf(TaskFailure.LogFailed.class);
        assertThat(keys.cluster().revision()).isEqualTo(revision);
        assertThat(journal.journal().entries()).isEmpty();
    }

    @Test
    void diskThatFillsStopsTheRunAndUndoStillWorks() throws Exception {
        TaskReport report = interruptMove();

        assertThat(report.end()).isEqualTo(TaskReport.End.STOPPED);
        assertThat(report.applied()).isEqualTo(KeyTally.of(Effect.MOVE, 64));
        assertThat(entry().keyCount(Direction.UNDO)).isEqualTo(128);
        assertThat(entry().firstKeys(Direction.UNDO)).contains(Key.of("/a/0"));
        assertThat(entry().firstKeys(Direction.REDO)).isEmpty();
        assertThat(undo().applied()).isEqualTo(report.applied());
        assertThat(keys.paths()).hasSize(201).allMatch(path -> path.startsWith("/a"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void busyDirectoryKeepsAndCountsNewerKeys(boolean isMove) throws Exception {
        Plan plan = isMove ? move() : delete();
        keys.put("/a/7", "changed");
        keys.put("/a/early", "added");
        keys.traffic().beforeNext(SentRequest::isWrite, () -> keys.put("/a/late", "added"));

        TaskReport report = run(plan);

        assertThat(report.applied()).isEqualTo(KeyTally.of(isMove ? Effect.MOVE : Effect.DELETE, 199));
        assertThat(report.left()).isEqualTo(new LeftKeys(3, 0, 0));
        assertThat(report.hasFailed()).isFalse();
        assertThat(keys.paths())
                .filteredOn(path -> path.startsWith("/a/"))
                .containsExactly("/a/7", "/a/early", "/a/late");
    }

    @Test
    void deleteThatKeepsAllItsKeysHasNotFailed() throws Exception {
        Plan plan = delete();
        for (String path : keys.paths()) {
            keys.put(path, "changed");
        }

        TaskReport report = run(plan);

        assertThat(report.left()).isEqualTo(new LeftKeys(201, 0, 0));
        assertThat(report.hasFailed()).isFalse();
        assertThat(journal.journal().entries()).isEmpty();
    }

    @Test
    void deleteWithAClearedKeyCountsAddedKeysToo() throws Exception {
        Plan plan =
                DeleteCounter.preview(keys, delete().deletes(), _ -> {}).planWithout(BitSet.valueOf(new long[] {1}));
        keys.put("/a/new", "added");

        assertThat(run(plan).failures()).containsExactly(new TaskFailure.Added(Key.of("/a/new")));
        assertThat(keys.paths()).containsExactly("/a", "/a/0", "/a/new");
    }

    @Test
    void quietDirectoryIsDeletedAtomicallyAndUndoRevivesOnlyItsKeys() {
        long revision = keys.cluster().revision();
        keys.traffic().beforeNext(SentRequest::isWrite, () -> keys.delete("/a/7"));

        assertThat(run(delete()).applied()).isEqualTo(KeyTally.of(Effect.DELETE, 199));
        assertThat(keys.cluster().revision()).isEqualTo(revision + 2);
        keys.cluster().compact(revision + 2);
        assertThat(undo().applied()).isEqualTo(KeyTally.of(Effect.CREATE, 199));
        assertThat(keys.value("/a/7")).isEmpty();
    }

    @Test
    void keysShareTheirNewLeaseAcrossBatchesAndARestart() throws Exception {
        KitKeys source = new KitKeys(kit, ApiVersion.V3);
        source.putMany(Mutation.MAX_ATOMIC_OPS + 500, i -> "/s/m" + i, "");
        long lease = source.cluster().grantLease(Duration.ofHours(1));
        List.of("/s/a", "/s/m5", "/s/z").forEach(key -> source.cluster().put(key, "", lease));
        long other = source.cluster().grantLease(Duration.ofHours(1));
        List.of("/s/m6", "/s/y").forEach(key -> source.cluster().put(key, "", other));
        onProgress = done -> isDiskFull = done > 0;
        run(kit.clock()
                .call(() -> planner.plan(source, Transfer.to(Plan.Kind.IMPORT, TreePath.of("/s"), TreePath.of("/t")))));

        restart("");
        assertThat(run(journaled().continuation(entry()))).matches(TaskReport::isAllDone);

        assertThat(keys.cluster().entries().stream()
                        .filter(pair -> pair.lease() != 0)
                        .collect(Collectors.groupingBy(pair -> pair.lease(), Collectors.counting()))
                        .values())
                .containsExactlyInAnyOrder(3L, 2L);
    }

    @Test
    void extensionKeepsOnlyThoseKeysTogetherThatSharedALease() {
        long shared = keys.cluster().grantLease(Duration.ofHours(1));
        keys.cluster().put("/x", "", shared);
        keys.cluster().put("/y", "", shared);
        keys.cluster().put("/z", "", keys.cluster().grantLease(Duration.ofHours(5)));

        changeTtl(new TtlRun.Change.Extend(Duration.ofHours(2)), Stream.of("/x", "/y", "/z"));

        assertThat(lease("/x")).isNotIn(0L, shared, lease("/z")).isEqualTo(lease("/y"));
    }

    @Test
    void newTtlIsOneLeaseDespiteBatchesAndALostResponse() {
        long earlier = keys.cluster().grantLease(Duration.ofHours(5));
        keys.cluster().put("/a/7", "leased", earlier);
        keys.traffic()
                .dropNextResponse(
                        request -> request.isWrite() && request.message().orElseThrow() instanceof TxnRequest);

        assertThat(setTtlOfAll().isAllDone()).isTrue();
        long shared = lease("/a/0");
        assertThat(leases()).containsExactly(shared).doesNotContain(0L, earlier);

        assertThat(undo().isAllDone()).isTrue();
        assertThat(leases()).containsExactlyInAnyOrder(0L, earlier);
        assertThat(lease("/a/7")).isEqualTo(earlier);

        assertThat(run(new UndoRun(journaled(), entry(), Direction.REDO)).isAllDone())
                .isTrue();
        assertThat(leases()).containsExactly(shared);
    }

    @Test
    void newTtlPutsAtMostAThousandKeysOnALease() {
        List<String> names = IntStream.range(0, 2001).mapToObj(i -> "/b/" + i).toList();
        names.forEach(name -> keys.cluster().put(name, ""));

        TaskReport report = changeTtl(new TtlRun.Change.To(Duration.ofHours(2)), names.stream());

        assertThat(report.isAllDone()).isTrue();
        assertThat(names.stream().collect(Collectors.groupingBy(this::lease, Collectors.counting())))
                .doesNotContainKey(0L)
                .values()
                .containsExactlyInAnyOrder(1000L, 1000L, 1L);
    }

    @Test
    void laterTtlChangeOfOneKeyLeavesTheOthersOnTheirLease() {
        setTtlOfAll();
        long shared = lease("/a/0");

        changeTtl(new TtlRun.Change.Remove(), Stream.of("/a/0"));
        changeTtl(new TtlRun.Change.To(Duration.ofHours(9)), Stream.of("/a/1"));
        assertThat(keys.cluster().entries()).hasSize(200);
        keys.cluster().expireLease(shared);

        assertThat(keys.paths()).containsExactlyInAnyOrder("/a", "/a/0", "/a/1");
    }

    @Test
    void continuedTtlChangeJoinsTheLeaseOfItsFirstKeys() throws Exception {
        interruptTtlChange();

        assertThat(run(journaled().continuation(entry())).failures()).isEmpty();

        assertThat(leases()).hasSize(1).doesNotContain(0L);
    }

    @Test
    void continuedTtlChangeSkipsTheRestIfTheLeaseHasExpired() throws Exception {
        interruptTtlChange();
        keys.cluster().expireLease(lease("/a/0"));
        int left = keys.cluster().entries().size();

        TaskReport report = run(journaled().continuation(entry()));

        assertThat(report.failures()).hasSize(left).hasOnlyElementsOfType(TaskFailure.Expired.class);
        assertThat(leases()).containsExactly(0L);
    }

    @Test
    void leaseThatExpiresDuringATtlChangeCostsNoRequestPerKey() {
        AtomicInteger laterWrites = new AtomicInteger();
        onProgress = done -> {
            if (done > 0 && keys.cluster().entry("/a/0").isPresent()) {
                keys.cluster().expireLease(lease("/a/0"));
                keys.traffic().beforeEach(SentRequest::isWrite, _ -> laterWrites.incrementAndGet());
            }
        };

        TaskReport report = setTtlOfAll();

        assertThat(report.failures()).hasSize(72).hasOnlyElementsOfType(TaskFailure.Expired.class);
        assertThat(keys.cluster().entries()).hasSize(72);
        assertThat(laterWrites).hasValueLessThan(3);
    }

    private void interruptTtlChange() throws Exception {
        onProgress = done -> isDiskFull = isDiskFull || done > 0;
        setTtlOfAll();
        assertThat(leases()).hasSize(2).contains(0L);
        onProgress = _ -> {};
        isDiskFull = false;
        restart("");
        assertThat(journaled().settle(entry(), false)).isEqualTo(Evidence.CONFIRMED);
    }

    private TaskReport setTtlOfAll() {
        return changeTtl(
                new TtlRun.Change.To(Duration.ofHours(2)),
                IntStream.range(0, 200).mapToObj(i -> "/a/" + i));
    }

    private TaskReport changeTtl(TtlRun.Change change, Stream<String> names) {
        return run(new TtlRun(
                journaled().asOneEntry(new TaskLabel(TaskLabel.Activity.TTL, "/a")),
                names.map(TreePath::of).toList(),
                ShownRevisions.NONE,
                change,
                TtlRun.Notice.QUIET,
                LIMITS,
                kit.clock()));
    }

    private long lease(String key) {
        return keys.cluster().entry(key).orElseThrow().lease();
    }

    private List<Long> leases() {
        return keys.cluster().entries().stream()
                .map(pair -> pair.lease())
                .distinct()
                .toList();
    }

    @Test
    void runIsNotResumedInAnotherHistory() throws Exception {
        interruptMove();
        KitKeys other = new KitKeys(kit, ApiVersion.V3);
        other.putMany(200, i -> "/a/" + i, "another cluster");
        other.put("/later", "");
        restart("");

        assertThat(journaled(other).settle(entry(), true)).isEqualTo(Evidence.CONTRADICTED);

        assertThat(journal.journal().entries()).isEmpty();
        restart("through another address");
        assertThat(journaled().settle(entry(), false)).isEqualTo(Evidence.CONFIRMED);
        assertThat(entry().summary().report().applied()).isEqualTo(KeyTally.of(Effect.MOVE, 64));
    }

    @Test
    void releasedRunCanBeRecoveredByAnotherTab() throws Exception {
        interruptMove();
        LogStore shared = store("");
        restart(shared);

        journaled().release(entry());
        restart(shared);

        assertThat(journal.journal().entries()).hasSize(1);
    }

    @Test
    void cancelledRunIsNotContinuedAfterARestore() throws Exception {
        onProgress = done -> isCancelled = done > 0;
        run(move());
        onProgress = _ -> {};
        isCancelled = false;
        KitKeys restored = new KitKeys(kit, ApiVersion.V3);
        restored.putMany(200, i -> "/a/" + i, "secret");
        restored.put("/later", "");

        assertThat(run(journaled(restored).continuation(entry())).failures())
                .singleElement()
                .isInstanceOf(TaskFailure.OtherHistory.class);
        assertThat(restored.paths()).noneMatch(path -> path.startsWith("/b"));
    }

    /** Each key has 8 bytes, so the first case with values has exactly 32 MiB. */
    @ParameterizedTest
    @CsvSource({
        "10000, 0, false, false",
        "10001, 0, true, false",
        "10001, 0, true, true",
        "256, 131064, false, false",
        "256, 131065, true, false"
    })
    void largeDeleteRunsInBatchesByDefault(int count, int valueBytes, boolean isLarge, boolean isForced)
            throws Exception {
        keys.putMany(count, i -> "/d/" + (10_000 + i), "x".repeat(valueBytes));
        long revision = keys.cluster().revision();
        DeletePreview preview = kit.clock()
                .call(() -> DeleteCounter.preview(
                        keys, List.of(TreePath.of("/d").deleteAll(OptionalLong.of(revision))), _ -> {}));
        Plan plan = preview.planWithout(new BitSet());

        assertThat(preview.isLarge()).isEqualTo(isLarge);
        assertThat(run(isForced ? plan.inOneTransaction() : plan).applied())
                .isEqualTo(KeyTally.of(Effect.DELETE, count));
        assertThat(keys.cluster().revision() > revision + 1).isEqualTo(isLarge && !isForced);
    }

    @Test
    void deleteAndItsUndoKnowTheirSpace() throws Exception {
        keys.putMany(200, i -> "/a/" + i, "x".repeat(1000));
        Plan plan = DeleteCounter.preview(keys, delete().deletes(), _ -> {}).planWithout(new BitSet());
        assertThat(plan.size().growth().storedBytes()).isBetween(10_000L, 20_000L);

        run(plan);
        assertThat(entry().growth(Direction.UNDO).storedBytes()).isBetween(200_000L, 300_000L);
        undo();
        assertThat(entry().growth(Direction.UNDO)).isEqualTo(Growth.NONE);
        assertThat(entry().growth(Direction.REDO).storedBytes()).isBetween(10_000L, 20_000L);
    }

    @Test
    void tornEndIsIgnoredButCorruptionIsReported() throws Exception {
        interruptMove();
        Files.write(file(), new byte[] {0, 0, 1, 0, 1, 2, 3, 4, 'O'}, StandardOpenOption.APPEND);
        restart("");
        assertThat(entry().summary().openCount()).isEqualTo(64);

        byte[] bytes = Files.readAllBytes(file());
        bytes[bytes.length / 2] ^= 1;
        Files.write(file(), bytes);
        restart("");

        assertThat(unreadable).singleElement().asString().contains("corrupt");
        assertThat(journal.journal().entries()).isEmpty();
        assertThat(file()).hasBinaryContent(bytes);
    }

    @Test
    void readsTheRecordedFileOfFormat1() throws Exception {
        try (InputStream recorded = LoggedRunTest.class.getResourceAsStream("format-1.unfinished")) {
            Files.copy(recorded, folder.resolve("id_1.unfinished"));
        }
        restart("");

        assertThat(entry().summary().openCount()).isEqualTo(64);
        assertThat(journaled().settle(entry(), false)).isEqualTo(Evidence.NONE);
        assertThat(journaled().settle(entry(), true)).isEqualTo(Evidence.CONFIRMED);
        assertThat(run(journaled().continuation(entry())).applied()).isEqualTo(KeyTally.of(Effect.MOVE, 200));
        assertThat(keys.value("/b/199")).contains("secret");
        assertThat(undo().isAllDone()).isTrue();
        assertThat(keys.value("/a/199")).contains("secret");
    }

    @Test
    void interruptedRunKeepsItsChangeAfterARestart() throws Exception {
        interruptMove();
        ChangeId change = entry().change();
        restart("");

        assertThat(entry().change()).isEqualTo(change);
    }

    @Test
    void editIsUndoneAfterTheUndoOfALaterTask() {
        save("/a/7", "edited");
        run(delete());
        undo();

        assertThat(take(journal.journal().nextUndo(), Direction.UNDO).isAllDone())
                .isTrue();
        assertThat(keys.value("/a/7")).contains("secret");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void editIsNotUndoneAfterALaterWriteOfTheSameValue(boolean isOwn) {
        save("/a/7", "edited");
        Optional<JournalEntry> edit = journal.journal().nextUndo();
        if (isOwn) {
            save("/a/7", "edited");
        } else {
            keys.put("/a/7", "edited");
        }

        assertThat(take(edit, Direction.UNDO).doneCount()).isZero();
        assertThat(keys.value("/a/7")).contains("edited");
    }

    @Test
    void tasksAreRedoneInOrderUntilANewTaskWrites() throws Exception {
        run(move());
        long move = entry().number();
        changeTtl(new TtlRun.Change.To(Duration.ofHours(1)), Stream.of("/b/0"));
        assertThat(nextRedo()).isEmpty();
        undo();
        take(journal.journal().nextUndo(), Direction.UNDO);
        assertThat(nextRedo()).contains(move);

        take(journal.journal().nextRedo(), Direction.REDO);
        assertThat(nextRedo()).contains(entry().number());

        changeTtl(new TtlRun.Change.To(Duration.ofHours(1)), Stream.of("/b/1"));
        assertThat(nextRedo()).isEmpty();
    }

    @Test
    void redoIsOfferedAgainIfItWasCancelledButNotIfItWasRejected() throws Exception {
        run(move());
        undo();
        keys.put("/a/99", "theirs");
        onProgress = done -> isCancelled = done > 0;
        take(journal.journal().nextRedo(), Direction.REDO);
        onProgress = _ -> {};
        isCancelled = false;

        assertThat(take(journal.journal().nextRedo(), Direction.REDO).failures())
                .hasSize(1);
        assertThat(nextRedo()).isEmpty();
    }

    @Test
    void evictionDeletesTheFileOfAFinishedRunButKeepsAnUnfinishedRun() throws Exception {
        JournalLimits one = new JournalLimits(1, 1000, JournalLimits.defaults().captureBounds());
        journal = new JournalHolder(one, () -> new FillingDisk(store("").create()), () -> {});
        changeTtl(new TtlRun.Change.To(Duration.ofHours(1)), Stream.of("/a/0"));
        save("/k", "1");
        assertThat(folder).isEmptyDirectory();

        interruptMove();
        save("/k", "2");

        assertThat(entry().summary().isUnfinished()).isTrue();
    }

    @Test
    void fewSmallEditsDoNotEvictALargeRun() {
        JournalLimits small =
                new JournalLimits(10, 100, JournalLimits.defaults().captureBounds());
        journal = new JournalHolder(small, store(""), () -> {});
        run(delete());

        save("/k", "x".repeat(78));
        assertThat(journal.journal().logged()).hasSize(1);
        save("/l", "");
        assertThat(journal.journal().logged()).isEmpty();
        save("/m", "");
        assertThat(journal.journal().entries()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void runThatIsCancelledWithItsTabCanBeContinuedInTheNext(boolean isHandedOver) throws Exception {
        Runnable closeTab = isHandedOver ? journal::handOver : journal::abandon;
        onProgress = done -> {
            if (done > 0 && !isCancelled) {
                closeTab.run();
                isCancelled = true;
            }
        };
        run(move());

        restart("");

        assertThat(entry().isBusy()).as("until it is settled").isTrue();
        assertThat(journaled().settle(entry(), false)).isEqualTo(Evidence.CONFIRMED);
        assertThat(entry().isBusy()).isFalse();
        assertThat(entry().summary().canContinue()).isTrue();
    }

    @Test
    void nextTabTakesOverFinishedRunsAndRecoversUnfinishedOnes() throws Exception {
        LogStore shared = store("");
        JournalHolder earlier =
                new JournalHolder(JournalLimits.defaults(), () -> new FillingDisk(shared.create()), () -> {});
        journal = earlier;
        changeTtl(new TtlRun.Change.To(Duration.ofHours(1)), Stream.of("/a/99"));
        interruptMove();

        earlier.handOver().run();
        journal = new JournalHolder(JournalLimits.defaults(), shared, () -> {});
        journal.follow(earlier);
        journal.recover(_ -> false, (_, failure) -> unreadable.add(failure.getMessage()));
        journal.takeOver(earlier);
        earlier.close();

        assertThat(journal.journal().entries()).extracting(JournalEntry::number).containsExactly(1L, 3L);
        assertThat(entry().summary().isUnfinished()).isTrue();
        assertThat(folder.toFile().list()).hasSize(2);
    }

    private void save(String key, String value) {
        journaled().write(Write.put(Key.of(key), Bytes.of(value), Ttl.NONE));
    }

    private Optional<Long> nextRedo() {
        return journal.journal().nextRedo().map(JournalEntry::number);
    }

    private TaskReport take(Optional<JournalEntry> entry, Direction direction) {
        return run(new UndoRun(journaled(), entry.orElseThrow(), direction));
    }

    /** Fills the disk after the first transaction, whose outcome therefore does not reach the file. */
    private TaskReport interruptMove() throws Exception {
        onProgress = done -> isDiskFull = isDiskFull || done > 0;
        return run(move());
    }

    private void restart(String addresses) {
        restart(store(addresses));
    }

    private void restart(LogStore store) {
        journal = new JournalHolder(JournalLimits.defaults(), store, () -> {});
        journal.recover(_ -> false, (_, failure) -> unreadable.add(failure.getMessage()));
    }

    private LogStore store(String addresses) {
        return new JournalFolder(folder).of(() -> "id", addresses);
    }

    private Path file() {
        return folder.toFile().listFiles()[0].toPath();
    }

    private LoggedEntry entry() {
        return journal.journal().logged().getLast();
    }

    private Plan move() throws Exception {
        return planner.plan(Transfer.to(Plan.Kind.MOVE, TreePath.of("/a"), TreePath.of("/b")));
    }

    private Plan delete() {
        return Plan.deleting(List.of(
                TreePath.of("/a").deleteAll(OptionalLong.of(keys.cluster().revision()))));
    }

    private JournaledKeys journaled() {
        return journaled(keys);
    }

    private JournaledKeys journaled(KitKeys cluster) {
        return new JournaledKeys(cluster, journal, JournalLimits.defaults(), kit.clock(), _ -> {}, ownWrites)
                .forChange(ChangeId.random());
    }

    private TaskReport undo() {
        return run(new UndoRun(journaled(), entry(), Direction.UNDO));
    }

    private TaskReport run(Plan plan) {
        JournaledKeys task = journaled().asOneEntry(new TaskLabel(TaskLabel.Activity.MOVE, "/a"));
        try (plan) {
            return run(new PlanRun(TreePlanner.destination(task), plan, LIMITS, kit.clock()));
        }
    }

    private TaskReport run(Job job) {
        return kit.clock()
                .call(() -> job.run(new Job.Monitor() {
                    @Override
                    public boolean isCancelled() {
                        return isCancelled;
                    }

                    @Override
                    public void progress(int doneCount, int totalCount) {
                        onProgress.accept(doneCount);
                    }

                    @Override
                    public Optional<QuotaGuard> newQuotaGuard() {
                        return Optional.of(new QuotaGuard(
                                () -> List.of(new QuotaGuard.Database(0, 0, OptionalLong.of(quotaBytes))),
                                kit.clock()));
                    }
                }));
    }

    private final class FillingDisk implements LogFile {
        private final LogFile file;

        FillingDisk(LogFile file) {
            this.file = file;
        }

        @Override
        public long freeBytes() throws IOException {
            return isDiskFull ? 0 : file.freeBytes();
        }

        @Override
        public void write(long offset, byte[] bytes) throws IOException {
            if (isDiskFull) {
                throw new IOException(SystemError.NO_SPACE.text());
            }
            file.write(offset, bytes);
        }

        @Override
        public Path location() {
            return file.location();
        }

        @Override
        public long size() {
            return file.size();
        }

        @Override
        public byte[] read(long offset, int length) throws IOException {
            return file.read(offset, length);
        }

        @Override
        public void keep() throws IOException {
            file.keep();
        }

        @Override
        public void release() throws IOException {
            file.release();
        }

        @Override
        public void close() {
            file.close();
        }
    }
}
