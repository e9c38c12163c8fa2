package io.e3fx.app.format;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Shortens values to one line, so that what distinguishes them remains. Stateless. */
public final class Excerpts {

    private static final int MAX_CHARS = 48;

    /** How many equal characters are kept before the first difference. */
    private static final int LEAD_CHARS = 16;

    /** Changes that are spread over more characters are reported without their number. */
    private static final int MAX_COUNTED_CHARS = 20_000;

    /** Fewer equal characters at the end of two cut excerpts may be equal by chance. */
    private static final int MIN_SHARED_CHARS = 6;

    private static final int MAX_EXACT_WORDS = 1_000;

    /** A word with the punctuation after it, so that adjacent changed words are one change. */
    private static final Pattern WORD = Pattern.compile("(?U)\\w+\\W*|\\W+");

    private Excerpts() {}

    /** The value as compact JSON with few escapes. A container is cut soon after the length of an excerpt. */
    static String of(Setting node) {
        StringBuilder out = new StringBuilder();
        append(node, out, MAX_CHARS);
        return out.toString();
    }

    /** The whole value for a table's cell. Outside JSON, the spelling of a container may include comments and other settings. */
    public static String cell(Setting node) {
        if (!node.isContainer() || node.syntax() == Syntax.JSON) {
            return node.text();
        }
        StringBuilder out = new StringBuilder();
        append(node, out, Integer.MAX_VALUE);
        return out.toString();
    }

    private static void append(Setting node, StringBuilder out, int maxChars) {
        if (!node.properties().isEmpty()) {
            out.append(visible(node.properties())).append(' ');
        }
        if (!node.isContainer()) {
            out.append(scalar(node));
            return;
        }
        out.append(node.isObject() ? '{' : '[');
        for (int i = 0; i < node.children().size() && out.length() <= maxChars; i++) {
            Setting child = node.children().get(i);
            out.append(i == 0 ? "" : ", ").append(node.isObject() ? quoted(child.name()) + ": " : "");
            append(child, out, maxChars);
        }
        out.append(node.isObject() ? '}' : ']');
    }

    private static String scalar(Setting node) {
        if (node.kind() == Setting.Kind.NULL) {
            return "null";
        }
        String text = node.text();
        boolean needsQuotes = node.isString() || text.isEmpty() || !text.strip().equals(text);
        return needsQuotes ? quoted(text) : visible(text);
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

    /** Whether the character is invisible, or only looks like a space. */
    public static boolean isInvisible(int c) {
        return Character.isISOControl(c)
                || Character.getType(c) == Character.FORMAT
                || (c != ' ' && Character.isSpaceChar(c));
    }

    /** Returns the part of the text in which it starts to differ from the other. */
    static String around(String text, String other) {
        int from = start(text, other);
        int to = boundary(text, Math.min(text.length(), from + MAX_CHARS));
        return (from > 0 ? "\u2026" : "") + text.substring(from, to) + (to < text.length() ? "\u2026" : "");
    }

    /** Returns only the words of an excerpt that differ from the other one. A word includes dots and dashes. */
    static String changedWords(String text, String other) {
        int from = commonPrefix(text, other);
        int to = from + changedLength(text.substring(from), other.substring(from));
        while (from > 0 && isOfWord(text.charAt(from - 1))) {
            from--;
        }
        while (to < text.length() && isOfWord(text.charAt(to))) {
            to++;
        }
        return omitted(text.substring(0, from)) + text.substring(from, to) + omitted(text.substring(to));
    }

    /** An ellipsis in place of one character, such as a quote, would only suggest that there is more. */
    private static String omitted(String text) {
        return text.length() > 1 ? "\u2026" : text;
    }

    /** Returns where the end that both excerpts share begins. They may have been cut at different places in it. */
    private static int changedLength(String text, String other) {
        boolean isCut = text.endsWith("\u2026") || other.endsWith("\u2026");
        for (int at = 0; at < text.length(); at++) {
            String end = text.substring(at);
            if (isCut ? continuesAlike(end, other) : other.endsWith(end)) {
                return at;
            }
        }
        return text.length();
    }

    private static boolean continuesAlike(String end, String other) {
        for (int at = 0; at < other.length(); at++) {
            int shared = Math.min(end.length(), other.length() - at) - 1;
            if (shared >= MIN_SHARED_CHARS && end.regionMatches(0, other, at, shared)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOfWord(char c) {
        return Character.isLetterOrDigit(c) || Character.isSurrogate(c) || ".-_".indexOf(c) >= 0;
    }

    /** Returns what differs after the end of the excerpts of two texts; empty if they show everything. */
    static Optional<ValueChange.Rest> rest(String before, String after) {
        int from = start(before, after);
        int same = commonPrefix(before, after);
        int oldEnd = before.length();
        int newEnd = after.length();
        while (Math.min(oldEnd, newEnd) > same && before.charAt(oldEnd - 1) == after.charAt(newEnd - 1)) {
            oldEnd--;
            newEnd--;
        }
        if (Math.max(oldEnd, newEnd) <= from + MAX_CHARS) {
            return Optional.empty();
        }
        if (Math.max(oldEnd, newEnd) - from > MAX_COUNTED_CHARS) {
            return Optional.of(new ValueChange.Rest(0));
        }
        List<String> old = words(before.substring(from, oldEnd));
        List<String> now = words(after.substring(from, newEnd));
        int oldShown = shownWords(old);
        int newShown = shownWords(now);
        long count = ValueLines.hunks(old, now, MAX_EXACT_WORDS).stream()
                .skip(1)
                .filter(hunk -> hunk.to() > oldShown || hunk.newTo() > newShown)
                .count();
        return Optional.of(new ValueChange.Rest((int) count));
    }

    private static List<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).toList();
    }

    private static int shownWords(List<String> words) {
        int chars = 0;
        for (int i = 0; i < words.size(); i++) {
            chars += words.get(i).length();
            if (chars > MAX_CHARS) {
                return i;
            }
        }
        return words.size();
    }

    private static int commonPrefix(String text, String other) {
        int same = 0;
        while (same < Math.min(text.length(), other.length()) && text.charAt(same) == other.charAt(same)) {
            same++;
        }
        return same;
    }

    private static int start(String text, String other) {
        int same = commonPrefix(text, other);
        return same < MAX_CHARS - LEAD_CHARS || Math.max(text.length(), other.length()) <= MAX_CHARS
                ? 0
                : boundary(text, same - LEAD_CHARS);
    }

    private static int boundary(String text, int offset) {
        return offset > 0 && offset < text.length() && Character.isLowSurrogate(text.charAt(offset))
                ? offset - 1
                : offset;
    }
}
