package io.e3fx.app.exchange;

import io.e3fx.app.changes.Job;
import io.e3fx.app.changes.KeyTally;
import io.e3fx.app.changes.TaskFailure;
import io.e3fx.app.changes.TaskReport;
import io.e3fx.app.operations.DeletionRun;
import io.e3fx.app.operations.OnExisting;
import io.e3fx.app.operations.OperationLimits;
import io.e3fx.app.operations.TransferPlan;
import io.e3fx.app.operations.TransferRun;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.launcher.client.KeyNode;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies selected differences, provided that the keys have not changed since the preview. Immutable.
 *
 * @param plan the keys to create or replace
 * @param removed the keys to delete after the plan has been applied
 */
public record DifferenceRun(TransferPlan plan, List<KeyNode> removed) {

    public DifferenceRun {
        removed = List.copyOf(removed);
    }

    /** Returns the effects of the run, assuming no conflicts. */
    public KeyTally tally() {
        return plan.tally(OnExisting.OVERWRITE).and(KeyTally.of(KeyTally.Effect.DELETE, removed.size()));
    }

    public Job job(KeyAccess keys, OperationLimits limits, InstantSource clock) {
        return monitor -> {
            TaskReport made = new TransferRun(keys, plan, OnExisting.OVERWRITE, limits, clock).run(monitor);
            return removed.isEmpty() || made.end() != TaskReport.End.COMPLETE
                    ? made
                    : both(made, new DeletionRun(keys, removed, limits).run(monitor));
        };
    }

    private static TaskReport both(TaskReport made, TaskReport removed) {
        List<TaskFailure> failures = new ArrayList<>(made.failures());
        failures.addAll(removed.failures());
        return new TaskReport(
                made.doneCount() + removed.doneCount(),
                made.totalCount() + removed.totalCount(),
                made.applied().and(removed.applied()),
                failures,
                removed.end());
    }
}
