package io.e3fx.keyspace.run;

import io.e3fx.client.Key;
import io.e3fx.keyspace.task.Growth;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.LeftKeys;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The state of a {@link RunLog} at one moment. Immutable.
 *
 * @param pass the latest pass
 * @param at when the first pass began
 * @param revision the last revision that the first pass wrote
 * @param openCount the number of keys in transactions whose outcome is not known yet
 * @param skippedCount the number of keys that were skipped before the first write, and so have no step
 * @param firstKeys the keys of the first few steps, by their state
 */
public record RunSummary(
        TaskLabel label,
        Pass pass,
        Phase phase,
        Instant at,
        long revision,
        List<Count> counts,
        int openCount,
        int skippedCount,
        Map<StepState, List<Key>> firstKeys,
        Map<Pass, Growth> growths,
        long fileBytes) {
    public enum Phase {
        RUNNING,
        /** The pass broke off, and the cluster must be asked what it has applied. */
        UNSETTLED,
        /** The pass broke off, its outcome is known, and the user has not decided what follows. */
        INTERRUPTED,
        /** The user has cancelled the pass, or dismissed its interruption. */
        CANCELLED,
        COMPLETE
    }

    /** The number of steps of one kind and state. */
    record Count(Step.Kind kind, StepState state, int steps) {}

    public int count(Predicate<StepState> isCounted) {
        return counts.stream()
                .filter(count -> isCounted.test(count.state()))
                .mapToInt(Count::steps)
                .sum();
    }

    /** Counts the steps that the first pass has or may have applied. */
    public int changedCount() {
        return count(state -> state != StepState.PENDING && state != StepState.SKIPPED);
    }

    /** Whether the first pass has left no key out. */
    public boolean isAllChanged() {
        return skippedCount == 0 && changedCount() == count(_ -> true);
    }

    /** The number of edits in each step: two in a move, and otherwise one. */
    public int editsPerStep() {
        return counts.stream().anyMatch(count -> count.kind() == Step.Kind.MOVE || count.kind() == Step.Kind.MOVE_OVER)
                ? 2
                : 1;
    }

    /** Returns the effects of running a pass now, assuming no conflicts. */
    public KeyTally planned(Pass next) {
        return tally(next, next::takes);
    }

    /** Returns the space that running a pass now would need; none while one is running. */
    public Growth growth(Pass next) {
        return growths.getOrDefault(next, Growth.NONE);
    }

    /** Whether a pass would only delete keys, and so works when the space quota is exceeded. */
    public boolean onlyDeletes(Pass next) {
        return planned(next).counts().keySet().stream().allMatch(KeyTally.Effect.DELETE::equals);
    }

    private KeyTally tally(Pass direction, Predicate<StepState> isCounted) {
        return counts.stream()
                .filter(count -> isCounted.test(count.state()))
                .map(count -> count.kind().tally(direction, count.steps()))
                .reduce(KeyTally.NONE, KeyTally::plus);
    }

    /** Counts the steps that the latest pass has not sent. */
    public int remainingCount() {
        return phase == Phase.COMPLETE ? 0 : Math.max(0, count(pass.source()::equals) - openCount);
    }

    public boolean canContinue() {
        return remainingCount() > 0 && (phase == Phase.INTERRUPTED || phase == Phase.CANCELLED);
    }

    /** Whether the log must outlive its tab. */
    public boolean isUnfinished() {
        return phase == Phase.RUNNING
                || phase == Phase.UNSETTLED
                || (phase == Phase.INTERRUPTED && remainingCount() > 0);
    }

    /** Returns the totals of the latest pass. The log has no reasons, so all keys that were left count as skipped. */
    public TaskReport report() {
        int leftCount = switch (pass) {
            case APPLY -> skippedCount + count(StepState.SKIPPED::equals);
            case UNDO -> count(StepState.NOT_UNDONE::equals);
            case REDO -> phase == Phase.COMPLETE ? count(StepState.UNDONE::equals) : 0;
        };
        int doneCount = count(pass.applied()::equals);
        int unknownCount = openCount + count(StepState.UNPROVABLE::equals);
        return new TaskReport(
                doneCount,
                doneCount + leftCount + unknownCount + remainingCount(),
                tally(pass, pass.applied()::equals),
                List.of(),
                LeftKeys.NONE.plus(LeftKeys.Reason.SKIPPED, leftCount),
                unknownCount,
                remainingCount() == 0 ? TaskReport.End.COMPLETE : TaskReport.End.STOPPED);
    }
}
