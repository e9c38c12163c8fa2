package io.e3fx.node.config;

import java.util.Collection;
import java.util.stream.Collectors;

/** Formats user input for error messages. */
final class FlagTexts {
    private FlagTexts() {}

    /** Quotes and escapes the text. */
    static String quote(String text) {
        return '"' + onOneLine(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
    }

    /** Escapes control characters, so that the text cannot break the line or send escape sequences to a terminal. */
    static String onOneLine(String text) {
        return text.codePoints()
                .mapToObj(c -> switch (c) {
                    case '\n' -> "\\n";
                    case '\r' -> "\\r";
                    case '\t' -> "\\t";
                    default -> Character.isISOControl(c) ? "\\u%04x".formatted(c) : Character.toString(c);
                })
                .collect(Collectors.joining());
    }

    /** Joins URLs with commas, as in a flag value. */
    static String list(Collection<NodeUrl> urls) {
        return urls.stream().map(NodeUrl::text).collect(Collectors.joining(","));
    }
}
