package io.e3fx.launcher.cli.diagnostics;

import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cli.command.JsonOption;
import io.e3fx.launcher.experiment.Experiment;
import io.e3fx.launcher.experiment.ExperimentEvent;
import io.e3fx.launcher.experiment.Observation;
import io.e3fx.launcher.experiment.Outcome;
import java.util.List;
import java.util.stream.Stream;

/** The output of {@code e3fx experiment --json}; docs/commands.md lists the fields. */
final class ExperimentJson {

    private static final List<String> EVENT_FIELDS = List.of(
            "member", "expected", "raftTerm", "millis", "served", "acknowledged", "failed", "entries", "memberId");

    private ExperimentJson() {}

    static String list() {
        return JsonOption.text(
                Stream.of(Experiment.values()).map(ExperimentJson::json).toList());
    }

    static String report(Experiment experiment, List<ExperimentEvent> events, Outcome outcome, String cluster) {
        return JsonOption.text(json(experiment)
                .with("outcome", name(outcome))
                .with("reason", outcome instanceof Outcome.Rejected rejected ? rejected.reason() : JsonObject.NULL)
                .with("message", ExperimentText.outcome(outcome, cluster))
                .with("events", events.stream().map(ExperimentJson::json).toList()));
    }

    private static JsonObject json(Experiment experiment) {
        return JsonObject.EMPTY
                .with("name", experiment.toString())
                .with("expectation", ExperimentText.expectation(experiment));
    }

    private static String name(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Completed(var isAsExpected) -> isAsExpected ? "as-expected" : "unexpected";
            case Outcome.Cancelled _ -> "cancelled";
            case Outcome.Failed _ -> "failed";
            case Outcome.ClusterStopped _ -> "cluster-stopped";
            case Outcome.NotHealed _ -> "not-healed";
            case Outcome.Rejected _ -> "rejected";
        };
    }

    private static JsonObject json(ExperimentEvent event) {
        JsonObject json = JsonObject.EMPTY
                .with("atMillis", event.at().toMillis())
                .with("type", "")
                .with("text", ExperimentText.event(event));
        for (String field : EVENT_FIELDS) {
            json = json.with(field, JsonObject.NULL);
        }
        return json.withAll(
                switch (event) {
                    case ExperimentEvent.ActionStarted(var _, var action, var member) -> event(action, member);
                    case ExperimentEvent.Holding(var _, var remaining) ->
                        event("hold").with("millis", remaining.toMillis());
                    case ExperimentEvent.Observed observed ->
                        json(observed.observation()).with("expected", observed.isExpected());
                });
    }

    private static JsonObject json(Observation observation) {
        return switch (observation) {
            case Observation.Leader(var member, var term) ->
                event("leader", member).with("raftTerm", term);
            case Observation.Elected(var member, var term, var after) ->
                event("elected", member).with("raftTerm", term).with("millis", after.toMillis());
            case Observation.NoLeader() -> event("no-leader");
            case Observation.Request(var member, var operation, var isServed, var took) ->
                event(operation, member).with("served", isServed).with("millis", took.toMillis());
            case Observation.ReadsSkipped() -> event("reads-skipped");
            case Observation.Writes(var acknowledged, var failed, var longestWait) ->
                event("writes")
                        .with("acknowledged", acknowledged)
                        .with("failed", failed)
                        .with("millis", longestWait.toMillis());
            case Observation.Lag(var member, var entries) ->
                event("lag", member).with("entries", entries);
            case Observation.CaughtUp(var member, var after) ->
                event("caught-up", member).with("millis", after.toMillis());
            case Observation.Rejoined(var member, var id) ->
                event("rejoined", member).with("memberId", id);
        };
    }

    /** Creates an event object. {@code type} is a string or an enum constant. */
    private static JsonObject event(Object type) {
        return JsonObject.EMPTY.with("type", type);
    }

    private static JsonObject event(Object type, String member) {
        return event(type).with("member", member);
    }
}
