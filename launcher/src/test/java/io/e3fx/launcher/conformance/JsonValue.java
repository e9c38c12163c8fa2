package io.e3fx.launcher.conformance;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/** A JSON value that preserves the order of fields and the digits of numbers. Treated as immutable. */
sealed interface JsonValue {
    record Fields(SequencedMap<String, JsonValue> values) implements JsonValue {}

    record Elements(List<JsonValue> values) implements JsonValue {}

    record Text(String value) implements JsonValue {}

    /** A number in its original notation. */
    record Number(String digits) implements JsonValue {}

    /** {@code true}, {@code false} or {@code null}. */
    record Word(String value) implements JsonValue {}

    JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(10_000)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /** Parses one document. Empty if the text is not valid JSON. */
    static Optional<JsonValue> parse(String text) {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            if (parser.nextToken() == null) {
                return Optional.empty();
            }
            JsonValue value = read(parser);
            return parser.nextToken() == null ? Optional.of(value) : Optional.empty();
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }

    private static JsonValue read(JsonParser parser) {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                SequencedMap<String, JsonValue> values = new LinkedHashMap<>();
                for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                    parser.nextToken();
                    values.put(name, read(parser));
                }
                yield new Fields(values);
            }
            case START_ARRAY -> {
                List<JsonValue> values = new ArrayList<>();
                while (!parser.nextToken().isStructEnd()) {
                    values.add(read(parser));
                }
                yield new Elements(values);
            }
            case VALUE_STRING -> new Text(parser.getString());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new Number(parser.getString());
            case null, default -> new Word(parser.getString());
        };
    }

    /** Returns the value of a field, or empty if this is not an object or lacks the field. */
    default Optional<JsonValue> field(String name) {
        return this instanceof Fields(var values) ? Optional.ofNullable(values.get(name)) : Optional.empty();
    }

    /** The text of a field, or the default. */
    default String text(String name, String otherwise) {
        return field(name)
                .map(value -> value instanceof Text(var text) ? text : value.compact())
                .orElse(otherwise);
    }

    /** Returns the elements of an array field, or an empty list if the field is absent. */
    default List<JsonValue> list(String name) {
        return field(name)
                .map(value -> value instanceof Elements(var values) ? values : null)
                .orElse(List.of());
    }

    /** Returns the entries of an object field, or an empty map if the field is absent. */
    default Map<String, JsonValue> map(String name) {
        return field(name)
                .map(value -> value instanceof Fields(var values) ? values : null)
                .orElse(new LinkedHashMap<>());
    }

    default boolean is(String name) {
        return text(name, "false").equals("true");
    }

    /** Serializes as Go does: without whitespace, and with {@code < > &}, U+2028 and U+2029 escaped. */
    default String compact() {
        StringBuilder out = new StringBuilder();
        write(this, out);
        return out.toString();
    }

    private static void write(JsonValue json, StringBuilder out) {
        switch (json) {
            case Fields(var values) -> {
                String separator = "{";
                for (Map.Entry<String, JsonValue> field : values.entrySet()) {
                    out.append(separator);
                    quote(field.getKey(), out);
                    out.append(':');
                    write(field.getValue(), out);
                    separator = ",";
                }
                out.append(values.isEmpty() ? "{}" : "}");
            }
            case Elements(var values) -> {
                String separator = "[";
                for (JsonValue value : values) {
                    out.append(separator);
                    write(value, out);
                    separator = ",";
                }
                out.append(values.isEmpty() ? "[]" : "]");
            }
            case Text(var value) -> quote(value, out);
            case Number(var digits) -> out.append(digits);
            case Word(var value) -> out.append(value);
        }
    }

    private static void quote(String text, StringBuilder out) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"', '\\' -> out.append('\\').append(c);
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                case '<', '>', '&', '\u2028', '\u2029' -> out.append("\\u%04x".formatted((int) c));
                default -> out.append(c < ' ' ? "\\u%04x".formatted((int) c) : String.valueOf(c));
            }
        }
        out.append('"');
    }
}
