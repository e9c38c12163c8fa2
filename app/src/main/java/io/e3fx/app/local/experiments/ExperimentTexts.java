package io.e3fx.app.local.experiments;

import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Texts;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.experiment.Experiment;
import io.e3fx.launcher.experiment.ExperimentEvent;
import io.e3fx.launcher.experiment.Observation;
import io.e3fx.launcher.experiment.Outcome;
import java.time.Duration;
import java.util.function.Function;

/**
 * Describes experiment events in the user's language. Immutable.
 *
 * @param failureMessages describes a command that failed in the cluster's owner process
 */
record ExperimentTexts(Texts texts, Function<ClusterException, String> failureMessages) {

    String get(String name, Object... arguments) {
        return texts.get("experiments." + name, arguments);
    }

    String name(Experiment experiment) {
        return get("name." + experiment.name());
    }

    String event(ExperimentEvent event) {
        return switch (event) {
            case ExperimentEvent.ActionStarted(var _, var action, var member) ->
                get("action." + action, member, time(Experiment.DELAY));
            case ExperimentEvent.Holding(var _, var remaining) -> get("holding", time(remaining));
            case ExperimentEvent.Observed(var _, var observation, var isExpected) ->
                isExpected ? observation(observation) : get("unexpected", observation(observation));
        };
    }

    private String observation(Observation observation) {
        return switch (observation) {
            case Observation.Leader(var member, var term) -> get("leader", member, term);
            case Observation.Elected(var member, var term, var after) -> get("elected", member, term, time(after));
            case Observation.NoLeader() -> get("noLeader");
            case Observation.Request(var member, var operation, var isServed, var took) ->
                get(isServed ? "served" : "notServed", get("operation." + operation), member, time(took));
            case Observation.ReadsSkipped() -> get("readsSkipped");
            case Observation.Writes(var acknowledged, var failed, var longestWait) ->
                get("writes", acknowledged, failed, time(longestWait));
            case Observation.Lag(var member, var entries) -> get("lag", member, entries);
            case Observation.CaughtUp(var member, var after) -> get("caughtUp", member, time(after));
            case Observation.Rejoined(var member, var id) -> get("rejoined", member, id);
        };
    }

    /** Shows an outcome in a banner. */
    void show(Outcome outcome, Banner banner) {
        switch (outcome) {
            case Outcome.Completed(var isAsExpected) ->
                banner.display(
                        isAsExpected ? Banner.Tone.INFO : Banner.Tone.WARNING,
                        get(isAsExpected ? "asExpected" : "notAsExpected"),
                        get("healed"));
            case Outcome.Cancelled() -> banner.display(Banner.Tone.INFO, get("cancelled"), get("healed"));
            case Outcome.Failed(var cause) ->
                banner.display(
                        Banner.Tone.DANGER,
                        get("failed"),
                        cause instanceof ClusterException failure ? failureMessages.apply(failure) : cause.toString());
            case Outcome.ClusterStopped() ->
                banner.display(Banner.Tone.WARNING, get("cancelled"), get("clusterStopped"));
            case Outcome.NotHealed(var members) ->
                banner.display(
                        Banner.Tone.DANGER, get("notHealed"), get("notHealed.sentence", String.join(", ", members)));
            case Outcome.Rejected(var reason, var subjects) ->
                banner.display(
                        Banner.Tone.WARNING,
                        get("rejected"),
                        get("reason." + reason, String.join(", ", subjects), Experiment.MIN_MEMBERS));
        }
    }

    private String time(Duration time) {
        return time.toMillis() < 1000 ? get("millis", time.toMillis()) : seconds(time);
    }

    String seconds(Duration time) {
        return get("seconds", time.toMillis() / 1000.0);
    }
}
