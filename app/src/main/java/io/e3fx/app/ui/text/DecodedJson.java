package io.e3fx.app.ui.text;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A text with the escapes of its JSON strings decoded, and the way back to the source. A line counts as JSON if it has
 * only JSON's tokens. So drafts, diffs and JSON Lines are decoded too, but {@code dir="C:\new"} is not. Immutable.
 */
final class DecodedJson {
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";
    private static final String ESCAPE_LETTERS = "\"\\/bfnrt";

    /** Go escapes these characters in addition to those that JSON requires. */
    private static final String HTML = "<>&";

    private static final Pattern OUTSIDE_STRINGS =
            Pattern.compile("(?:[\\s\\uFEFF{}\\[\\]:,\\d.eE+-]++|true|false|null)*+");

    record Range(int from, int to) {}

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
            strings(source, from, to).orElse(List.of()).forEach(range -> content.set(range.from(), range.to()));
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

    /** Returns the content of each string in a line, or empty if the line is not JSON. */
    static Optional<List<Range>> strings(String source, int from, int to) {
        List<Range> strings = new ArrayList<>();
        Matcher outside = OUTSIDE_STRINGS.matcher(source);
        for (int at = from; outside.region(at, to).lookingAt() && outside.end() < to; ) {
            int start = outside.end() + 1;
            int end = source.charAt(start - 1) == '"' ? endOfString(source, start, to) : -1;
            if (end < 0) {
                return Optional.empty();
            }
            strings.add(new Range(start, end));
            at = end + 1;
        }
        return Optional.of(strings);
    }

    /** Returns the offset of the closing quote, or -1 if there is none or an escape is invalid. */
    private static int endOfString(String source, int start, int to) {
        for (int at = start; at < to; ) {
            char c = source.charAt(at);
            if (c == '"') {
                return at;
            }
            int length = c == '\\' ? escapeLength(source, at, to) : 1;
            if (length == 0) {
                return -1;
            }
            at += length;
        }
        return -1;
    }

    private static int escapeLength(String source, int at, int to) {
        if (at + 2 <= to && ESCAPE_LETTERS.indexOf(source.charAt(at + 1)) >= 0) {
            return 2;
        }
        boolean isUnicode = at + 6 <= to && source.charAt(at + 1) == 'u';
        for (int digit = at + 2; isUnicode && digit < at + 6; digit++) {
            isUnicode = HexFormat.isHexDigit(source.charAt(digit));
        }
        return isUnicode ? 6 : 0;
    }

    private String decode() {
        StringBuilder out = new StringBuilder(source.length());
        for (int at = 0; at < source.length(); ) {
            offsets[out.length()] = at;
            char c = source.charAt(at);
            int length = c == '\\' && content.get(at) ? escapeLength(source, at, source.length()) : 1;
            if (length > 1) {
                c = length == 2
                        ? ESCAPED.charAt(ESCAPE_LETTERS.indexOf(source.charAt(at + 1)))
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

    private String escaped(char c) {
        int known = c == '/' && !escapesSlash ? -1 : ESCAPED.indexOf(c);
        if (known >= 0) {
            return "\\" + ESCAPE_LETTERS.charAt(known);
        }
        boolean isEscaped = c < ' ' || (escapesHtml && HTML.indexOf(c) >= 0) || (escapesNonAscii && c > Byte.MAX_VALUE);
        return isEscaped ? "\\u" + HexFormat.of().toHexDigits(c) : String.valueOf(c);
    }
}
