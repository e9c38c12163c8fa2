package io.e3fx.app.ui.text;

import io.e3fx.app.format.JsonStrings;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A text with the escapes of its JSON strings decoded, and the way back to the source. {@link JsonStrings} decides
 * which lines are JSON. Immutable.
 */
final class DecodedJson {
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    /** Go escapes these characters in addition to those that JSON requires. */
    private static final String HTML = "<>&";

    private final String source;
    private final String text;

    /** The offset in the source of each offset in the text, including its end. */
    private final int[] offsets;

    /** The offsets in the source that are between the quotes of a string, in lines that have an escape. */
    private final BitSet content = new BitSet();

    /** The offsets in the source at which a cut would split an escape, or the two escapes of a surrogate pair. */
    private final BitSet insideEscape = new BitSet();

    private boolean escapesSlash;
    private boolean escapesHtml;
    private boolean escapesNonAscii;

    private DecodedJson(String source) {
        this.source = source;
        for (int at = source.indexOf('\\'); at >= 0; ) {
            int from = source.lastIndexOf('\n', at) + 1;
            int newline = source.indexOf('\n', at);
            int to = newline < 0 ? source.length() : newline;
            JsonStrings.inLine(source, from, to)
                    .orElse(List.of())
                    .forEach(range -> content.set(range.from(), range.to()));
            at = source.indexOf('\\', to);
        }
        offsets = new int[content.isEmpty() ? 0 : source.length() + 1];
        text = content.isEmpty() ? source : decode();
    }

    /** Returns empty if there is nothing to decode. That is quick for a text without a backslash. */
    static Optional<DecodedJson> of(String source) {
        if (source.indexOf('\\') < 0) {
            return Optional.empty();
        }
        var json = new DecodedJson(source);
        return json.content.isEmpty() ? Optional.empty() : Optional.of(json);
    }

    private String decode() {
        StringBuilder out = new StringBuilder(source.length());
        for (int at = 0; at < source.length(); ) {
            offsets[out.length()] = at;
            char c = source.charAt(at);
            int length = c == '\\' && content.get(at) ? JsonStrings.escapeLength(source, at, source.length()) : 1;
            if (length > 1) {
                c = length == 2
                        ? ESCAPED.charAt(JsonStrings.ESCAPE_LETTERS.indexOf(source.charAt(at + 1)))
                        : (char) HexFormat.fromHexDigits(source, at + 2, at + 6);
                insideEscape.set(Character.isSurrogatePair(out.charAt(out.length() - 1), c) ? at : at + 1, at + length);
                escapesSlash |= c == '/';
                escapesHtml |= HTML.indexOf(c) >= 0;
                // Encoders that leave other characters as they are still escape the line and paragraph separators.
                escapesNonAscii |= c > Byte.MAX_VALUE && c != '\u2028' && c != '\u2029';
            }
            out.append(c);
            at += length;
        }
        offsets[out.length()] = source.length();
        return out.toString();
    }

    String text() {
        return text;
    }

    /** Returns the offset in the source of an offset in {@link #text}. */
    int sourceOffset(int offset) {
        return offsets[offset];
    }

    /** Whether this range of the source starts or ends inside an escape. */
    boolean splitsEscape(int from, int to) {
        return insideEscape.get(from) || insideEscape.get(to);
    }

    /**
     * Escapes text that replaces a range of the source, in the source's style. If the range extends beyond one string,
     * the quotes of the replacement delimit strings. Returns empty if the range also has an escaped quote, because it
     * is then unknown which of the replacement's quotes do.
     */
    Optional<String> escaped(String replacement, int from, int to, JsonPositions positions) {
        boolean isInString = content.get(from, to).cardinality() == to - from;
        if (!isInString
                && replacement.contains("\"")
                && source.substring(from, to).contains("\\\"")) {
            return Optional.empty();
        }
        StringBuilder out = new StringBuilder();
        boolean isQuoted = positions.isInString(from);
        for (int i = 0; i < replacement.length(); i++) {
            char c = replacement.charAt(i);
            boolean isDelimiter = c == '"' && !isInString;
            isQuoted ^= isDelimiter;
            out.append(isQuoted && !isDelimiter ? escaped(c) : c);
        }
        return Optional.of(out.toString());
    }

    /** Escapes only what a JSON string cannot contain. */
    static String withRequiredEscapes(String text) {
        DecodedJson plain = new DecodedJson("");
        return text.chars().mapToObj(c -> plain.escaped((char) c)).collect(Collectors.joining());
    }

    private String escaped(char c) {
        int known = c == '/' && !escapesSlash ? -1 : ESCAPED.indexOf(c);
        if (known >= 0) {
            return "\\" + JsonStrings.ESCAPE_LETTERS.charAt(known);
        }
        boolean isEscaped = c < ' ' || (escapesHtml && HTML.indexOf(c) >= 0) || (escapesNonAscii && c > Byte.MAX_VALUE);
        return isEscaped ? "\\u" + HexFormat.of().toHexDigits(c) : String.valueOf(c);
    }
}
