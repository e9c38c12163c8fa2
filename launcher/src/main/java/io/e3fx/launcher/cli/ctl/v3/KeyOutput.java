package io.e3fx.launcher.cli.ctl.v3;

import io.e3fx.launcher.client.http.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Prints keys.
 *
 * @param output how and where to
 * @param isHex whether keys and values are printed as hexadecimal numbers
 * @param isValueOnly whether keys are left out
 */
record KeyOutput(V3Output output, boolean isHex, boolean isValueOnly) {

    /** The kinds of operations in a transaction, by the names in its JSON. */
    private static final Map<String, String> OPERATIONS = Map.of(
            "response_put", "ResponsePut",
            "response_range", "ResponseRange",
            "response_delete_range", "ResponseDeleteRange");

    static KeyOutput of(V3Session session) {
        V3Arguments arguments = session.arguments();
        return new KeyOutput(session.output(), arguments.is(V3Flag.HEX), arguments.is(V3Flag.PRINT_VALUE_ONLY));
    }

    void put(JsonObject answer) throws V3CommandException {
        output.done(answer, "OK");
        if (output.format() != V3Output.Format.JSON && answer.fields().containsKey("prev_kv")) {
            pair(answer.object("prev_kv"), "Prev");
        }
    }

    void delete(JsonObject answer) throws V3CommandException {
        output.done(answer, Long.toString(answer.number("deleted")));
        if (output.format() == V3Output.Format.FIELDS) {
            output.field("Deleted", answer.number("deleted"));
        }
        if (output.format() != V3Output.Format.JSON) {
            answer.objects("prev_kvs").forEach(pair -> pair(pair, "Prev"));
        }
    }

    void range(JsonObject answer) throws V3CommandException {
        switch (output.format()) {
            case SIMPLE -> answer.objects("kvs").forEach(pair -> pair(pair, ""));
            case FIELDS -> {
                output.header(answer);
                answer.objects("kvs").forEach(pair -> pair(pair, ""));
                output.field("More", answer.is("more"));
                output.field("Count", answer.number("count"));
            }
            case JSON -> output.json(answer);
            case TABLE -> throw output.unsupported();
        }
    }

    void transaction(JsonObject answer) throws V3CommandException {
        boolean isSuccess = answer.is("succeeded");
        if (output.format() == V3Output.Format.JSON) {
            output.json(withKinds(answer));
            return;
        }
        output.done(answer, isSuccess ? "SUCCESS" : "FAILURE");
        if (output.format() == V3Output.Format.FIELDS) {
            output.field("Succeeded", isSuccess);
        }
        for (JsonObject operation : answer.objects("responses")) {
            if (output.isSimple()) {
                output.line("");
            }
            String kind = operation.fields().firstEntry().getKey();
            JsonObject part = operation.object(kind);
            switch (kind) {
                case "response_put" -> put(part);
                case "response_range" -> range(part);
                default -> delete(part);
            }
        }
    }

    private static JsonObject withKinds(JsonObject answer) {
        List<JsonObject> operations = new ArrayList<>();
        for (JsonObject operation : answer.objects("responses")) {
            String kind = operation.fields().firstEntry().getKey();
            JsonObject named = JsonObject.EMPTY.with(OPERATIONS.getOrDefault(kind, kind), operation.object(kind));
            operations.add(JsonObject.EMPTY.with("Response", named));
        }
        return operations.isEmpty() ? answer : answer.with("responses", operations);
    }

    void events(JsonObject answer) {
        List<JsonObject> events = answer.objects("events");
        switch (output.format()) {
            case JSON ->
                output.json(JsonObject.EMPTY
                        .with("Header", answer.object("header"))
                        .with("Events", events)
                        .with("CompactRevision", answer.number("compact_revision"))
                        .with("Canceled", answer.is("canceled"))
                        .with("Created", false));
            case FIELDS -> output.header(answer);
            case SIMPLE, TABLE -> {}
        }
        if (output.format() == V3Output.Format.JSON) {
            return;
        }
        for (JsonObject event : events) {
            String type = event.text("type").equals("DELETE") ? "DELETE" : "PUT";
            if (output.isSimple()) {
                output.line(type);
            } else {
                output.field("Type", type);
            }
            if (event.fields().containsKey("prev_kv")) {
                pair(event.object("prev_kv"), "Prev");
            }
            pair(event.object("kv"), "");
        }
    }

    private void pair(JsonObject pair, String prefix) {
        byte[] key = pair.bytes("key");
        byte[] value = pair.bytes("value");
        if (output.format() == V3Output.Format.FIELDS) {
            output.field(prefix + "Key", GoStrings.quoted(key));
            output.field(prefix + "CreateRevision", pair.number("create_revision"));
            output.field(prefix + "ModRevision", pair.number("mod_revision"));
            output.field(prefix + "Version", pair.number("version"));
            output.field(prefix + "Value", GoStrings.quoted(value));
            output.field(prefix + "Lease", pair.number("lease"));
            return;
        }
        if (!isValueOnly) {
            shown(key);
        }
        shown(value);
    }

    private void shown(byte[] bytes) {
        if (isHex) {
            output.line(GoStrings.hexadecimal(bytes));
        } else {
            output.line(bytes);
        }
    }
}
