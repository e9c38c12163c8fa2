package io.e3fx.launcher.cli.etcdctl.v3;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.e3fx.json.JsonObject;
import io.e3fx.json.JsonStyle;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.launcher.cli.terminal.TerminalText;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.ResponseOp;
import io.e3fx.text.GoFormat;
import java.io.PrintStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints responses in one of etcdctl's formats. */
final class V3Output {

    /** The formats of {@code -w}. */
    enum Format {
        SIMPLE,
        FIELDS,
        JSON,
        TABLE
    }

    /**
     * Maps the protobuf field name of each response within a transaction to the Go name that etcdctl prints in JSON.
     */
    private static final Map<String, String> OPERATIONS = Map.of(
            "response_put", "ResponsePut",
            "response_range", "ResponseRange",
            "response_delete_range", "ResponseDeleteRange");

    private final Console console;
    private final PrintStream rawOut;
    private final Format format;

    private V3Output(Console console, PrintStream rawOut, Format format) {
        this.console = console;
        this.rawOut = rawOut;
        this.format = format;
    }

    static V3Output of(Console console, String format) throws V3CommandException {
        for (Format known : Format.values()) {
            if (known.name().toLowerCase(Locale.ROOT).equals(format)) {
                return new V3Output(console, console.rawOut(), known);
            }
        }
        throw new V3CommandException(
                V3CommandException.NOT_SUPPORTED,
                format.equals("protobuf") ? "protobuf not supported as output format" : "unsupported output format");
    }

    /** Prints many lines, without a system call for each. */
    void buffered(Consumer<V3Output> print) {
        PrintStream buffer = console.bufferedRawOut();
        print.accept(new V3Output(console, buffer, format));
        buffer.flush();
    }

    Format format() {
        return format;
    }

    boolean isSimple() {
        return format == Format.SIMPLE;
    }

    /** Prints text, with control characters escaped only for a terminal. A pipe gets the bytes that etcdctl gives it. */
    void line(String line) {
        line(ByteString.copyFromUtf8(line));
    }

    void line(ByteString line) {
        if (console.isTerminal()) {
            console.out().println(line.toStringUtf8());
        } else {
            line(line.toByteArray());
        }
    }

    /** Prints raw bytes without decoding them. */
    void line(byte[] line) {
        rawOut.write(line, 0, line.length);
        rawOut.println();
    }

    /** Prints one line in the {@code -w fields} format. */
    void field(String name, Object value) {
        line("\"" + name + "\" : " + value);
    }

    void textField(String name, String value) {
        bytesField(name, ByteString.copyFromUtf8(value));
    }

    void bytesField(String name, ByteString value) {
        field(name, GoFormat.quoted(value.toByteArray()));
    }

    /** Prints the response header in the {@code -w fields} format. */
    void header(ResponseHeader header) {
        field("ClusterID", Long.toUnsignedString(header.getClusterId()));
        field("MemberID", Long.toUnsignedString(header.getMemberId()));
        field("Revision", header.getRevision());
        field("RaftTerm", header.getRaftTerm());
    }

    void json(Message message) {
        json(toJson(message));
    }

    void json(JsonObject object) {
        rawOut.println(object.toString());
    }

    void json(List<JsonObject> objects) {
        rawOut.println(JsonStyle.GO.write(objects));
    }

    /**
     * Prints a response. The simple format prints {@code messageText}, the fields format prints the response header,
     * and the JSON format prints the whole response.
     */
    void printResult(Message response, String messageText) throws V3CommandException {
        switch (format) {
            case SIMPLE -> line(messageText);
            case FIELDS ->
                header((ResponseHeader)
                        response.getField(response.getDescriptorForType().findFieldByName("header")));
            case JSON -> json(response);
            case TABLE -> throw unsupported();
        }
    }

    /** Prints like {@link #printResult}, but rejects {@code -w fields}, which etcdctl does not support for this response. */
    void printResultWithoutFields(Message response, String messageText) throws V3CommandException {
        if (format == Format.FIELDS) {
            throw unsupported();
        }
        printResult(response, messageText);
    }

    V3CommandException unsupported() {
        return new V3CommandException(
                V3CommandException.NOT_SUPPORTED,
                format.name().toLowerCase(Locale.ROOT) + " not supported as output format");
    }

    /** Prints rows in the {@code simple} or {@code table} format. */
    void rows(List<String> headings, List<List<String>> cells) {
        List<List<String>> rows = isSimple() && !console.isTerminal()
                ? cells
                : cells.stream()
                        .map(row -> row.stream().map(TerminalText::cell).toList())
                        .toList();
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
        line(row(headings, widths, true));
        line(rule);
        rows.forEach(row -> line(row(row, widths, false)));
        line(rule);
    }

    /** Formats a table row. Headings are centred and in upper case; other rows are right-aligned. */
    private static String row(List<String> texts, List<Integer> widths, boolean isHeading) {
        return IntStream.range(0, texts.size())
                .mapToObj(column -> {
                    String text = isHeading ? texts.get(column).toUpperCase(Locale.ROOT) : texts.get(column);
                    int missing = widths.get(column) - text.length();
                    int before = isHeading ? missing / 2 : missing;
                    return " ".repeat(before + 1) + text + " ".repeat(missing - before + 1);
                })
                .collect(Collectors.joining("|", "|", "|"));
    }

    /** Converts a message to JSON as Go's {@code json.Marshal} does: enums and 64-bit integers become JSON numbers. */
    static JsonObject toJson(Message message) {
        JsonObject json = JsonObject.EMPTY;
        for (Map.Entry<FieldDescriptor, Object> set : message.getAllFields().entrySet()) {
            String name = set.getKey().getName();
            json = json.with(OPERATIONS.getOrDefault(name, name), toJson(set.getKey(), set.getValue()));
        }
        return message instanceof ResponseOp ? JsonObject.EMPTY.with("Response", json) : json;
    }

    private static Object toJson(FieldDescriptor field, Object value) {
        return switch (value) {
            case Message part -> toJson(part);
            case List<?> list ->
                list.stream().map(element -> toJson(field, element)).toList();
            case ByteString bytes -> Base64.getEncoder().encodeToString(bytes.toByteArray());
            case EnumValueDescriptor constant -> constant.getNumber();
            case Long number
            when field.getType() == FieldDescriptor.Type.UINT64 -> new BigInteger(Long.toUnsignedString(number));
            default -> value;
        };
    }
}
