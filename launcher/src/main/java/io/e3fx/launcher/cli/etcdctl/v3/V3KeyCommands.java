package io.e3fx.launcher.cli.etcdctl.v3;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.CompactionRequest;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeRequest.SortOrder;
import io.e3fx.messages.RangeRequest.SortTarget;
import io.e3fx.messages.RangeResponse;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** {@code put}, {@code get}, {@code del} and {@code compaction}. The first three can also be used in transactions. */
final class V3KeyCommands {

    private static final Map<String, SortTarget> SORT_TARGETS = Map.of(
            "", SortTarget.KEY,
            "KEY", SortTarget.KEY,
            "CREATE", SortTarget.CREATE,
            "MODIFY", SortTarget.MOD,
            "VALUE", SortTarget.VALUE,
            "VERSION", SortTarget.VERSION);

    private static final String NO_VALUE = "put command needs 1 argument and input from stdin or 2 arguments";

    private V3KeyCommands() {}

    static void put(V3Session session) throws EtcdException, V3CommandException, IOException, InterruptedException {
        V3Arguments arguments = session.arguments();
        PutRequest.Builder request = put(arguments);
        if (!request.getIgnoreValue() && arguments.positionals().size() < 2) {
            byte[] value = session.console().in().readAllBytes();
            if (value.length == 0) {
                throw V3CommandException.badArguments(NO_VALUE);
            }
            request.setValue(ByteString.copyFrom(value));
        }
        KeyOutput.of(session).put(session.send(V3Method.PUT, request));
    }

    /** Builds a put request for a transaction, where the value cannot come from standard input. */
    static PutRequest.Builder putWithValue(V3Arguments arguments) throws V3CommandException {
        PutRequest.Builder request = put(arguments);
        if (!request.getIgnoreValue() && arguments.positionals().size() < 2) {
            throw V3CommandException.badArguments(NO_VALUE);
        }
        return request;
    }

    /** Builds a put request. The value is empty if the arguments have none. */
    private static PutRequest.Builder put(V3Arguments arguments) throws V3CommandException {
        List<String> words = arguments.positionals();
        if (words.isEmpty()) {
            throw V3CommandException.badArguments(NO_VALUE);
        }
        if (arguments.isEnabled(V3Flag.IGNORE_VALUE) && words.size() > 1) {
            throw V3CommandException.badArguments("put command needs only 1 argument when 'ignore-value' is set");
        }
        return PutRequest.newBuilder()
                .setKey(V3Arguments.bytes(words.getFirst()))
                .setValue(V3Arguments.bytes(words.size() > 1 ? words.get(1) : ""))
                .setLease(V3LeaseCommands.id(arguments.text(V3Flag.LEASE), "bad lease ID (%s), expecting ID in Hex"))
                .setPrevKv(arguments.isEnabled(V3Flag.PREV_KV))
                .setIgnoreValue(arguments.isEnabled(V3Flag.IGNORE_VALUE))
                .setIgnoreLease(arguments.isEnabled(V3Flag.IGNORE_LEASE));
    }

    static void get(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        V3Arguments arguments = session.arguments();
        RangeRequest.Builder request = get(arguments);
        V3Output output = session.output();
        if (arguments.isEnabled(V3Flag.COUNT_ONLY) && output.isSimple()) {
            throw V3CommandException.badArguments("--count-only is only for `--write-out=fields` and json");
        }
        RangeResponse response = session.send(V3Method.RANGE, request);
        if (arguments.isEnabled(V3Flag.PRINT_VALUE_ONLY) && !output.isSimple()) {
            throw V3CommandException.badArguments("print-value-only is only for `--write-out=simple`");
        }
        KeyOutput.of(session).range(response);
    }

    static RangeRequest.Builder get(V3Arguments arguments) throws V3CommandException {
        if (arguments.positionals().isEmpty()) {
            throw V3CommandException.badArguments(
                    "get command needs one argument as key and an optional argument as range_end");
        }
        V3Arguments.Range range = arguments.range(arguments.positionals());
        String consistency = arguments.text(V3Flag.CONSISTENCY);
        if (!consistency.equals("s") && !consistency.equals("l")) {
            throw notSupported("unknown consistency flag " + '"' + consistency + '"');
        }
        return sorted(arguments)
                .setKey(range.key())
                .setRangeEnd(range.end())
                .setSerializable(consistency.equals("s"))
                .setKeysOnly(arguments.isEnabled(V3Flag.KEYS_ONLY))
                .setCountOnly(arguments.isEnabled(V3Flag.COUNT_ONLY))
                .setLimit(arguments.number(V3Flag.LIMIT))
                .setRevision(Math.max(0, arguments.number(V3Flag.REV)));
    }

    private static RangeRequest.Builder sorted(V3Arguments arguments) throws V3CommandException {
        String sortBy = arguments.text(V3Flag.SORT_BY);
        SortTarget target = SORT_TARGETS.get(sortBy.toUpperCase(Locale.ROOT));
        if (target == null) {
            throw notSupported("bad sort target " + sortBy);
        }
        SortOrder order = switch (arguments.text(V3Flag.ORDER).toUpperCase(Locale.ROOT)) {
            // Ascending key order is the server's default, so do not request it. etcd's client does the same.
            case "ASCEND" -> target == SortTarget.KEY ? SortOrder.NONE : SortOrder.ASCEND;
            case "DESCEND" -> SortOrder.DESCEND;
            case "" -> SortOrder.NONE;
            default -> throw notSupported("bad sort order " + arguments.text(V3Flag.ORDER));
        };
        return RangeRequest.newBuilder().setSortTarget(target).setSortOrder(order);
    }

    private static V3CommandException notSupported(String problem) {
        return new V3CommandException(V3CommandException.NOT_SUPPORTED, problem);
    }

    static void delete(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        KeyOutput.of(session).delete(session.send(V3Method.DELETE_RANGE, delete(session.arguments())));
    }

    static DeleteRangeRequest.Builder delete(V3Arguments arguments) throws V3CommandException {
        if (arguments.positionals().isEmpty() || arguments.positionals().size() > 2) {
            throw V3CommandException.badArguments(
                    "del command needs one argument as key and an optional argument as range_end");
        }
        V3Arguments.Range range = arguments.range(arguments.positionals());
        return DeleteRangeRequest.newBuilder()
                .setKey(range.key())
                .setRangeEnd(range.end())
                .setPrevKv(arguments.isEnabled(V3Flag.PREV_KV));
    }

    static void compact(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        V3Arguments arguments = session.arguments();
        String revision = arguments.positional("compaction command needs 1 argument");
        if (!revision.matches("-?[0-9]{1,18}")) {
            throw new V3CommandException(V3LeaseCommands.syntaxError("ParseInt", revision));
        }
        session.send(
                V3Method.COMPACT,
                CompactionRequest.newBuilder()
                        .setRevision(Long.parseLong(revision))
                        .setPhysical(arguments.isEnabled(V3Flag.PHYSICAL)));
        session.output().line("compacted revision " + Long.parseLong(revision));
    }
}
