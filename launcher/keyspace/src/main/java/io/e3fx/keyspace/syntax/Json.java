package io.e3fx.keyspace.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/** Validates JSON with Jackson. Reformatting changes only whitespace, so strings and numbers are preserved exactly. */
final class Json implements FormatRules {

    private static final int MAX_NUMBER_LENGTH = 10_000;
    private static final String INDENT = "  ";
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Formats.MAX_DEPTH + 1)
                    .maxStringLength(Formats.MAX_CHARACTERS)
                    .maxNameLength(Formats.MAX_CHARACTERS)
                    .maxNumberLength(MAX_NUMBER_LENGTH)
                    .build())
            .build();

    @Override
    public FormatCheck check(String value) {
        try (JsonParser in = FACTORY.createParser(ObjectReadContext.empty(), value)) {
            int depth = 0;
            int roots = 0;
            for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
                if (depth == 0 && ++roots > 1) {
                    return new FormatCheck.Invalid(
                            in.currentTokenLocation().getLineNr(),
                            in.currentTokenLocation().getColumnNr(),
                            "Unexpected content after the top-level value",
                            Optional.of(JsonMistake.TRAILING));
                }
                depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
                if (depth > Formats.MAX_DEPTH) {
                    return new FormatCheck.Unchecked(FormatCheck.Reason.TOO_DEEP);
                }
            }
            return roots == 1
                    ? new FormatCheck.Valid()
                    : new FormatCheck.Invalid(1, 1, "Expected a value", Optional.of(JsonMistake.VALUE));
        } catch (JacksonException failure) {
            return invalid(failure);
        }
    }

    static FormatCheck.Invalid invalid(JacksonException failure) {
        int line = failure.getLocation() == null ? 1 : failure.getLocation().getLineNr();
        int column = failure.getLocation() == null ? 1 : failure.getLocation().getColumnNr();
        return new FormatCheck.Invalid(
                Math.max(1, line),
                Math.max(1, column),
                message(failure.getOriginalMessage()),
                JsonMistake.of(failure.getOriginalMessage()));
    }

    /** Strips Jackson's hints for programmers from an error message. */
    private static String message(String original) {
        return original.replaceAll(" *(?:\\(start marker at .*?\\]\\)|\\(code \\d+[^)]*\\)|\\(from `[^)]*\\))", "")
                .replaceAll(" \\(not recognized as one since .*|: enable `.*", "")
                .replaceAll(" {2,}", " ")
                .strip();
    }

    @Override
    public List<Part> parts(String value) {
        List<Part> parts = new ArrayList<>();
        try (JsonParser in = FACTORY.createParser(ObjectReadContext.empty(), value)) {
            for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
                parts.add(
                        switch (token) {
                            case START_OBJECT -> new Part(Part.Kind.MAPPING);
                            case START_ARRAY -> new Part(Part.Kind.SEQUENCE);
                            case END_OBJECT, END_ARRAY -> new Part(Part.Kind.END);
                            case PROPERTY_NAME, VALUE_STRING -> new Part(Part.Kind.STRING, in.getString());
                            default -> new Part(Part.Kind.OTHER_SCALAR, in.getString());
                        });
            }
        }
        return parts;
    }

    @Override
    public Reformatted pretty(String value) {
        StringBuilder out = new StringBuilder(value.length() + value.length() / 4);
        int depth = 0;
        int at = 0;
        while (at < value.length()) {
            char c = value.charAt(at);
            switch (c) {
                case '"' -> {
                    int end = endOfString(value, at);
                    out.append(value, at, end);
                    at = end - 1;
                }
                case '{', '[' -> {
                    int close = nextNonBlank(value, at + 1);
                    out.append(c);
                    if (value.charAt(close) == '}' || value.charAt(close) == ']') {
                        out.append(value.charAt(close));
                        at = close;
                    } else {
                        newLine(out, value.substring(at + 1, close), ++depth);
                    }
                }
                case '}', ']' -> {
                    newLine(out, whitespaceBefore(value, at), --depth);
                    out.append(c);
                }
                case ',' -> {
                    out.append(c);
                    newLine(out, value.substring(at + 1, nextNonBlank(value, at + 1)), depth);
                }
                case ':' -> out.append(": ");
                case ' ', '\t', '\r', '\n' -> {}
                default -> out.append(c);
            }
            at++;
        }
        return new Reformatted.Done(out.toString());
    }

    @Override
    public Reformatted minify(String value) {
        StringBuilder out = new StringBuilder(value.length());
        int at = 0;
        while (at < value.length()) {
            char c = value.charAt(at);
            int end = c == '"' ? endOfString(value, at) : at + 1;
            if (!isBlank(c)) {
                out.append(value, at, end);
            }
            at = end;
        }
        return new Reformatted.Done(out.toString());
    }

    @Override
    public boolean isSame(String value, String other) {
        try (JsonParser in = FACTORY.createParser(ObjectReadContext.empty(), value);
                JsonParser second = FACTORY.createParser(ObjectReadContext.empty(), other)) {
            JsonToken token;
            do {
                token = in.nextToken();
                if (token != second.nextToken() || !Objects.equals(in.getString(), second.getString())) {
                    return false;
                }
            } while (token != null);
            return true;
        }
    }

    private static void newLine(StringBuilder out, String oldWhitespace, int depth) {
        out.append(FormatRules.blankLines(oldWhitespace)).append('\n').append(INDENT.repeat(depth));
    }

    private static String whitespaceBefore(String value, int end) {
        int start = end;
        while (isBlank(value.charAt(start - 1))) {
            start--;
        }
        return value.substring(start, end);
    }

    private static int endOfString(String value, int start) {
        int at = start + 1;
        while (value.charAt(at) != '"') {
            at += value.charAt(at) == '\\' ? 2 : 1;
        }
        return at + 1;
    }

    private static int nextNonBlank(String value, int start) {
        int at = start;
        while (isBlank(value.charAt(at))) {
            at++;
        }
        return at;
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\r' || c == '\n';
    }
}
