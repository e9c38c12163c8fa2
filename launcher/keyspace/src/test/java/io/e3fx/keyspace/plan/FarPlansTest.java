package io.e3fx.keyspace.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.run.LogFile;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.DeleteCounter;
import io.e3fx.keyspace.tree.DeletePreview;
import io.e3fx.keyspace.tree.ShownRevisions;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TtlRun;
import io.e3fx.keyspace.undo.Journal;
import io.e3fx.keyspace.undo.JournalHolder;
import io.e3fx.keyspace.undo.JournalLimits;
import io.e3fx.keyspace.undo.JournaledKeys;
import io.e3fx.keyspace.undo.OwnWrites;
import io.e3fx.keyspace.undo.UndoRun;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Plans over a slow link, for keys that each have their own lease and their own directory. */
class FarPlansTest {

    private static final Duration ROUND_TRIP = Duration.ofMillis(150);
    private static final int KEYS = 300;
    private static final OperationLimits LIMITS = OperationLimits.defaults();
    private static final Transfer COPY = Transfer.to(Plan.Kind.COPY, TreePath.of("/s"), TreePath.of("/t"));

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final List<ReadProgress> progress = new CopyOnWriteArrayList<>();
    private final TreePlanner planner = new TreePlanner(keys, LIMITS, kit.clock()).withProgress(progress::add);
    private final List<TreePath> directories =
            IntStream.range(0, KEYS).mapToObj(i -> TreePath.of("/s/" + i)).toList();

    @BeforeEach
    void fill() {
        directories.forEach(directory ->
                keys.cluster().put(directory + "/k", "up", keys.cluster().grantLease(Duration.ofHours(1))));
        keys.traffic().setRoundTrip(ROUND_TRIP);
    }

    @Test
    void previewOfACopyReadsNoTtlAndReportsItsTotal() {
        Plan plan = within(8, () -> planner.plan(COPY));

        assertThat(plan.tally()).isEqualTo(KeyTally.of(KeyTally.Effect.CREATE, KEYS));
        assertNoTtlWasRead();
        assertThat(progress)
                .allMatch(read -> read.totalCount() == KEYS)
                .contains(new ReadProgress(ReadProgress.Stage.LOADING, KEYS, KEYS))
                .endsWith(new ReadProgress(ReadProgress.Stage.CHECKING, KEYS, KEYS));
    }

    @Test
    void importKeepsTheTtlsOfItsSource() {
        Plan plan = within(12, () -> planner.plan(new Transfer(Plan.Kind.IMPORT, COPY.routes())));

        assertThat(plan.puts()).allMatch(item -> item.source().ttl().isPresent());
    }

    @Test
    void selectedDirectoriesAreReadTogether() {
        Transfer each = Transfer.into(Plan.Kind.MOVE, directories, TreePath.of("/t"), '/');

        assertThat(within(20, () -> planner.plan(each)).keyCount()).isEqualTo(KEYS);
    }

    @Test
    void deletesAndRestoresManyDirectoriesWithoutARoundTripForEach() {
        OptionalLong revision = OptionalLong.of(keys.cluster().revision());
        List<Write> deletes = directories.stream()
                .<Write>map(directory -> directory.deleteAll(revision))
                .toList();
        JournalHolder journal = new JournalHolder(JournalLimits.defaults(), LogFile::temporary, () -> {});
        JournaledKeys journaled = new JournaledKeys(
                        keys, journal, JournalLimits.defaults(), kit.clock(), _ -> {}, new OwnWrites())
                .forChange(ChangeId.random())
                .asOneEntry(new TaskLabel(TaskLabel.Activity.DELETE, "/s"));

        assertThat(within(15, () -> count(journaled, deletes))).isEqualTo(new DeleteCount.Exact(KEYS, 0, true));
        TaskReport deleted =
                run(75, new PlanRun(TreePlanner.destination(journaled), Plan.deleting(deletes), LIMITS, kit.clock()));
        assertThat(deleted.applied()).isEqualTo(KeyTally.of(KeyTally.Effect.DELETE, KEYS));
        run(8, new UndoRun(journaled, journal.journal().nextUndo().orElseThrow(), Journal.Direction.UNDO));

        assertThat(keys.cluster().entries()).hasSize(KEYS).allMatch(pair -> pair.lease() != 0);
        assertNoTtlWasRead();
    }

    @Test
    void removingTtlsReadsKeysInBatchesAndStillRecognizesDirectories() {
        List<TreePath> paths = new ArrayList<>(
                directories.stream().map(directory -> directory.child("k")).toList());
        Job remove = new TtlRun(
                keys, paths, ShownRevisions.NONE, new TtlRun.Change.Remove(), TtlRun.Notice.QUIET, LIMITS, kit.clock());

        assertThat(run(14, remove).doneCount()).isEqualTo(KEYS);
        assertNoTtlWasRead();

        keys.cluster().put("/s/0/k/below", "makes its parent a directory");
        assertThat(run(25, remove).failures()).extracting(TaskFailure::key).containsExactly(Key.of("/s/0/k"));
    }

    @Test
    void replacesManyListsWithoutARoundTripForEach() {
        String yaml = IntStream.range(0, KEYS).mapToObj(i -> i + ": [a]\n").collect(Collectors.joining());

        try (Differences found = within(
                20,
                () -> planner.compareFile(
                        new ImportSource.Text(yaml, FileFormat.YAML),
                        ReadOptions.DEFAULT,
                        new KeyNaming(false, '/'),
                        "/s",
                        Plan.Kind.FROM_FILE,
                        TreePlanner.Scope.SOURCE_ONLY))) {
            TaskReport report =
                    run(20, new PlanRun(TreePlanner.destination(keys), found.planOfAll(), LIMITS, kit.clock()));

            assertThat(report.applied().count(KeyTally.Effect.DELETE)).isEqualTo(KEYS);
        }
    }

    private void assertNoTtlWasRead() {
        assertThat(keys.traffic().takeRequests()).noneMatch(SentRequest.named("LeaseTimeToLive"));
    }

    private TaskReport run(int maxRoundTrips, Job job) {
        return within(
                maxRoundTrips,
                () -> job.run(new Job.Monitor() {
                    @Override
                    public boolean isCancelled() {
                        return false;
                    }

                    @Override
                    public void progress(int doneCount, int totalCount) {}
                }));
    }

    private <T> T within(int maxRoundTrips, Callable<T> work) {
        return kit.clock().call(() -> {
            long startNanos = kit.clock().nanoTime();
            T result = work.call();
            assertThat(kit.clock().since(startNanos).dividedBy(ROUND_TRIP)).isLessThanOrEqualTo(maxRoundTrips);
            return result;
        });
    }

    private static DeleteCount count(KeyAccess keys, List<Write> deletes) throws EtcdException, InterruptedException {
        try (DeletePreview preview = DeleteCounter.preview(keys, deletes, _ -> {})) {
            return preview.count();
        }
    }
}
