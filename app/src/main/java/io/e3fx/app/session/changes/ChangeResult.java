package io.e3fx.app.session.changes;

import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.TaskReport;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How a change has ended. Immutable.
 *
 * @param keyCount the number of changed keys; 0 if there are none, or they were not counted
 * @param revision the last revision or v2 index that it wrote; 0 if there is none, or it is unknown
 * @param subject what the cluster has received; replaces the subject of the {@link ChangeIntent}
 */
public record ChangeResult(Outcome outcome, int keyCount, long revision, Optional<String> subject) {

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
        return of(outcome, 0, 0);
    }

    public static ChangeResult of(Outcome outcome, int keyCount, long revision) {
        return new ChangeResult(outcome, keyCount, revision, Optional.empty());
    }

    public static ChangeResult of(EtcdException failure) {
        return of(WriteOutcome.of(failure));
    }

    public static ChangeResult of(WriteOutcome outcome) {
        return of(outcome, 1);
    }

    /** Returns the result of a transaction that writes this many keys. */
    public static ChangeResult of(WriteOutcome outcome, int keyCount) {
        return switch (outcome) {
            case WriteOutcome.Applied(var event) ->
                of(Outcome.APPLIED, keyCount, event.node().modRevision());
            case WriteOutcome.Conflict _ -> of(Outcome.UNCHANGED);
            case WriteOutcome.Rejected _ -> of(Outcome.FAILED);
            case WriteOutcome.Unknown _ -> of(Outcome.UNKNOWN);
        };
    }

    public static ChangeResult of(TaskReport report, long revision) {
        int keyCount = report.applied().counts().entrySet().stream()
                // A replaced key is counted as moved too, and the others are not keys.
                .filter(count -> !Set.of(
                                KeyTally.Effect.REPLACE, KeyTally.Effect.DELETE_TREE, KeyTally.Effect.DIRECTORY)
                        .contains(count.getKey()))
                .mapToInt(Map.Entry::getValue)
                .sum();
        return of(outcome(report), keyCount, revision);
    }

    private static Outcome outcome(TaskReport report) {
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
        return new ChangeResult(outcome, keyCount, revision, Optional.of(names));
    }

    public static ChangeResult applied(String names) {
        return of(Outcome.APPLIED).naming(names);
    }
}
