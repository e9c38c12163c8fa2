package io.e3fx.app.copyas;

import static io.e3fx.app.copyas.EtcdctlCommand.addIf;

import io.e3fx.client.Bytes;
import io.e3fx.client.http.Request;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cli.eject.Quoting;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The etcdctl command for a v3 request. A request with comparisons, or with bytes that cannot be passed as an argument,
 * becomes a transaction, which etcdctl reads from standard input. Immutable.
 *
 * @param words the command, options and arguments, quoted for a shell
 * @param input the lines of standard input, also quoted; empty except for a transaction
 */
public record EtcdctlV3Command(List<String> words, List<String> input) {

    /** The shell variable that holds the lease granted by an earlier step. */
    static final String LEASE = "\"$LEASE\"";

    private static final byte[] ALL = new byte[1];

    /**
     * Stands in for {@code $LEASE} until a line has been quoted, because the shell would not expand the variable inside
     * the quotes. This character cannot come from a key or value, whose control characters are escaped.
     */
    private static final String LEASE_MARK = "\u0001";

    /** Translates a request; empty if etcdctl has no equivalent. */
    static Optional<EtcdctlV3Command> of(Request request) {
        try {
            JsonObject body = JsonObject.parse(request.bodyText().orElse("{}"));
            return switch (request.path()) {
                case "/v3/kv/range" -> Optional.of(single(get(body)));
                case "/v3/kv/put" -> Optional.of(single(put(body)));
                case "/v3/kv/deleterange" -> Optional.of(single(delete(body)));
                case "/v3/kv/txn" -> transaction(body);
                case "/v3/watch" -> watch(body.object("create_request"));
                case "/v3/cluster/member/list" -> plain("member", "list");
                case "/v3/kv/compaction" -> plain("compaction", Long.toString(body.number("revision")));
                case "/v3/maintenance/status" -> plain("endpoint", "status");
                case "/v3/maintenance/defragment" -> plain("defrag");
                case "/v3/maintenance/snapshot" -> plain("snapshot", "save", "snapshot.db");
                case "/v3/maintenance/transfer-leadership" -> plain("move-leader", hex(body.number("targetID")));
                case "/v3/lease/grant" -> plain("lease", "grant", Long.toString(body.number("TTL")));
                case "/v3/lease/revoke" -> plain("lease", "revoke", hex(body.number("ID")));
                case "/v3/lease/timetolive" -> plain("lease", "timetolive", hex(body.number("ID")));
                default -> accounts(request.path(), body);
            };
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /**
     * Translates user, role and auth requests. New passwords are omitted from the command, because etcdctl prompts for
     * them.
     */
    private static Optional<EtcdctlV3Command> accounts(String path, JsonObject body) {
        String name = body.text("name");
        String role = body.text("role");
        return switch (path) {
            case "/v3/auth/enable" -> plain("auth", "enable");
            case "/v3/auth/disable" -> plain("auth", "disable");
            case "/v3/auth/user/list" -> plain("user", "list");
            case "/v3/auth/user/get" -> plain("user", "get", name);
            case "/v3/auth/user/add" -> plain("user", "add", name);
            case "/v3/auth/user/changepw" -> plain("user", "passwd", name);
            case "/v3/auth/user/delete" -> plain("user", "delete", name);
            case "/v3/auth/user/grant" -> plain("user", "grant-role", body.text("user"), role);
            case "/v3/auth/user/revoke" -> plain("user", "revoke-role", name, role);
            case "/v3/auth/role/list" -> plain("role", "list");
            case "/v3/auth/role/get" -> plain("role", "get", role);
            case "/v3/auth/role/add" -> plain("role", "add", name);
            case "/v3/auth/role/delete" -> plain("role", "delete", role);
            case "/v3/auth/role/grant" -> {
                JsonObject permission = body.object("perm");
                String type = permission.text("permType");
                yield permission(permission, "grant-permission", name, type.isEmpty() ? "READ" : type);
            }
            case "/v3/auth/role/revoke" -> permission(body, "revoke-permission", role);
            default -> Optional.empty();
        };
    }

    private static Optional<EtcdctlV3Command> permission(JsonObject range, String verb, String... words) {
        List<String> options = new ArrayList<>();
        List<byte[]> keys = range(options, range);
        Operation change = new Operation(
                "role " + verb,
                options,
                Stream.concat(Arrays.stream(words).map(JsonObject::utf8), keys.stream())
                        .toList());
        return change.asCommand();
    }

    /** Whether the bytes can be a word of a command line. */
    static boolean isArgument(Bytes bytes) {
        return bytes.indexOf('\0', 0) < 0 && bytes.isText();
    }

    /** One operation on keys, such as a get, put or delete. */
    private record Operation(String name, List<String> options, List<byte[]> arguments) {

        /** The operation as a command of its own; empty if an argument is not text. */
        Optional<EtcdctlV3Command> asCommand() {
            boolean isText = arguments.stream().map(Bytes::of).allMatch(EtcdctlV3Command::isArgument);
            return isText ? Optional.of(new EtcdctlV3Command(words(), List.of())) : Optional.empty();
        }

        List<String> words() {
            List<String> words = new ArrayList<>(List.of(name));
            options.forEach(option -> words.add(option.replace(LEASE_MARK, LEASE)));
            List<String> texts =
                    arguments.stream().map(Bytes::of).map(Bytes::text).toList();
            if (texts.stream().anyMatch(text -> text.startsWith("-"))) {
                words.add("--");
            }
            texts.forEach(text -> words.add(Quoting.sh(text)));
            return words;
        }

        String line() {
            return String.join(
                    " ",
                    Stream.of(
                                    Stream.of(name),
                                    options.stream(),
                                    Stream.of("--"),
                                    arguments.stream().map(EtcdctlV3Command::quoted))
                            .flatMap(part -> part)
                            .toList());
        }
    }

    private static EtcdctlV3Command single(Operation operation) {
        return operation.asCommand().orElseGet(() -> transaction(List.of(), List.of(operation), List.of()));
    }

    private static Optional<EtcdctlV3Command> plain(String... words) {
        return Optional.of(
                new EtcdctlV3Command(Arrays.stream(words).map(Quoting::sh).toList(), List.of()));
    }

    private static Operation get(JsonObject range) {
        List<String> options = new ArrayList<>();
        addIf(options, range.isTrue("keys_only"), "--keys-only");
        addIf(options, range.isTrue("count_only"), "--count-only");
        addIf(options, range.isTrue("serializable"), "--consistency=s");
        addNumber(options, "--limit=", range.number("limit"));
        addNumber(options, "--rev=", range.number("revision"));
        return new Operation("get", options, range(options, range));
    }

    private static Operation put(JsonObject put) {
        List<String> options = new ArrayList<>();
        long lease = put.number("lease");
        addIf(options, lease != 0, "--lease=" + (lease < 0 ? LEASE_MARK : hex(lease)));
        addIf(options, put.isTrue("ignore_lease"), "--ignore-lease");
        addIf(options, put.isTrue("ignore_value"), "--ignore-value");
        byte[] key = put.bytes("key");
        return new Operation(
                "put", options, put.isTrue("ignore_value") ? List.of(key) : List.of(key, put.bytes("value")));
    }

    private static Operation delete(JsonObject range) {
        List<String> options = new ArrayList<>();
        return new Operation("del", options, range(options, range));
    }

    private static Optional<EtcdctlV3Command> watch(JsonObject created) {
        List<String> options = new ArrayList<>();
        addNumber(options, "--rev=", created.number("start_revision"));
        Operation watch = new Operation("watch", options, range(options, created));
        return watch.asCommand();
    }

    /**
     * Returns the etcdctl arguments that select a range. If the range needs {@code --prefix} or {@code --from-key},
     * adds that flag to {@code options}.
     */
    private static List<byte[]> range(List<String> options, JsonObject range) {
        byte[] key = range.bytes("key");
        byte[] end = range.bytes("range_end");
        if (end.length == 0) {
            return List.of(key);
        }
        boolean isOpen = Arrays.equals(end, ALL);
        if (isOpen && Arrays.equals(key, ALL)) {
            options.add("--prefix");
            return List.of(new byte[0]);
        }
        if (isOpen
                || Arrays.equals(end, KeyRange.withPrefix(Bytes.of(key)).end().toArray())) {
            options.add(isOpen ? "--from-key" : "--prefix");
            return List.of(key);
        }
        return List.of(key, end);
    }

    private static Optional<EtcdctlV3Command> transaction(JsonObject transaction) {
        List<JsonObject> compared = transaction.objects("compare");
        List<String> comparisons =
                compared.stream().flatMap(one -> comparison(one).stream()).toList();
        return comparisons.size() < compared.size()
                ? Optional.empty()
                : Optional.of(transaction(
                        comparisons, operations(transaction, "success"), operations(transaction, "failure")));
    }

    private static List<Operation> operations(JsonObject transaction, String name) {
        return transaction.objects(name).stream()
                .map(one -> one.fields().containsKey("request_put")
                        ? put(one.object("request_put"))
                        : one.fields().containsKey("request_delete_range")
                                ? delete(one.object("request_delete_range"))
                                : get(one.object("request_range")))
                .toList();
    }

    private static EtcdctlV3Command transaction(
            List<String> comparisons, List<Operation> success, List<Operation> failure) {
        List<String> input = new ArrayList<>(comparisons);
        input.add("");
        success.forEach(operation -> input.add(operation.line()));
        input.add("");
        failure.forEach(operation -> input.add(operation.line()));
        input.add("");
        return new EtcdctlV3Command(
                List.of("txn"),
                input.stream()
                        .map(line -> Quoting.sh(line).replace(LEASE_MARK, "'" + LEASE + "'"))
                        .toList());
    }

    /** Formats a comparison in etcdctl's syntax; empty if it cannot be expressed. */
    private static Optional<String> comparison(JsonObject compare) {
        String operator = switch (compare.text("result")) {
            case "GREATER" -> ">";
            case "LESS" -> "<";
            case "NOT_EQUAL" -> "!=";
            default -> "=";
        };
        Optional<String> field = switch (compare.text("target")) {
            case "CREATE" -> Optional.of("create_revision");
            case "MOD" -> Optional.of("mod_revision");
            case "VALUE" -> Optional.of("value");
            case "LEASE" -> Optional.empty();
            default -> Optional.of("version");
        };
        return field.filter(_ -> compare.bytes("range_end").length == 0)
                .map(name -> "%s(%s) %s %s"
                        .formatted(
                                name.replace("_revision", ""),
                                quoted(compare.bytes("key")),
                                operator,
                                name.equals("value")
                                        ? quoted(compare.bytes(name))
                                        : "\"" + compare.number(name) + "\""));
    }

    /** Quotes the bytes as a single-line Go string literal. */
    private static String quoted(byte[] bytes) {
        return Bytes.of(bytes).quoted();
    }

    private static String hex(long lease) {
        return Long.toHexString(lease);
    }

    private static void addNumber(List<String> words, String option, long number) {
        addIf(words, number != 0, option + number);
    }
}
