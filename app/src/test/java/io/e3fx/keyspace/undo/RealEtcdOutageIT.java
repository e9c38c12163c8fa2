package io.e3fx.keyspace.undo;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.OneMember;
import io.e3fx.client.ClientOptions;
import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.TtlRun;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.ModelCluster.Entry;
import io.e3fx.keyspace.undo.ModelLink.Fault;
import io.e3fx.testkit.Needs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tasks whose link fails for longer than their retries last. Each test ends with an undo that must restore all keys. */
@Needs(ETCD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
class RealEtcdOutageIT {
    private OneMember member;
    private ModelCluster cluster;
    private ModelLink link;
    private ModelApp app;
    private String root;
    private final Map<String, Entry> expected = new TreeMap<>();

    @BeforeAll
    void startMember(@TempDir Path folder) throws Exception {
        member = OneMember.ofEtcdWithoutV2(folder).awaitReady();
        cluster = new ModelCluster(member.url());
    }

    @AfterAll
    void stopMember() throws Exception {
        cluster.close();
        member.close();
    }

    @BeforeEach
    void startApp(@TempDir Path folder) {
        link = new ModelLink(member.url(), ClientOptions.defaults());
        app = new ModelApp(link, folder);
        root = "/" + cluster.revision();
        expected.clear();
    }

    @AfterEach
    void stopApp() {
        app.close();
        link.close();
    }

    @Test
    void deleteOfSelectedKeysLosesAResponse() throws Exception {
        ModelOperation delete = fill(1000).delete(List.copyOf(expected.keySet()));
        // The first transaction has all keys, and is rejected as too large.
        losesResponse(delete, 1, 128);
    }

    @Test
    void deleteOfDirectoryLosesItsResponse() throws Exception {
        losesResponse(fill(1000).delete(List.of(root + "/a")), 0, 1000);
    }

    @Test
    void renameLosesItsLastResponse() throws Exception {
        ModelOperation move = fill(1000).transfer(Plan.Kind.MOVE, root + "/a", root + "/b", OnExisting.SKIP);
        TaskReport report = run(start(move), 16, Fault.LOSE_RESPONSE);
        assertThat(report.unknownCount()).isPositive().isEqualTo(1000 - report.doneCount());
        assertThat(report.left().count()).isZero();
        settlesAs(move, 1000);
        undoRestoresAll(move);
    }

    @Test
    void rewrittenKeyDoesNotKeepTheOthersOfALostUndoFromBeingRestored() throws Exception {
        ModelOperation delete = fill(3).delete(List.of(root + "/a"));
        run(start(delete), 0, Fault.NONE);
        run(undo(delete), 0, Fault.LOSE_REQUEST);
        put("/a/0");
        put("/a/0");
        compact();
        undoRestoresAll(delete);
    }

    @Test
    void lostTransactionIsNotCreditedWithTheWritesOfASmallerOne() throws Exception {
        ModelOperation delete = fill(200).delete(List.of(root + "/a"));
        run(start(delete), 0, Fault.NONE);
        run(undo(delete), 0, Fault.LOSE_REQUEST);
        run(undo(delete), 1, Fault.LOSE_RESPONSE);
        compact();
        undoRestoresAll(delete);
    }

    @Test
    void lateTransactionStaysAppliedIfItsRepetitionIsLost() throws Exception {
        ModelOperation change = fill(3).setTtl(List.copyOf(expected.keySet()), TtlRun.Notice.NOTIFY);
        run(start(change), 0, Fault.DELAY_REQUEST);
        run(resume(change), 0, Fault.LOSE_REQUEST);
        compact();
        undoRestoresAll(change);
    }

    @Test
    void conflictsWithALateTransactionAreNotReportedAsFailures() throws Exception {
        ModelOperation delete = fill(3).delete(List.copyOf(expected.keySet()));
        run(start(delete), 0, Fault.DELAY_REQUEST);
        TaskReport report = run(resume(delete), 0, Fault.CUT_AFTERWARDS);
        assertThat(report.left().count()).isZero();
        assertThat(report.unknownCount()).isEqualTo(3);
        settlesAs(delete, 3);
        undoRestoresAll(delete);
    }

    @Test
    void lateDeleteOfDirectoryCanBeUndoneIfItsRepetitionIsCancelled() throws Exception {
        ModelOperation delete = fill(3).delete(List.of(root + "/a"));
        run(start(delete), 0, Fault.DELAY_REQUEST);
        assertThat(runUntilLateRequest(resume(delete)).unknownCount()).isEqualTo(3);
        settlesAs(delete, 3);
        undoRestoresAll(delete);
    }

    @Test
    void lateTransactionCanBeUndoneIfContinueIsCancelledBeforeItsRepetition() throws Exception {
        ModelOperation move = fill(200).transfer(Plan.Kind.MOVE, root + "/a", root + "/b", OnExisting.SKIP);
        // In each pass, the first transaction has all keys, and is rejected as too large.
        int lostCount = run(start(move), 1, Fault.DELAY_REQUEST).unknownCount();
        assertThat(runUntilLateRequest(resume(move)).unknownCount())
                .isPositive()
                .isEqualTo(lostCount);
        settlesAs(move, lostCount);
        undoRestoresAll(move);
    }

    @Test
    void conflictsOfAStoppedRedoWithALateTransactionAreCountedOnce() throws Exception {
        ModelOperation delete = fill(3).delete(List.copyOf(expected.keySet()));
        run(start(delete), 0, Fault.NONE);
        run(undo(delete), 0, Fault.NONE);
        run(new UndoRun(app.keys(), app.entry(delete).orElseThrow(), Direction.REDO), 0, Fault.DELAY_REQUEST);
        TaskReport report = run(resume(delete), 0, Fault.CUT_AFTERWARDS);
        assertThat(report.left().count()).isZero();
        assertThat(report.unknownCount()).isEqualTo(3);
        settlesAs(delete, 3);
        undoRestoresAll(delete);
    }

    @Test
    void cancelLeavesNoDoubtOnceALostTransactionHasBeenRepeated() throws Exception {
        ModelOperation move = fill(200).transfer(Plan.Kind.MOVE, root + "/a", root + "/b", OnExisting.SKIP);
        run(start(move), 1, Fault.LOSE_REQUEST);
        TaskReport report = resume(move).run(new ModelRun.Unwatched() {
            @Override
            public boolean isCancelled() {
                return !cluster.snapshot(root + "/b", 0).keys().isEmpty();
            }
        });
        assertThat(report.end()).isEqualTo(TaskReport.End.CANCELLED);
        assertThat(report.unknownCount()).isZero();
        assertThat(app.entry(move).orElseThrow().isBusy()).isFalse();
        undoRestoresAll(move);
    }

    @Test
    void lostDeleteOfDirectoryIsForgottenOnceItsKeysAreDeletedOneByOne() throws Exception {
        ModelOperation delete = fill(3).delete(List.of(root + "/a"));
        run(start(delete), 0, Fault.LOSE_REQUEST);
        cluster.delete(root + "/a/0");
        expected.remove(root + "/a/0");
        put("/a/added");
        run(resume(delete), 0, Fault.NONE);
        compact();
        undoRestoresAll(delete);
    }

    @Test
    void continueReportsWhatALateTransactionHasDone() throws Exception {
        ModelOperation delete = fill(3).delete(List.of(root + "/a"));
        run(start(delete), 0, Fault.DELAY_REQUEST);
        settlesAs(delete, 0);
        link.deliver();
        assertThat(run(resume(delete), 0, Fault.NONE).doneCount()).isEqualTo(3);
        undoRestoresAll(delete);
    }

    private void losesResponse(ModelOperation delete, int faultyWrite, int deletedCount) throws Exception {
        TaskReport report = run(start(delete), faultyWrite, Fault.LOSE_RESPONSE);
        assertThat(report.unknownCount()).isEqualTo(deletedCount);
        assertThat(report.left().count()).isZero();
        settlesAs(delete, deletedCount);
        undoRestoresAll(delete);
    }

    private void settlesAs(ModelOperation operation, int doneCount) throws Exception {
        app.settle(LoggedEntry::isBusy);
        TaskReport report = app.entry(operation).orElseThrow().summary().report();
        assertThat(report.doneCount()).isEqualTo(doneCount);
        assertThat(report.left().count() + report.unknownCount()).isZero();
        assertThat(cluster.snapshot(root + "/a", 0).keys()).hasSize(expected.size() - doneCount);
    }

    private void undoRestoresAll(ModelOperation operation) {
        run(undo(operation), 0, Fault.NONE);
        assertThat(cluster.snapshot(root, 0).keys()).isEqualTo(expected);
    }

    private ModelTasks fill(int count) {
        IntStream.range(0, count).forEach(i -> expected.put(root + "/a/" + i, new Entry("value" + i, 0)));
        cluster.putAll(expected, 128);
        return new ModelTasks(app.keys(), expected);
    }

    private void put(String name) {
        cluster.put(root + name, "other", 0);
        expected.put(root + name, new Entry("other", 0));
    }

    private void compact() {
        cluster.compact(cluster.put("/barrier", "", 0));
    }

    private Job start(ModelOperation operation) {
        return operation.job().apply(app.newTask(operation));
    }

    private Job resume(ModelOperation operation) {
        return app.keys().continuation(app.entry(operation).orElseThrow());
    }

    private Job undo(ModelOperation operation) {
        return new UndoRun(app.keys(), app.entry(operation).orElseThrow(), Direction.UNDO);
    }

    /** Runs a pass, and cancels it at its first write. A delayed request of an earlier pass arrives just before. */
    private TaskReport runUntilLateRequest(Job job) {
        link.beforeWrite(_ -> link.deliver());
        return job.run(new ModelRun.Unwatched() {
            @Override
            public boolean isCancelled() {
                return !link.holdsRequests();
            }
        });
    }

    /** Runs a pass. A delayed request of an earlier pass arrives just before its first write. */
    private TaskReport run(Job job, int faultyWrite, Fault fault) {
        link.beforeWrite(number -> {
            link.deliver();
            if (number == faultyWrite) {
                link.fail(fault);
            }
        });
        TaskReport report = job.run(new ModelRun.Unwatched());
        link.restore();
        return report;
    }
}
