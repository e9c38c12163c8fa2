package io.e3fx.app.session.changes;

import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.task.WrittenKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How a change has ended. Immutable.
 *
 * @param keyCount the number of changed keys, of which a moved one counts once; 0 if they were not counted
 * @param subject what the cluster has received apart from keys; replaces the subject of the {@link ChangeIntent}
 * @param task the number of the task that has made the change; 0 if there was none
 */
public record ChangeResult(Outcome outcome, int keyCount, WrittenKeys keys, Optional<String> subject, long task) {

    /** The names are stored, so they must not change. */
    public enum Outcome {
        APPLIED,
        PARTIAL,
        /** A guard or a comparison did not hold, or there was nothing to do. */
        UNCHANGED,
        /** The action ended with an error. Of several requests, the earlier ones may have been applied. */
        FAILED,
        /** The app does not follow the effect. */
        SENT,
        UNKNOWN
    }

    public static ChangeResult of(Outcome outcome) {
        return of(outcome, WrittenKeys.NONE);
    }

    public static ChangeResult of(Outcome outcome, WrittenKeys keys) {
        return new ChangeResult(outcome, keys.count(), keys, Optional.empty(), 0);
    }

    public static ChangeResult of(EtcdException failure) {
        return of(WriteOutcome.of(failure));
    }

    public static ChangeResult of(WriteOutcome outcome) {
        return switch (outcome) {
            case WriteOutcome.Applied(var event) ->
                of(
                        Outcome.APPLIED,
                        WrittenKeys.NONE.plus(
                                event.node().modRevision(), List.of(event.node().key())));
            case WriteOutcome.Conflict _ -> of(Outcome.UNCHANGED);
            case WriteOutcome.Rejected _ -> of(Outcome.FAILED);
            case WriteOutcome.Unknown _ -> of(Outcome.UNKNOWN);
        };
    }

    public static ChangeResult of(TaskReport report, WrittenKeys keys) {
        int keyCount = report.applied().counts().entrySet().stream()
                // A replaced key is counted as moved too, and the others are not keys.
                .filter(count -> !Set.of(
                                KeyTally.Effect.REPLACE, KeyTally.Effect.DELETE_TREE, KeyTally.Effect.DIRECTORY)
                        .contains(count.getKey()))
                .mapToInt(Map.Entry::getValue)
                .sum();
        return new ChangeResult(outcome(report), keyCount, keys, Optional.empty(), 0);
    }

    public static Outcome outcome(TaskReport report) {
        if (report.isUncertain()) {
            return Outcome.UNKNOWN;
        }
        if (report.doneCount() > 0) {
            return report.isAllDone() ? Outcome.APPLIED : Outcome.PARTIAL;
        }
        return report.failures().isEmpty() ? Outcome.UNCHANGED : Outcome.FAILED;
    }

    /** Returns this result with the names of what was changed. They never include a value or a password. */
    public ChangeResult naming(String names) {
        return new ChangeResult(outcome, keyCount, keys, Optional.of(names), task);
    }

    public ChangeResult ofTask(long number) {
        return new ChangeResult(outcome, keyCount, keys, subject, number);
    }

    public static ChangeResult applied(String names) {
        return of(Outcome.APPLIED).naming(names);
    }
}
