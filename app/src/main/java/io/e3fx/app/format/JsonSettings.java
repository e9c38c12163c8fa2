package io.e3fx.app.format;

import io.e3fx.app.format.Setting.Kind;
import io.e3fx.app.format.Setting.Name;
import io.e3fx.keyspace.syntax.Formats;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** Reads the settings of JSON. Jackson validates and decodes the text, and this class follows it to get the offsets. */
public final class JsonSettings {

    private static final JsonFactory STRICT = JsonFactory.builder()
            .disable(TokenStreamFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Formats.MAX_DEPTH)
                    .maxNameLength(Setting.MAX_CHARACTERS)
                    .build())
            .build();

    private static final JsonFactory COMMENTED = STRICT.rebuild()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_YAML_COMMENTS)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .build();

    private final Setting.Source source;
    private final String text;
    private int at;
    private int count;
    private boolean hasComment;

    private JsonSettings(String text) {
        this.text = text;
        source = new Setting.Source(text, Syntax.JSON);
        at = text.startsWith("\uFEFF") ? 1 : 0;
    }

    /** Parses an object or an array of strict JSON. Returns empty for anything else, and if it is too deep or too large. */
    public static Optional<Setting> parse(String text) {
        return new JsonSettings(text).read(STRICT);
    }

    /** Like {@link #parse}, but also accepts comments, and trailing commas in a text that has comments. */
    static Optional<Setting> parseWithComments(String text) {
        return parse(text).or(() -> {
            JsonSettings reader = new JsonSettings(text);
            return reader.read(COMMENTED).filter(_ -> reader.hasComment);
        });
    }

    /** Whether the text of a root has comments. */
    static boolean hasComments(Setting root) {
        JsonSettings reader = new JsonSettings(root.source());
        while (reader.skipSeparators() < reader.text.length() && !reader.hasComment) {
            if (reader.text.charAt(reader.at) == '"') {
                reader.skipString();
            } else {
                reader.at++;
            }
        }
        return reader.hasComment;
    }

    private Optional<Setting> read(JsonFactory factory) {
        int first = skipSeparators();
        boolean opens = text.startsWith("{", first) || text.startsWith("[", first);
        if (!opens || text.length() > Setting.MAX_CHARACTERS) {
            return Optional.empty();
        }
        char[] chars = text.toCharArray();
        if (chars[0] == '\uFEFF') {
            chars[0] = ' ';
        }
        try (JsonParser in = factory.createParser(ObjectReadContext.empty(), chars)) {
            in.nextToken();
            Setting root = read(in, Name.none(first));
            skipSeparators();
            return in.nextToken() == null ? Optional.of(root) : Optional.empty();
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }

    /** Reads the value at the parser's current token. */
    private Setting read(JsonParser in, Name name) {
        if (++count > Setting.MAX_VALUES) {
            throw new StreamReadException(in, "too many values");
        }
        int from = skipSeparators();
        Kind kind = kind(in.currentToken());
        if (kind == Kind.STRING) {
            boolean hasEscape = skipString();
            return Setting.scalar(source, kind, name, from, at, hasEscape ? in.getString() : null);
        }
        if (!in.currentToken().isStructStart()) {
            while (at < text.length() && !isSeparator(text.charAt(at)) && "]}/#".indexOf(text.charAt(at)) < 0) {
                at++;
            }
            return Setting.scalar(source, kind, name, from, at, null);
        }
        at++;
        List<Setting> children = new ArrayList<>(4);
        for (JsonToken token = in.nextToken(); !token.isStructEnd(); token = in.nextToken()) {
            int start = skipSeparators();
            if (token == JsonToken.PROPERTY_NAME) {
                skipString();
                Name field = new Name(in.currentName(), start, at);
                in.nextToken();
                children.add(read(in, field));
            } else {
                children.add(read(in, Name.none(start)));
            }
        }
        at = skipSeparators() + 1;
        return Setting.container(source, kind, name, from, at, children);
    }

    private static Kind kind(JsonToken token) {
        return switch (token) {
            case START_OBJECT -> Kind.OBJECT;
            case START_ARRAY -> Kind.ARRAY;
            case VALUE_STRING -> Kind.STRING;
            case VALUE_TRUE, VALUE_FALSE -> Kind.BOOLEAN;
            case VALUE_NULL -> Kind.NULL;
            default -> Kind.NUMBER;
        };
    }

    /** Also skips comments, which the strict parser rejects. */
    private int skipSeparators() {
        while (at < text.length()) {
            char c = text.charAt(at);
            if (isSeparator(c)) {
                at++;
            } else if (c == '#' || (c == '/' && (text.startsWith("//", at) || text.startsWith("/*", at)))) {
                skipComment();
            } else {
                break;
            }
        }
        return at;
    }

    private void skipComment() {
        hasComment = true;
        if (text.startsWith("/*", at)) {
            int end = text.indexOf("*/", at + 2);
            at = end < 0 ? text.length() : end + 2;
            return;
        }
        while (at < text.length() && text.charAt(at) != '\n' && text.charAt(at) != '\r') {
            at++;
        }
    }

    private static boolean isSeparator(char c) {
        return c <= ' ' || c == ',' || c == ':';
    }

    /** Returns whether the string has an escape. Jackson has not read a value yet, and reports later if it is unterminated. */
    private boolean skipString() {
        boolean hasEscape = false;
        for (at++; at < text.length() && text.charAt(at) != '"'; at++) {
            if (text.charAt(at) == '\\') {
                hasEscape = true;
                at++;
            }
        }
        at++;
        return hasEscape;
    }
}
