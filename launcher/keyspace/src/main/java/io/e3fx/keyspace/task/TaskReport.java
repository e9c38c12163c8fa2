package io.e3fx.keyspace.task;

import java.util.List;

/**
 * The result of a task. Immutable.
 *
 * @param doneCount the number of completed steps
 * @param totalCount the number of planned steps
 * @param applied the effects of the completed steps
 * @param failures the steps that were processed, but are not known to be applied; of very many, only the first
 * @param unknownCount the number of keys that may have been changed, including those of a directory
 */
public record TaskReport(
        int doneCount,
        int totalCount,
        KeyTally applied,
        List<TaskFailure> failures,
        LeftKeys left,
        int unknownCount,
        End end) {

    public enum End {
        /** Every step was processed, although some may have failed. */
        COMPLETE,
        /** The user cancelled the task. */
        CANCELLED,
        /** The task stopped after a failure, because the remaining steps would fail too or must not follow it. */
        STOPPED,
        /** A defect ended the task. Any of its steps may have been applied, so the counts mean nothing. */
        UNKNOWN
    }

    public static final TaskReport UNKNOWN = new TaskReport(0, 0, KeyTally.NONE, List.of(), End.UNKNOWN);

    public TaskReport {
        failures = List.copyOf(failures);
    }

    /** A report in which each failure is about one key. */
    public TaskReport(int doneCount, int totalCount, KeyTally applied, List<TaskFailure> failures, End end) {
        this(
                doneCount,
                totalCount,
                applied,
                failures,
                left(failures),
                (int) failures.stream().filter(TaskFailure::isUnknown).count(),
                end);
    }

    private static LeftKeys left(List<TaskFailure> failures) {
        LeftKeys left = LeftKeys.NONE;
        for (TaskFailure failure : failures) {
            if (!failure.isUnknown()) {
                left = left.plus(failure.leftAs(), 1);
            }
        }
        return left;
    }

    /** Whether the task has met an error, or has skipped keys and changed none. Keeping keys is no failure. */
    public boolean hasFailed() {
        if (isUncertain() || end == End.STOPPED || left.failedCount() > 0) {
            return true;
        }
        return doneCount == 0 && left.skippedCount() > 0;
    }

    public boolean isAllDone() {
        return end == End.COMPLETE && failures.isEmpty() && left.count() + unknownCount == 0;
    }

    public boolean isUncertain() {
        return unknownCount > 0 || end == End.UNKNOWN;
    }

    /** Returns the totals that were found later, with those failures of this report that are still true. */
    public TaskReport settledAs(TaskReport totals) {
        return new TaskReport(
                totals.doneCount,
                totals.totalCount,
                totals.applied,
                failures.stream().filter(failure -> !isOutage(failure)).toList(),
                totals.left,
                totals.unknownCount,
                totals.end);
    }

    private static boolean isOutage(TaskFailure failure) {
        return failure instanceof TaskFailure.Unsuccessful && (failure.isUnknown() || failure.isFatal());
    }
}
