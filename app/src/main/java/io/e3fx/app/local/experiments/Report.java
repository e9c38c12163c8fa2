package io.e3fx.app.local.experiments;

import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.launcher.experiment.Experiment;
import io.e3fx.launcher.experiment.ExperimentEvent;
import io.e3fx.launcher.experiment.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The events and outcome of one experiment run. Immutable.
 *
 * @param outcome empty while the experiment is running
 */
public record Report(Experiment experiment, List<ExperimentEvent> events, Optional<Outcome> outcome) {

    public Report {
        events = List.copyOf(events);
    }

    Report with(ExperimentEvent event) {
        return new Report(
                experiment, Stream.concat(events.stream(), Stream.of(event)).toList(), outcome);
    }

    /** Returns the line for the log of changes, with the members that have received a fault. */
    ChangeResult forLog(String name, Outcome result) {
        String members = events.stream()
                .flatMap(event -> event instanceof ExperimentEvent.ActionStarted fault
                        ? Stream.of(fault.member())
                        : Stream.empty())
                .distinct()
                .collect(Collectors.joining(", "));
        ChangeResult line = ChangeResult.of(
                switch (result) {
                    case Outcome.Completed _ -> ChangeResult.Outcome.APPLIED;
                    case Outcome.Cancelled _, Outcome.ClusterStopped _ ->
                        members.isEmpty() ? ChangeResult.Outcome.UNCHANGED : ChangeResult.Outcome.PARTIAL;
                    case Outcome.Failed _, Outcome.NotHealed _ -> ChangeResult.Outcome.FAILED;
                    case Outcome.Rejected _ -> ChangeResult.Outcome.UNCHANGED;
                });
        return members.isEmpty() ? line : line.naming(name + " (" + members + ")");
    }

    Report ended(Outcome result) {
        return new Report(experiment, events, Optional.of(result));
    }
}
