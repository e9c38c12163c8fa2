package io.e3fx.app.cluster.maintenance;

import io.e3fx.app.cluster.maintenance.MaintenanceViewModel.Action;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.maintenance.ClusterMaintenance.Outcome;

/** Describes maintenance operations for the connection's log. */
final class MaintenanceLog {

    private MaintenanceLog() {}

    static ChangeIntent<Outcome> intent(Action action, String subject) {
        ChangeKind kind = switch (action) {
            case RECLAIM -> ChangeKind.RECLAIM;
            case COMPACT -> ChangeKind.COMPACT;
            case DEFRAGMENT -> ChangeKind.DEFRAGMENT;
            case MOVE_LEADER -> ChangeKind.MOVE_LEADER;
            case DISARM -> ChangeKind.DISARM;
            // Reads do not pass the gate.
            case SNAPSHOT, CHECK -> ChangeKind.OTHER;
        };
        return new ChangeIntent<>(kind, subject, outcome -> ChangeResult.of(of(outcome)));
    }

    private static ChangeResult.Outcome of(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Done _, Outcome.Disarmed _ -> ChangeResult.Outcome.APPLIED;
            case Outcome.OverQuota _, Outcome.FullLearner _ -> ChangeResult.Outcome.PARTIAL;
            // The operation may have stopped before its first step, or during any.
            case Outcome.Cancelled _ -> ChangeResult.Outcome.UNKNOWN;
            case Outcome.Unreachable _,
                    Outcome.Checked _,
                    Outcome.NotWritten _,
                    Outcome.Saved _,
                    Outcome.Outdated _,
                    Outcome.Corrupt _ -> ChangeResult.Outcome.UNCHANGED;
        };
    }
}
