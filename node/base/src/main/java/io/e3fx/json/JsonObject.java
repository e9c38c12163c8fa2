package io.e3fx.json;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SequencedMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/**
 * A small JSON document, such as a stored file, a command's output or an API message. Immutable.
 *
 * <p>If a value does not have the requested type, {@link #get}, {@link #require} and {@link #list} throw
 * {@link IllegalArgumentException}. The other accessors treat such a value as missing. They also follow the conventions
 * of etcd's JSON gateway: 64-bit numbers may be strings, and bytes are base64.
 *
 * @param fields strings, numbers, booleans, objects and lists of those, in document order
 */
public record JsonObject(SequencedMap<String, Object> fields) {

    public static final JsonObject EMPTY = new JsonObject(new LinkedHashMap<>());

    /** JSON {@code null}, for writing. Parsing omits fields whose value is null. */
    public static final Object NULL = Null.NULL;

    private static final int MAX_DEPTH = 500;
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH + 1)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    public JsonObject {
        fields = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(fields));
    }

    /**
     * Returns a copy with the given field set. An empty optional becomes null. An enum constant becomes its name in
     * lower case, with dashes for underscores. Any other value that has no JSON type is written with {@code toString}.
     */
    public JsonObject with(String name, Object value) {
        SequencedMap<String, Object> more = new LinkedHashMap<>(fields);
        more.put(name, normalize(value));
        return new JsonObject(more);
    }

    private static Object normalize(Object value) {
        return switch (value) {
            case Optional<?> optional -> optional.map(JsonObject::normalize).orElse(NULL);
            case OptionalInt number -> number.isPresent() ? number.getAsInt() : NULL;
            case OptionalLong number -> number.isPresent() ? number.getAsLong() : NULL;
            case Enum<?> constant
            when !(value instanceof Null) ->
                constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
            default -> value;
        };
    }

    /** Returns a copy with the fields of {@code other} added. */
    public JsonObject withAll(JsonObject other) {
        SequencedMap<String, Object> more = new LinkedHashMap<>(fields);
        more.putAll(other.fields);
        return new JsonObject(more);
    }

    /** Returns a copy without the null fields. */
    public JsonObject withoutNulls() {
        SequencedMap<String, Object> rest = new LinkedHashMap<>(fields);
        rest.values().removeIf(Null.class::isInstance);
        return new JsonObject(rest);
    }

    /** Returns the value of an optional field. */
    public <T> Optional<T> get(String name, Class<T> type) {
        return Optional.ofNullable(fields.get(name)).map(value -> cast(name, value, type));
    }

    /** Returns the value of a required field. */
    public <T> T require(String name, Class<T> type) {
        return get(name, type).orElseThrow(() -> new IllegalArgumentException("missing field '" + name + "'"));
    }

    /** Returns the elements of an array field, or an empty list if the field is missing. */
    public <T> List<T> list(String name, Class<T> type) {
        List<?> list = cast(name, fields.getOrDefault(name, List.of()), List.class);
        return list.stream().map(element -> cast(name, element, type)).toList();
    }

    private static <T> T cast(String name, Object value, Class<T> type) {
        Object widened = type == Long.class && value instanceof Integer number ? Long.valueOf(number) : value;
        if (!type.isInstance(widened)) {
            throw new IllegalArgumentException("field '" + name + "' has the wrong type");
        }
        return type.cast(widened);
    }

    /** Returns a string field, or an empty string if the field is missing. */
    public String text(String name) {
        return fields.get(name) instanceof String text ? text : "";
    }

    /**
     * Decodes a base64 field; returns an empty array if the field is missing.
     *
     * @throws IllegalArgumentException if the value is not valid base64
     */
    public byte[] bytes(String name) {
        return Base64.getDecoder().decode(text(name));
    }

    /**
     * Returns a numeric field, or 0 if the field is missing. An unsigned value above {@code Long.MAX_VALUE} wraps
     * around to a negative number.
     *
     * @throws NumberFormatException if the value is a non-numeric string
     */
    public long number(String name) {
        return switch (fields.get(name)) {
            case Number number -> number.longValue();
            case String text -> text.startsWith("-") ? Long.parseLong(text) : Long.parseUnsignedLong(text);
            case null, default -> 0;
        };
    }

    /** Returns whether the field is present and true. */
    public boolean isTrue(String name) {
        return Boolean.TRUE.equals(fields.get(name));
    }

    /** Returns an object field, or an empty object if the field is missing. */
    public JsonObject object(String name) {
        return fields.get(name) instanceof JsonObject object ? object : EMPTY;
    }

    /** Returns the objects in an array field. */
    public List<JsonObject> objects(String name) {
        return elements(name, JsonObject.class);
    }

    /** Returns the strings in an array field. */
    public List<String> texts(String name) {
        return elements(name, String.class);
    }

    private <T> List<T> elements(String name, Class<T> type) {
        return fields.get(name) instanceof List<?> list
                ? list.stream().filter(type::isInstance).map(type::cast).toList()
                : List.of();
    }

    /**
     * Parses a JSON document.
     *
     * @throws IOException if the text is not a single JSON object
     */
    public static JsonObject parse(String text) throws IOException {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            parser.nextToken();
            JsonObject object = read(parser);
            if (parser.nextToken() != null) {
                throw new IOException("more than one JSON value");
            }
            return object;
        } catch (JacksonException e) {
            throw new IOException("invalid JSON: " + e.getOriginalMessage(), e);
        }
    }

    /** Reads the object that starts at the parser's current token, or throws a {@link JacksonException}. */
    public static JsonObject read(JsonParser parser) {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw new StreamReadException(parser, "expected an object");
        }
        SequencedMap<String, Object> fields = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            fields.put(name, value(parser));
        }
        return new JsonObject(fields).withoutNulls();
    }

    enum Null {
        NULL
    }

    private static Object value(JsonParser parser) {
        if (parser.streamReadContext().getNestingDepth() > MAX_DEPTH) {
            throw new StreamReadException(parser, "nested too deeply");
        }
        return switch (parser.currentToken()) {
            case START_OBJECT -> read(parser);
            case START_ARRAY -> {
                List<Object> elements = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    elements.add(value(parser));
                }
                yield elements;
            }
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getNumberValue();
            case VALUE_NULL -> Null.NULL;
            case null, default -> parser.getString();
        };
    }

    /** Returns the JSON text, escaped as in Go. */
    @Override
    public String toString() {
        return JsonStyle.GO.write(this);
    }

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
