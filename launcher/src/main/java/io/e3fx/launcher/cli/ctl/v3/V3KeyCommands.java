package io.e3fx.launcher.cli.ctl.v3;

import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.http.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** {@code put}, {@code get}, {@code del} and {@code compaction}; the first three also stand in transactions. */
final class V3KeyCommands {

    private static final Map<String, String> SORT_TARGETS = Map.of(
            "", "KEY", "KEY", "KEY", "CREATE", "CREATE", "MODIFY", "MOD", "VALUE", "VALUE", "VERSION", "VERSION");

    private static final String NO_VALUE = "put command needs 1 argument and input from stdin or 2 arguments";

    private V3KeyCommands() {}

    static void put(V3Session session) throws EtcdException, V3CommandException, IOException, InterruptedException {
        V3Arguments arguments = session.arguments();
        JsonObject request = put(arguments);
        if (!request.is("ignore_value") && arguments.words().size() < 2) {
            byte[] value = session.console().in().readAllBytes();
            if (value.length == 0) {
                throw V3CommandException.arguments(NO_VALUE);
            }
            request = request.withBytes("value", value);
        }
        KeyOutput.of(session).put(session.ask("kv/put", request));
    }

    /** The request of a line that must have the value. */
    static JsonObject wholePut(V3Arguments arguments) throws V3CommandException {
        JsonObject request = put(arguments);
        if (!request.is("ignore_value") && arguments.words().size() < 2) {
            throw V3CommandException.arguments(NO_VALUE);
        }
        return request;
    }

    /** The request, without a value if none was typed. */
    static JsonObject put(V3Arguments arguments) throws V3CommandException {
        List<String> words = arguments.words();
        if (words.isEmpty()) {
            throw V3CommandException.arguments(NO_VALUE);
        }
        JsonObject request = JsonObject.EMPTY.withBytes("key", JsonObject.utf8(words.getFirst()));
        if (arguments.is(V3Flag.IGNORE_VALUE)) {
            if (words.size() > 1) {
                throw V3CommandException.arguments("put command needs only 1 argument when 'ignore-value' is set");
            }
            request = request.with("ignore_value", true);
        } else if (words.size() > 1) {
            request = request.withBytes("value", JsonObject.utf8(words.get(1)));
        }
        String lease = arguments.text(V3Flag.LEASE);
        long id = V3LeaseCommands.id(lease, "bad lease ID (%s), expecting ID in Hex");
        request = id == 0 ? request : request.with("lease", id);
        request = arguments.is(V3Flag.PREV_KV) ? request.with("prev_kv", true) : request;
        return arguments.is(V3Flag.IGNORE_LEASE) ? request.with("ignore_lease", true) : request;
    }

    static void get(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        V3Arguments arguments = session.arguments();
        JsonObject request = get(arguments);
        V3Output output = session.output();
        if (arguments.is(V3Flag.COUNT_ONLY) && output.isSimple()) {
            throw V3CommandException.arguments("--count-only is only for `--write-out=fields` and json");
        }
        JsonObject answer = session.ask("kv/range", request);
        if (arguments.is(V3Flag.PRINT_VALUE_ONLY) && !output.isSimple()) {
            throw V3CommandException.arguments("print-value-only is only for `--write-out=simple`");
        }
        KeyOutput.of(session).range(answer);
    }

    static JsonObject get(V3Arguments arguments) throws V3CommandException {
        if (arguments.words().isEmpty()) {
            throw V3CommandException.arguments(
                    "get command needs one argument as key and an optional argument as range_end");
        }
        JsonObject request = arguments.range(arguments.words());
        String consistency = arguments.text(V3Flag.CONSISTENCY);
        if (consistency.equals("s")) {
            request = request.with("serializable", true);
        } else if (!consistency.equals("l")) {
            throw unknown("unknown consistency flag " + '"' + consistency + '"');
        }
        if (arguments.is(V3Flag.KEYS_ONLY)) {
            request = request.with("keys_only", true);
        }
        if (arguments.is(V3Flag.COUNT_ONLY)) {
            request = request.with("count_only", true);
        }
        return sorted(request, arguments)
                .with("limit", arguments.number(V3Flag.LIMIT))
                .with("revision", Math.max(0, arguments.number(V3Flag.REV)));
    }

    private static JsonObject sorted(JsonObject request, V3Arguments arguments) throws V3CommandException {
        String order = arguments.text(V3Flag.ORDER);
        String target = arguments.text(V3Flag.SORT_BY);
        String field = SORT_TARGETS.get(target.toUpperCase(Locale.ROOT));
        if (field == null) {
            throw unknown("bad sort target " + target);
        }
        return switch (order.toUpperCase(Locale.ROOT)) {
            // As etcd's client does: keys come in their order anyway.
            case "ASCEND" ->
                field.equals("KEY")
                        ? request
                        : request.with("sort_order", "ASCEND").with("sort_target", field);
            case "DESCEND" -> request.with("sort_order", "DESCEND").with("sort_target", field);
            case "" -> request.with("sort_target", field);
            default -> throw unknown("bad sort order " + order);
        };
    }

    private static V3CommandException unknown(String problem) {
        return new V3CommandException(V3CommandException.NOT_SUPPORTED, problem);
    }

    static void delete(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        JsonObject request = delete(session.arguments());
        KeyOutput.of(session).delete(session.ask("kv/deleterange", request));
    }

    static JsonObject delete(V3Arguments arguments) throws V3CommandException {
        if (arguments.words().isEmpty() || arguments.words().size() > 2) {
            throw V3CommandException.arguments(
                    "del command needs one argument as key and an optional argument as range_end");
        }
        JsonObject request = arguments.range(arguments.words());
        return arguments.is(V3Flag.PREV_KV) ? request.with("prev_kv", true) : request;
    }

    static void compact(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        V3Arguments arguments = session.arguments();
        String revision =
                arguments.words(1, "compaction command needs 1 argument").getFirst();
        if (!revision.matches("-?[0-9]{1,18}")) {
            throw new V3CommandException(
                    V3CommandException.FAILED, "strconv.ParseInt: parsing \"" + revision + "\": invalid syntax");
        }
        session.ask(
                "kv/compaction",
                JsonObject.EMPTY.with("revision", revision).with("physical", arguments.is(V3Flag.PHYSICAL)));
        session.output().line("compacted revision " + Long.parseLong(revision));
    }
}
