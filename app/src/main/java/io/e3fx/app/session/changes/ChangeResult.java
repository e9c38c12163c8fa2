package io.e3fx.app.session.changes;

import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.KeyWrite;
import io.e3fx.keyspace.task.LeftKeys;
import io.e3fx.keyspace.task.TaskLabel;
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
 * @param isKeyInSubject whether that subject names the only changed key
 * @param commands what that subject says, if it lists commands for a local cluster
 */
public record ChangeResult(
        Outcome outcome,
        int keyCount,
        LeftKeys left,
        WrittenKeys keys,
        Optional<String> subject,
        boolean isKeyInSubject,
        List<LoggedCommand> commands) {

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
        return new ChangeResult(outcome, keys.count(), LeftKeys.NONE, keys, Optional.empty(), false, List.of());
    }

    public static ChangeResult of(EtcdException failure) {
        return of(WriteOutcome.of(failure));
    }

    public static ChangeResult of(WriteOutcome outcome) {
        return switch (outcome) {
            case WriteOutcome.Applied(var event) -> of(Outcome.APPLIED, WrittenKeys.of(List.of(KeyWrite.of(event))));
            case WriteOutcome.Conflict _ -> of(Outcome.UNCHANGED);
            case WriteOutcome.Rejected _ -> of(Outcome.FAILED);
            case WriteOutcome.Unknown _ -> of(Outcome.UNKNOWN);
        };
    }

    public static ChangeResult of(TaskLabel label, TaskReport report, WrittenKeys keys) {
        int keyCount = report.applied().counts().entrySet().stream()
                // A replaced key is counted as moved too, and the others are not keys.
                .filter(count -> !Set.of(
                                KeyTally.Effect.REPLACE, KeyTally.Effect.DELETE_TREE, KeyTally.Effect.DIRECTORY)
                        .contains(count.getKey()))
                .mapToInt(Map.Entry::getValue)
                .sum();
        Outcome outcome = TaskOutcome.of(ChangeKind.of(label.activity()), report);
        return new ChangeResult(outcome, keyCount, report.left(), keys, Optional.empty(), false, List.of())
                .labeled(label);
    }

    /** Returns this result with the names of what was changed. They never include a value or a password. */
    public ChangeResult naming(String names) {
        return naming(names, List.of());
    }

    public ChangeResult naming(String names, List<LoggedCommand> named) {
        return new ChangeResult(outcome, keyCount, left, keys, Optional.of(names), false, named);
    }

    /** Returns this result of a task with what its keys do not tell: their source, or what was meant to be changed. */
    public ChangeResult labeled(TaskLabel label) {
        if (!label.file().isEmpty()) {
            return naming(keys.count() == 0 ? label.file() + " → " + label.subject() : label.file());
        }
        // An undo or redo of a move has both ends of each key.
        boolean hasSource = label.hasSource() || keys.count() > keyCount;
        boolean hasAllKeys = outcome == Outcome.APPLIED && left.count() == 0;
        if (!hasSource && hasAllKeys) {
            return this;
        }
        boolean isOnlyKey = keyCount == 1
                && label.destination().filter(keys.named()::contains).isPresent();
        return new ChangeResult(outcome, keyCount, left, keys, Optional.of(label.subject()), isOnlyKey, List.of());
    }

    public static ChangeResult applied(String names) {
        return of(Outcome.APPLIED).naming(names);
    }
}
