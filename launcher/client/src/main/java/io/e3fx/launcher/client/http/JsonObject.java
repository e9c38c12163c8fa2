package io.e3fx.launcher.client.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import tools.jackson.core.JsonParser;

/**
 * A message of the v3 API as its JSON gateway has it: numbers of 64 bits are strings, bytes are Base64, and what is zero
 * is not there. Immutable.
 *
 * @param fields strings, numbers, booleans, objects and lists of those, in their order
 */
public record JsonObject(SequencedMap<String, Object> fields) {

    /** Without a field. */
    public static final JsonObject EMPTY = new JsonObject(new LinkedHashMap<>());

    /** The value {@code null}, for writing; a field that is read as null is left out. */
    public static final Object NULL = Null.NULL;

    public JsonObject {
        fields = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(fields));
    }

    /** The same with one field more. */
    public JsonObject with(String name, Object value) {
        SequencedMap<String, Object> more = new LinkedHashMap<>(fields);
        more.put(name, value);
        return new JsonObject(more);
    }

    /** A string; empty when it is not there. */
    public String text(String name) {
        return fields.get(name) instanceof String text ? text : "";
    }

    /**
     * Bytes; none when they are not there.
     *
     * @throws IllegalArgumentException when they are no Base64
     */
    public byte[] bytes(String name) {
        return Base64.getDecoder().decode(text(name));
    }

    /**
     * A number, of which an unsigned one may look negative; 0 when it is not there.
     *
     * @throws NumberFormatException when it is none
     */
    public long number(String name) {
        return switch (fields.get(name)) {
            case Number number -> number.longValue();
            case String text -> text.startsWith("-") ? Long.parseLong(text) : Long.parseUnsignedLong(text);
            case null, default -> 0;
        };
    }

    /** Whether it is there and true. */
    public boolean is(String name) {
        return Boolean.TRUE.equals(fields.get(name));
    }

    /** An object; empty when it is not there. */
    public JsonObject object(String name) {
        return fields.get(name) instanceof JsonObject object ? object : EMPTY;
    }

    /** The objects in a list. */
    public List<JsonObject> objects(String name) {
        return elements(name, JsonObject.class);
    }

    /** The strings in a list. */
    public List<String> texts(String name) {
        return elements(name, String.class);
    }

    private <T> List<T> elements(String name, Class<T> type) {
        return fields.get(name) instanceof List<?> list
                ? list.stream().filter(type::isInstance).map(type::cast).toList()
                : List.of();
    }

    /**
     * Reads a document.
     *
     * @throws IOException when it is no object
     */
    public static JsonObject parse(String text) throws IOException {
        byte[] bytes = utf8(text);
        return JsonBody.read(new ByteArrayInputStream(bytes), bytes.length, JsonObject::read);
    }

    static JsonObject read(JsonParser parser) throws IOException {
        SequencedMap<String, Object> fields = new LinkedHashMap<>();
        JsonBody.object(parser, (name, p) -> fields.put(name, value(p)));
        fields.values().removeIf(Null.class::isInstance);
        return new JsonObject(fields);
    }

    private enum Null {
        NULL
    }

    private static Object value(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> read(parser);
            case START_ARRAY -> JsonBody.array(parser, JsonObject::value);
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getNumberValue();
            case VALUE_NULL -> Null.NULL;
            case null, default -> JsonBody.string(parser);
        };
    }

    /** The JSON, with the escapes that Go writes. */
    @Override
    public String toString() {
        StringBuilder json = new StringBuilder();
        write(this, json);
        return json.toString();
    }

    private static void write(Object value, StringBuilder json) {
        switch (value) {
            case JsonObject object -> {
                String separator = "{";
                for (var field : object.fields.entrySet()) {
                    json.append(separator);
                    string(field.getKey(), json);
                    json.append(':');
                    write(field.getValue(), json);
                    separator = ",";
                }
                json.append(object.fields.isEmpty() ? "{}" : "}");
            }
            case List<?> list -> {
                String separator = "[";
                for (Object element : list) {
                    json.append(separator);
                    write(element, json);
                    separator = ",";
                }
                json.append(list.isEmpty() ? "[]" : "]");
            }
            case String text -> string(text, json);
            case Null _ -> json.append("null");
            default -> json.append(value);
        }
    }

    /** A string as {@code json.Marshal} has it. */
    private static void string(String text, StringBuilder json) {
        json.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"', '\\' -> json.append('\\').append(c);
                case '\n' -> json.append("\\n");
                case '\r' -> json.append("\\r");
                case '\t' -> json.append("\\t");
                default -> {
                    if (c < ' ' || "<>&\u2028\u2029".indexOf(c) >= 0) {
                        json.append(String.format("\\u%04x", (int) c));
                    } else {
                        json.append(c);
                    }
                }
            }
        }
        json.append('"');
    }

    /** The bytes of a text. */
    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
