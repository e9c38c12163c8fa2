package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.GoText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;

/**
 * Parses a body by the rules of Go's JSON library, as etcd does. Field names are case-insensitive, unknown fields are
 * skipped, the last duplicate wins (objects are merged), null counts as absent, invalid UTF-8 becomes U+FFFD, and text
 * after the first value is ignored. A value of the wrong type is rejected. Memory use is bounded by the body size.
 */
final class GoJson {
    /**
     * The nesting limit of Go's JSON parser. Names, strings and numbers need no limits of their own, because the body
     * size is limited.
     */
    private static final int MAX_DEPTH = 10_000;

    private static final TokenStreamFactory FACTORY = JsonFactory.builder()
            .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private GoJson() {}

    /** The input is not JSON, or does not have the expected structure. */
    static final class MismatchException extends Exception {
        MismatchException(String message) {
            super(message);
        }

        MismatchException(Exception cause) {
            super(cause);
        }
    }

    /** Consumes the value at the parser's current token. */
    @FunctionalInterface
    interface Field {
        void read(JsonParser parser) throws MismatchException;
    }

    /**
     * Reads an object.
     *
     * @param fields the handlers by field name; each is called for every occurrence of its field
     * @throws MismatchException if the body starts with neither a matching object nor null
     */
    static void read(byte[] body, Map<String, Field> fields) throws MismatchException {
        try (JsonParser parser = parser(body)) {
            if (parser.nextToken() == null) {
                throw new MismatchException("empty JSON input");
            }
            object(fields).read(parser);
        } catch (JacksonException e) {
            throw new MismatchException(e);
        }
    }

    /** Creates a parser without Jackson's default limits. */
    static JsonParser parser(byte[] body) {
        return FACTORY.createParser(ObjectReadContext.empty(), GoText.decoded(body));
    }

    static Field object(Map<String, Field> fields) {
        return parser -> {
            if (isNull(parser)) {
                return;
            }
            expect(parser, JsonToken.START_OBJECT);
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                Optional<Field> field = named(parser.currentName(), fields);
                parser.nextToken();
                if (field.isPresent()) {
                    field.get().read(parser);
                } else {
                    parser.skipChildren();
                }
            }
        };
    }

    /** Reads a string; ignores null. */
    static Field text(Consumer<String> consumer) {
        return parser -> {
            if (!isNull(parser)) {
                consumer.accept(readText(parser));
            }
        };
    }

    /** Reads a list of strings. A null list becomes an empty optional, and a null element an empty string. */
    static Field texts(Consumer<Optional<List<String>>> consumer) {
        return parser -> {
            if (isNull(parser)) {
                consumer.accept(Optional.empty());
                return;
            }
            expect(parser, JsonToken.START_ARRAY);
            List<String> texts = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                texts.add(isNull(parser) ? "" : readText(parser));
            }
            consumer.accept(Optional.of(texts));
        };
    }

    static boolean isNull(JsonParser parser) {
        return parser.currentToken() == JsonToken.VALUE_NULL;
    }

    private static String readText(JsonParser parser) throws MismatchException {
        expect(parser, JsonToken.VALUE_STRING);
        return GoText.replaceLoneSurrogates(parser.getString());
    }

    private static void expect(JsonParser parser, JsonToken token) throws MismatchException {
        if (parser.currentToken() != token) {
            throw new MismatchException(parser.currentToken() + " found, expected " + token);
        }
    }

    private static Optional<Field> named(String name, Map<String, Field> fields) {
        return fields.entrySet().stream()
                .filter(field -> equalsIgnoreCase(name, field.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /**
     * Compares field names ignoring case. As in Go, the Kelvin sign (U+212A) also matches k, and the long s (U+017F)
     * matches s.
     */
    static boolean equalsIgnoreCase(String name, String known) {
        if (name.length() != known.length()) {
            return false;
        }
        for (int i = 0; i < name.length(); i++) {
            if (lower(name.charAt(i)) != lower(known.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static char lower(char letter) {
        return switch (letter) {
            case '\u212a' -> 'k';
            case '\u017f' -> 's';
            default -> letter >= 'A' && letter <= 'Z' ? (char) (letter + ('a' - 'A')) : letter;
        };
    }
}
