package io.e3fx.launcher.cli;

import io.e3fx.launcher.experiment.Experiment;
import io.e3fx.launcher.experiment.ExperimentEvent;
import io.e3fx.launcher.experiment.Observation;
import io.e3fx.launcher.experiment.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;

/** The output of {@code e3fx experiment --json}; docs/commands.md lists the fields. */
final class ExperimentJson {

    private static final List<String> EVENT_FIELDS = List.of(
            "member", "expected", "raftTerm", "millis", "served", "acknowledged", "failed", "entries", "memberId");

    private ExperimentJson() {}

    static String list() {
        return JsonOption.text(json -> {
            json.writeStartArray();
            for (Experiment experiment : Experiment.values()) {
                start(json, experiment);
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    static String report(Experiment experiment, List<ExperimentEvent> events, Outcome outcome) {
        return JsonOption.text(json -> {
            start(json, experiment);
            json.writeStringProperty("outcome", name(outcome));
            JsonOption.field(
                    json,
                    "reason",
                    outcome instanceof Outcome.Rejected rejected
                            ? Optional.of(ExperimentWords.constant(rejected.reason()))
                            : Optional.empty());
            json.writeStringProperty("message", ExperimentWords.outcome(outcome));
            json.writeArrayPropertyStart("events");
            events.forEach(event -> write(json, event));
            json.writeEndArray().writeEndObject();
        });
    }

    private static void start(JsonGenerator json, Experiment experiment) {
        json.writeStartObject();
        json.writeStringProperty("name", experiment.toString());
        json.writeStringProperty("expectation", ExperimentWords.expectation(experiment));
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

    private static void write(JsonGenerator json, ExperimentEvent event) {
        Map<String, Object> values = new HashMap<>(
                switch (event) {
                    case ExperimentEvent.Acting(var _, var action, var member) ->
                        Map.of("type", ExperimentWords.constant(action), "member", member);
                    case ExperimentEvent.Holding(var _, var remaining) ->
                        Map.of("type", "hold", "millis", remaining.toMillis());
                    case ExperimentEvent.Observed observed -> values(observed.observation());
                });
        if (event instanceof ExperimentEvent.Observed observed) {
            values.put("expected", observed.isExpected());
        }
        json.writeStartObject();
        json.writeNumberProperty("atMillis", event.at().toMillis());
        json.writeStringProperty("type", String.valueOf(values.get("type")));
        json.writeStringProperty("text", ExperimentWords.event(event));
        for (String field : EVENT_FIELDS) {
            json.writeName(field);
            switch (values.get(field)) {
                case null -> json.writeNull();
                case Long number -> json.writeNumber(number);
                case Boolean flag -> json.writeBoolean(flag);
                case Object text -> json.writeString(text.toString());
            }
        }
        json.writeEndObject();
    }

    private static Map<String, Object> values(Observation observation) {
        return switch (observation) {
            case Observation.Leader(var member, var term) ->
                Map.of("type", "leader", "member", member, "raftTerm", term);
            case Observation.Elected(var member, var term, var after) ->
                Map.of("type", "elected", "member", member, "raftTerm", term, "millis", after.toMillis());
            case Observation.NoLeader() -> Map.of("type", "no-leader");
            case Observation.Request(var member, var operation, var isServed, var took) ->
                Map.of(
                        "type",
                        ExperimentWords.constant(operation),
                        "member",
                        member,
                        "served",
                        isServed,
                        "millis",
                        took.toMillis());
            case Observation.ReadsSkipped() -> Map.of("type", "reads-skipped");
            case Observation.Writes(var acknowledged, var failed, var longestWait) ->
                Map.of(
                        "type",
                        "writes",
                        "acknowledged",
                        acknowledged,
                        "failed",
                        failed,
                        "millis",
                        longestWait.toMillis());
            case Observation.Lag(var member, var entries) ->
                Map.of("type", "lag", "member", member, "entries", entries);
            case Observation.CaughtUp(var member, var after) ->
                Map.of("type", "caught-up", "member", member, "millis", after.toMillis());
            case Observation.Rejoined(var member, var id) ->
                Map.of("type", "rejoined", "member", member, "memberId", id);
        };
    }
}
