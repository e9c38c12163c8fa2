package io.e3fx.app.cluster.maintenance;

import io.e3fx.app.cluster.maintenance.MaintenanceViewModel.Action;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.maintenance.ClusterMaintenance.Defragmented;
import io.e3fx.app.session.maintenance.ClusterMaintenance.Outcome;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Describes the end of a maintenance operation for the connection's log. Used on the operation's thread.
 *
 * @param done the members that the operation has defragmented
 */
record MaintenanceLog(Action action, String subject, List<Defragmented> done, Texts texts) {

    ChangeResult result(Outcome outcome) {
        ChangeResult.Outcome logged = switch (outcome) {
            case Outcome.Done _, Outcome.Disarmed _ -> ChangeResult.Outcome.APPLIED;
            case Outcome.OverQuota _, Outcome.FullLearner _ -> ChangeResult.Outcome.PARTIAL;
            // The user cancels between two steps, but an interruption may end any request.
            case Outcome.Cancelled _ when Thread.currentThread().isInterrupted() -> ChangeResult.Outcome.UNKNOWN;
            case Outcome.Cancelled _ -> done.isEmpty() ? ChangeResult.Outcome.UNCHANGED : ChangeResult.Outcome.PARTIAL;
            case Outcome.Unreachable _,
                    Outcome.AlreadyCompacted _,
                    Outcome.Checked _,
                    Outcome.NotWritten _,
                    Outcome.Saved _,
                    Outcome.Outdated _,
                    Outcome.Corrupt _ -> ChangeResult.Outcome.UNCHANGED;
        };
        return done.isEmpty() ? ChangeResult.of(logged) : namingMembers(logged, outcome instanceof Outcome.Disarmed);
    }

    ChangeResult result(EtcdException failure, boolean isCompacted) {
        boolean hasChanged = isCompacted || !done.isEmpty();
        return hasChanged ? namingMembers(ChangeResult.Outcome.PARTIAL, false) : ChangeResult.of(failure);
    }

    private ChangeResult namingMembers(ChangeResult.Outcome outcome, boolean hasDisarmed) {
        String members = done.stream().map(Defragmented::member).collect(Collectors.joining(", "));
        String steps = hasDisarmed ? "maintenance.RECLAIM.loggedWithAlarm" : "maintenance.RECLAIM.logged";
        return ChangeResult.of(outcome)
                .naming(action == Action.RECLAIM ? texts.get(steps, subject, members, done.size()) : members);
    }
}
