package io.e3fx.app.changes;

import java.util.List;

/**
 * What a task has done. Immutable.
 *
 * @param doneCount how many of its steps were done
 * @param totalCount how many there were to do
 * @param applied what the steps that were done have changed
 * @param failures what was not done although it was its turn
 * @param failedCount how many keys that is; a directory that was to be deleted counts with its keys
 * @param end how it ended
 */
public record TaskReport(
        int doneCount, int totalCount, KeyTally applied, List<TaskFailure> failures, int failedCount, End end) {

    /** How a task can end. */
    public enum End {
        /** All had its turn. */
        COMPLETE,
        /** A person has ended it. */
        CANCELLED,
        /** It ended itself: the rest would have failed too, or was not to be done after this. */
        STOPPED
    }

    public TaskReport {
        failures = List.copyOf(failures);
    }

    /** A report in which each failure is about one key. */
    public TaskReport(int doneCount, int totalCount, KeyTally applied, List<TaskFailure> failures, End end) {
        this(doneCount, totalCount, applied, failures, failures.size(), end);
    }

    /** Whether all was done. */
    public boolean isAllDone() {
        return end == End.COMPLETE && failures.isEmpty();
    }
}
