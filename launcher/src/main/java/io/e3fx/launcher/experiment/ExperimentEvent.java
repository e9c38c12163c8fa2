package io.e3fx.launcher.experiment;

import java.time.Duration;

/** Progress of an experiment. Immutable. */
public sealed interface ExperimentEvent {

    /** The time since the experiment started. */
    Duration at();

    enum Action {
        KILL,
        STOP,
        PARTITION,
        DELAY,
        WIPE,
        START,
        HEAL
    }

    record ActionStarted(Duration at, Action action, String member) implements ExperimentEvent {}

    /** Reports how much longer the fault stays in place. */
    record Holding(Duration at, Duration remaining) implements ExperimentEvent {}

    /** A measurement, and whether it matches the experiment's expectation. */
    record Observed(Duration at, Observation observation, boolean isExpected) implements ExperimentEvent {}
}
