package io.e3fx.app.format;

import io.e3fx.keyspace.syntax.Formats;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/**
 * A JSON value and its place in the text that it was parsed from. Unlike a data model, it keeps duplicate names and the
 * spelling of numbers and strings. Immutable.
 *
 * <p>So {@code 1} and {@code 1.0} are different values.
 */
public final class JsonNode {

    /** A longer text is not parsed. This is also the limit of a formatted value, which deep nesting can inflate. */
    static final int MAX_CHARACTERS = Formats.MAX_CHARACTERS;

    /** The most values that a text may have. Each takes about 60 bytes, and all are parsed again after a keystroke. */
    static final int MAX_VALUES = 600_000;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(TokenStreamFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Formats.MAX_DEPTH)
                    .maxNameLength(MAX_CHARACTERS)
                    .build())
            .build();

    private final String source;
    private final String name;

    /** Where the field's name starts; equal to {@link #from} if this is not a field. */
    final int start;

    /** The value's range in the source. */
    final int from;

    final int to;

    private final List<JsonNode> children;
    private long hash;

    private JsonNode(String source, String name, int start, int from, int to, List<JsonNode> children) {
        this.source = source;
        this.name = name;
        this.start = start;
        this.from = from;
        this.to = to;
        this.children = children;
    }

    /** Parses an object or an array. Returns empty for anything else, and for JSON that is too deep or too large. */
    public static Optional<JsonNode> parse(String text) {
        int first = text.startsWith("\uFEFF") ? 1 : 0;
        while (first < text.length() && text.charAt(first) <= ' ') {
            first++;
        }
        boolean opens = text.startsWith("{", first) || text.startsWith("[", first);
        if (!opens || text.length() > MAX_CHARACTERS) {
            return Optional.empty();
        }
        char[] chars = text.toCharArray();
        if (chars[0] == '\uFEFF') {
            chars[0] = ' ';
        }
        try (JsonParser in = FACTORY.createParser(ObjectReadContext.empty(), chars)) {
            in.nextToken();
            JsonNode root = new Reader(text, in, first).read("", false);
            return in.nextToken() == null ? Optional.of(root) : Optional.empty();
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }

    /** The field's name without escapes; empty for the root and for an array's elements. */
    public String name() {
        return name;
    }

    /** The fields of an object, or the elements of an array. */
    public List<JsonNode> children() {
        return children;
    }

    public boolean isObject() {
        return source.charAt(from) == '{';
    }

    public boolean isArray() {
        return source.charAt(from) == '[';
    }

    public boolean isString() {
        return source.charAt(from) == '"';
    }

    /** Whether both are objects, or both are arrays. */
    boolean isContainerLike(JsonNode other) {
        return isObject() ? other.isObject() : isArray() && other.isArray();
    }

    String source() {
        return source;
    }

    /** The value as it is spelled in the source. */
    public String spelling() {
        return source.substring(from, to);
    }

    /** A string's content without escapes, or the spelling of any other value. */
    public String text() {
        if (!isString()) {
            return spelling();
        }
        String content = source.substring(from + 1, to - 1);
        if (content.indexOf('\\') < 0) {
            return content;
        }
        try (JsonParser in = FACTORY.createParser(ObjectReadContext.empty(), spelling())) {
            in.nextToken();
            return in.getString();
        }
    }

    /** The offset after the closing quote of the field's name. */
    int nameEnd() {
        return source.lastIndexOf('"', from - 1) + 1;
    }

    boolean isOneLine() {
        return source.indexOf('\n', from, to) < 0 && source.indexOf('\r', from, to) < 0;
    }

    boolean hasSpellingOf(JsonNode other) {
        return to - from == other.to - other.from && source.regionMatches(from, other.source, other.from, to - from);
    }

    /**
     * Whether the values differ at most in field order, spacing and escapes. Numbers must have the same spelling,
     * because some programs read {@code 1} and {@code 1.0} differently.
     */
    boolean hasDataOf(JsonNode other) {
        if (hasSpellingOf(other)) {
            return true;
        }
        if (!isContainerLike(other)) {
            return isString() && other.isString() && text().equals(other.text());
        }
        if (children.size() != other.children.size()) {
            return false;
        }
        int[] places = isObject()
                ? placesIn(other)
                : IntStream.range(0, children.size()).toArray();
        for (int i = 0; i < places.length; i++) {
            if (places[i] < 0 || !children.get(i).hasDataOf(other.children.get(places[i]))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns, for each child, the index of its counterpart in a container of the same kind, or -1. Fields are paired
     * by name, and duplicates in their order. Elements are paired by {@link ElementPairing#guessedPlaces}.
     */
    int[] placesIn(JsonNode other) {
        if (!isObject()) {
            return new ElementPairing(children, other.children).guessedPlaces();
        }
        int[] places = new int[children.size()];
        Arrays.fill(places, -1);
        pairFields(other, places);
        return places;
    }

    private void pairFields(JsonNode other, int[] places) {
        int same = 0;
        while (same < Math.min(places.length, other.children.size())
                && children.get(same).name.equals(other.children.get(same).name)) {
            places[same] = same;
            same++;
        }
        if (same == places.length) {
            return;
        }
        Map<String, Deque<Integer>> rest = new HashMap<>();
        for (int i = same; i < other.children.size(); i++) {
            rest.computeIfAbsent(other.children.get(i).name, _ -> new ArrayDeque<>(1))
                    .add(i);
        }
        for (int i = same; i < places.length; i++) {
            Deque<Integer> left = rest.get(children.get(i).name);
            places[i] = left == null || left.isEmpty() ? -1 : left.removeFirst();
        }
    }

    /** Equal data has equal hashes. They only align elements, and never decide that two are equal. */
    long dataHash() {
        if (hash == 0) {
            long sum = source.charAt(from);
            if (children.isEmpty() && !isObject() && !isArray()) {
                sum = mixed(sum) + text().hashCode();
            }
            for (JsonNode child : children) {
                sum = isObject()
                        ? sum + mixed(child.dataHash() + child.name.hashCode())
                        : mixed(sum) + child.dataHash();
            }
            hash = mixed(sum);
        }
        return hash;
    }

    private static long mixed(long bits) {
        long product = (bits + 1) * 0x9E3779B97F4A7C15L;
        return product ^ (product >>> 29);
    }

    /** Jackson validates the text and decodes the names. This class follows it through the text to get the offsets. */
    private static final class Reader {
        private final String text;
        private final JsonParser in;
        private int at;
        private int count;

        Reader(String text, JsonParser in, int first) {
            this.text = text;
            this.in = in;
            at = first;
        }

        /** Reads the value at the parser's current token. */
        JsonNode read(String name, boolean isField) {
            if (++count > MAX_VALUES) {
                throw new StreamReadException(in, "too many values");
            }
            int start = skipSeparators();
            if (isField) {
                skipString();
            }
            int from = skipSeparators();
            if (!in.currentToken().isStructStart()) {
                skipScalar();
                return new JsonNode(text, name, start, from, at, List.of());
            }
            at++;
            List<JsonNode> children = new ArrayList<>(4);
            for (JsonToken token = in.nextToken(); !token.isStructEnd(); token = in.nextToken()) {
                if (token == JsonToken.PROPERTY_NAME) {
                    String field = in.currentName();
                    in.nextToken();
                    children.add(read(field, true));
                } else {
                    children.add(read("", false));
                }
            }
            at = skipSeparators() + 1;
            return new JsonNode(text, name, start, from, at, Collections.unmodifiableList(children));
        }

        private int skipSeparators() {
            while (at < text.length() && isSeparator(text.charAt(at))) {
                at++;
            }
            return at;
        }

        private static boolean isSeparator(char c) {
            return c <= ' ' || c == ',' || c == ':';
        }

        private void skipScalar() {
            if (in.currentToken() == JsonToken.VALUE_STRING) {
                skipString();
                return;
            }
            while (at < text.length() && !isSeparator(text.charAt(at)) && "]}".indexOf(text.charAt(at)) < 0) {
                at++;
            }
        }

        /** Jackson has not read a string value yet, and reports later if it is unterminated. */
        private void skipString() {
            at++;
            while (at < text.length() && text.charAt(at) != '"') {
                at += text.charAt(at) == '\\' ? 2 : 1;
            }
            at++;
        }
    }
}
