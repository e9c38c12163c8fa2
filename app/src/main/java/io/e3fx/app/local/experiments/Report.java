package io.e3fx.app.local.experiments;

import io.e3fx.launcher.experiment.Experiment;
import io.e3fx.launcher.experiment.ExperimentEvent;
import io.e3fx.launcher.experiment.Outcome;
import java.util.List;
import java.util.Optional;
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

    Report ended(Outcome result) {
        return new Report(experiment, events, Optional.of(result));
    }
}
