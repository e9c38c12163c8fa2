package io.e3fx.app.format;

import java.util.HexFormat;

/** Shortens values to one line, so that what distinguishes them remains. Stateless. */
final class Excerpts {

    private static final int MAX_CHARS = 48;

    /** How many equal characters are kept before the first difference. */
    private static final int LEAD_CHARS = 16;

    private Excerpts() {}

    /** The value as compact JSON with few escapes. A container is cut soon after the length of an excerpt. */
    static String of(JsonNode node) {
        StringBuilder out = new StringBuilder();
        append(node, out);
        return out.toString();
    }

    private static void append(JsonNode node, StringBuilder out) {
        if (!node.isObject() && !node.isArray()) {
            out.append(node.isString() ? quoted(node.text()) : node.text());
            return;
        }
        out.append(node.isObject() ? '{' : '[');
        for (int i = 0; i < node.children().size() && out.length() <= MAX_CHARS; i++) {
            JsonNode child = node.children().get(i);
            out.append(i == 0 ? "" : ", ").append(node.isObject() ? quoted(child.name()) + ": " : "");
            append(child, out);
        }
        out.append(node.isObject() ? '}' : ']');
    }

    static String quoted(String text) {
        return '"' + visible(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
    }

    /** Escapes the characters that would be invisible, look like a space, or break the line. */
    static String visible(String text) {
        StringBuilder out = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int known = "\n\r\t".indexOf(c);
            if (known >= 0) {
                out.append('\\').append("nrt".charAt(known));
            } else if (isInvisible(c)) {
                out.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                out.append(c);
            }
        }
        return out.toString();
    }

    private static boolean isInvisible(char c) {
        return Character.isISOControl(c)
                || Character.getType(c) == Character.FORMAT
                || (c != ' ' && Character.isSpaceChar(c));
    }

    /** Returns the part of the text in which it starts to differ from the other. */
    static String around(String text, String other) {
        int same = 0;
        while (same < Math.min(text.length(), other.length()) && text.charAt(same) == other.charAt(same)) {
            same++;
        }
        int from = same < MAX_CHARS - LEAD_CHARS || Math.max(text.length(), other.length()) <= MAX_CHARS
                ? 0
                : boundary(text, same - LEAD_CHARS);
        int to = boundary(text, Math.min(text.length(), from + MAX_CHARS));
        return (from > 0 ? "\u2026" : "") + text.substring(from, to) + (to < text.length() ? "\u2026" : "");
    }

    private static int boundary(String text, int offset) {
        return offset > 0 && offset < text.length() && Character.isLowSurrogate(text.charAt(offset))
                ? offset - 1
                : offset;
    }
}
