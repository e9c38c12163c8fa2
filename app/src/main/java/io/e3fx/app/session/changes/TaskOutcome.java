package io.e3fx.app.session.changes;

import io.e3fx.app.session.changes.ChangeResult.Outcome;
import io.e3fx.keyspace.run.Pass;
import io.e3fx.keyspace.run.RunSummary;
import io.e3fx.keyspace.task.LeftKeys;
import io.e3fx.keyspace.task.TaskReport;

/** Decides the outcome of a change that ran as a task, for its record and for its row in My changes. */
public final class TaskOutcome {

    private TaskOutcome() {}

    public static Outcome of(ChangeKind kind, TaskReport report) {
        if (report.isUncertain()) {
            return Outcome.UNKNOWN;
        }
        if (report.doneCount() == 0) {
            boolean hasError = report.hasFailed() && !report.failures().isEmpty();
            return hasError ? Outcome.FAILED : Outcome.UNCHANGED;
        }
        // A delete promises to keep newer keys, so one that has left nothing else is applied in full.
        if (kind == ChangeKind.DELETE && hasLeftOnlyKeptKeys(report)) {
            return Outcome.APPLIED;
        }
        return report.isAllDone() ? Outcome.APPLIED : Outcome.PARTIAL;
    }

    /** Returns the outcome of a run's first pass. Its summary reports only the latest one, which may be an undo. */
    public static Outcome of(RunSummary run) {
        if (run.pass() == Pass.APPLY) {
            return of(ChangeKind.of(run.label().activity()), run.report());
        }
        return run.isAllChanged() ? Outcome.APPLIED : Outcome.PARTIAL;
    }

    private static boolean hasLeftOnlyKeptKeys(TaskReport report) {
        LeftKeys left = report.left();
        return report.end() == TaskReport.End.COMPLETE && left.count() > 0 && left.count() == left.keptCount();
    }
}
