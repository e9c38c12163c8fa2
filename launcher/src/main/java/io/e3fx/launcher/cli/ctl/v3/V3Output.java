package io.e3fx.launcher.cli.ctl.v3;

import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.launcher.client.http.JsonObject;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints answers in one of etcdctl's formats. */
final class V3Output {

    /** The formats of {@code -w}. */
    enum Format {
        SIMPLE,
        FIELDS,
        JSON,
        TABLE
    }

    /** Numbers of 64 bits: strings in the gateway's JSON, numbers in etcdctl's. */
    private static final Set<String> NUMBERS = Set.of(
            "cluster_id",
            "member_id",
            "revision",
            "raft_term",
            "create_revision",
            "mod_revision",
            "version",
            "lease",
            "count",
            "deleted",
            "ID",
            "TTL",
            "dbSize",
            "dbSizeInUse",
            "leader",
            "raftIndex",
            "raftTerm",
            "raftAppliedIndex");

    /** Words of the gateway's JSON that are numbers in etcdctl's. */
    private static final Map<String, Map<String, Integer>> WORDS = Map.of(
            "type", Map.of("DELETE", 1),
            "permType", Map.of("WRITE", 1, "READWRITE", 2));

    private final Console console;
    private final Format format;

    private V3Output(Console console, Format format) {
        this.console = console;
        this.format = format;
    }

    static V3Output of(Console console, String format) throws V3CommandException {
        for (Format known : Format.values()) {
            if (known.name().toLowerCase(Locale.ROOT).equals(format)) {
                return new V3Output(console, known);
            }
        }
        throw new V3CommandException(
                V3CommandException.NOT_SUPPORTED,
                format.equals("protobuf") ? "protobuf not supported as output format" : "unsupported output format");
    }

    Format format() {
        return format;
    }

    boolean isSimple() {
        return format == Format.SIMPLE;
    }

    void line(String line) {
        console.out().println(line);
    }

    /** Bytes are printed as they are, whatever they mean. */
    void line(byte[] line) {
        console.out().write(line, 0, line.length);
        console.out().println();
    }

    /** One line of {@code -w fields}. */
    void field(String name, Object value) {
        line("\"" + name + "\" : " + value);
    }

    void textField(String name, String value) {
        field(name, GoStrings.quoted(JsonObject.utf8(value)));
    }

    /** The lines of {@code -w fields} that all answers begin with. */
    void header(JsonObject answer) {
        JsonObject header = answer.object("header");
        field("ClusterID", Long.toUnsignedString(header.number("cluster_id")));
        field("MemberID", Long.toUnsignedString(header.number("member_id")));
        field("Revision", header.number("revision"));
        field("RaftTerm", header.number("raft_term"));
    }

    void json(JsonObject message) {
        line(etcdctls(message).toString());
    }

    void json(List<JsonObject> messages) {
        line(messages.stream().map(message -> etcdctls(message).toString()).collect(Collectors.joining(",", "[", "]")));
    }

    /** An answer that says no more than that it was done: a sentence, or its header. */
    void done(JsonObject answer, String sentence) throws V3CommandException {
        switch (format) {
            case SIMPLE -> line(sentence);
            case FIELDS -> header(answer);
            case JSON -> json(answer);
            case TABLE -> throw unsupported();
        }
    }

    /** The same of those that etcdctl prints no fields of. */
    void doneWithoutFields(JsonObject answer, String sentence) throws V3CommandException {
        if (format == Format.FIELDS) {
            throw unsupported();
        }
        done(answer, sentence);
    }

    V3CommandException unsupported() {
        return new V3CommandException(
                V3CommandException.NOT_SUPPORTED,
                format.name().toLowerCase(Locale.ROOT) + " not supported as output format");
    }

    /** Rows as {@code simple} or {@code table}. */
    void rows(List<String> headings, List<List<String>> rows) {
        if (isSimple()) {
            rows.forEach(row -> line(String.join(", ", row)));
            return;
        }
        List<Integer> widths = new ArrayList<>();
        for (int column = 0; column < headings.size(); column++) {
            int width = headings.get(column).length();
            for (List<String> row : rows) {
                width = Math.max(width, row.get(column).length());
            }
            widths.add(width);
        }
        String rule = widths.stream().map(width -> "-".repeat(width + 2)).collect(Collectors.joining("+", "+", "+"));
        line(rule);
        line(row(headings, widths, 2));
        line(rule);
        rows.forEach(row -> line(row(row, widths, 1)));
        line(rule);
    }

    /** With all the missing width before each text, or half of it. */
    private static String row(List<String> texts, List<Integer> widths, int part) {
        return IntStream.range(0, texts.size())
                .mapToObj(column -> {
                    String text =
                            part == 1 ? texts.get(column) : texts.get(column).toUpperCase(Locale.ROOT);
                    int missing = widths.get(column) - text.length();
                    int before = missing / part;
                    return " ".repeat(before + 1) + text + " ".repeat(missing - before + 1);
                })
                .collect(Collectors.joining("|", "|", "|"));
    }

    /** With numbers as numbers. */
    private static JsonObject etcdctls(JsonObject message) {
        JsonObject result = JsonObject.EMPTY;
        for (Map.Entry<String, Object> field : message.fields().entrySet()) {
            String name = field.getKey();
            Object value = switch (field.getValue()) {
                case JsonObject object -> etcdctls(object);
                case List<?> list ->
                    list.stream()
                            .map(e -> e instanceof JsonObject o ? etcdctls(o) : e)
                            .toList();
                case String text when NUMBERS.contains(name) && text.matches("-?[0-9]+") -> new BigInteger(text);
                case String text
                when WORDS.containsKey(name) ->
                    WORDS.getOrDefault(name, Map.of()).getOrDefault(text, 0);
                case Object other -> other;
            };
            result = result.with(name, value);
        }
        return result;
    }
}
