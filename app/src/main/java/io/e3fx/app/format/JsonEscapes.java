package io.e3fx.app.format;

import io.e3fx.app.format.JsonStrings.Range;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/**
 * The Unicode escapes of a JSON text, such as Python and PHP write for Chinese. It lets the text be read and edited as
 * characters, and stored with only the edited bytes changed. Escapes of ASCII and invisible characters stay as they
 * are. Immutable.
 */
public final class JsonEscapes {

    private static final int ESCAPE_CHARS = 6;
    private static final Pattern UPPER_CASE = Pattern.compile("\\\\u\\d{0,3}[A-F]");

    /** Whitespace and comments, and then a container or a string. */
    private static final Pattern JSON_START =
            Pattern.compile("(?:[\\x00- \\uFEFF]++|(?://|#)[^\\n]*+|/\\*(?s:.*?)\\*/){0,1000}+[{\\[\"]");

    private final HexFormat digits;
    private final List<String> stored;
    private final List<String> shown;
    private final boolean isAscii;

    /** Whether escaping the shown text gives the stored one, so that an edit needs no comparison with it. */
    private final boolean isUniform;

    private JsonEscapes(String text) {
        digits = UPPER_CASE.matcher(text).find() ? HexFormat.of().withUpperCase() : HexFormat.of();
        stored = contents(text, JsonStrings.in(text));
        shown = stored.stream().map(JsonEscapes::decoded).toList();
        isAscii = stored.stream().allMatch(JsonEscapes::isAscii);
        isUniform = shown.stream().map(this::escaped).toList().equals(stored);
    }

    /** Returns empty if {@link #readable} would not change the text. */
    public static Optional<JsonEscapes> of(String text) {
        if (!isCandidate(text)) {
            return Optional.empty();
        }
        return Optional.of(new JsonEscapes(text)).filter(found -> !found.shown.equals(found.stored));
    }

    /** Returns the escapes if all the texts spell every character alike, so that their readable parts can be combined. */
    static Optional<JsonEscapes> sharedBy(List<String> texts) {
        return texts.stream()
                .flatMap(text -> of(text).stream())
                .findFirst()
                .filter(first -> first.isUniform)
                .filter(first -> texts.stream()
                        .allMatch(text -> first.store(readable(text)).equals(text)));
    }

    /** Whether the text starts like JSON and may have a Unicode escape. Does not parse it. */
    public static boolean isCandidate(String text) {
        return startsLikeJson(text) && text.contains("\\u");
    }

    private static boolean startsLikeJson(String text) {
        return JSON_START.matcher(text).lookingAt();
    }

    /** Returns JSON with characters in place of their escapes, and any other text as it is. */
    public static String readable(String text) {
        if (!isCandidate(text)) {
            return text;
        }
        List<Range> strings = JsonStrings.in(text);
        return replaced(
                text,
                strings,
                strings.stream().map(string -> decoded(string.in(text))).toList());
    }

    /**
     * Reverses {@link #readable} for an edited text. A character that was not edited keeps its spelling, and a new one
     * is spelled like the others. What is not JSON stays as it was typed.
     */
    public String store(String edited) {
        List<Range> strings = JsonStrings.in(edited);
        List<String> typed = contents(edited, strings);
        // A stray character before the JSON does not make it another value.
        boolean isReplaced = !startsLikeJson(edited) && Collections.disjoint(Set.copyOf(shown), typed);
        if (isReplaced) {
            return edited;
        }
        List<String> spelled = isUniform
                ? typed.stream().map(this::escaped).toList()
                : respelled(stored, shown, typed, this::storeString);
        return replaced(edited, strings, spelled);
    }

    private String storeString(String old, String typed) {
        boolean hasOwnStyle = !isAscii(decoded(old));
        boolean escapes = hasOwnStyle ? isAscii(old) : isAscii;
        List<String> before = characters(old);
        List<String> readable = before.stream().map(JsonEscapes::decoded).toList();
        return String.join(
                "", respelled(before, readable, characters(typed), (_, added) -> escapes ? escaped(added) : added));
    }

    /**
     * Gives the unchanged parts their stored spelling.
     *
     * @param changed spells any other part. It receives the stored part in that place, which may be empty, and the typed one
     */
    private static List<String> respelled(
            List<String> stored, List<String> shown, List<String> typed, BiFunction<String, String, String> changed) {
        List<String> parts = new ArrayList<>(typed.size());
        int at = 0;
        for (ValueLines.Hunk hunk : ValueLines.hunks(shown, typed)) {
            parts.addAll(stored.subList(at, hunk.from()));
            List<String> removed = hunk.before(stored);
            List<String> added = hunk.after(typed);
            for (int i = 0; i < added.size(); i++) {
                parts.add(changed.apply(i < removed.size() ? removed.get(i) : "", added.get(i)));
            }
            at = hunk.to();
        }
        parts.addAll(stored.subList(at, stored.size()));
        return parts;
    }

    private static List<String> contents(String text, List<Range> strings) {
        return strings.stream().map(string -> string.in(text)).toList();
    }

    private static String replaced(String text, List<Range> strings, List<String> contents) {
        StringBuilder out = new StringBuilder(text.length());
        int at = 0;
        for (int i = 0; i < strings.size(); i++) {
            out.append(text, at, strings.get(i).from()).append(contents.get(i));
            at = strings.get(i).to();
        }
        return out.append(text, at, text.length()).toString();
    }

    private static boolean isAscii(String content) {
        return content.chars().allMatch(c -> c <= Byte.MAX_VALUE);
    }

    private String escaped(String content) {
        StringBuilder out = new StringBuilder(content.length());
        for (int at = 0; at < content.length(); at++) {
            char c = content.charAt(at);
            if (c > Byte.MAX_VALUE) {
                out.append("\\u").append(digits.toHexDigits(c));
            } else {
                out.append(c);
            }
        }
        return out.toString();
    }

    private static String decoded(String content) {
        if (!content.contains("\\u")) {
            return content;
        }
        StringBuilder out = new StringBuilder(content.length());
        for (int at = 0; at < content.length(); ) {
            int end = endOfCharacter(content, at);
            int codePoint = escapedCodePoint(content, at);
            if (isReadable(codePoint)) {
                out.appendCodePoint(codePoint);
            } else {
                out.append(content, at, end);
            }
            at = end;
        }
        return out.toString();
    }

    /** Splits a string's content into the spellings of its code points. */
    private static List<String> characters(String content) {
        List<String> characters = new ArrayList<>();
        for (int at = 0; at < content.length(); at += characters.getLast().length()) {
            characters.add(content.substring(at, endOfCharacter(content, at)));
        }
        return characters;
    }

    private static int endOfCharacter(String content, int at) {
        if (content.startsWith("\\u", at)) {
            return at + ESCAPE_CHARS * Character.charCount(escapedCodePoint(content, at));
        }
        return at + (content.charAt(at) == '\\' ? 2 : Character.charCount(content.codePointAt(at)));
    }

    /** Returns what the Unicode escape or pair of escapes at this offset stands for, or 0 if there is none. */
    private static int escapedCodePoint(String content, int at) {
        char first = escapedChar(content, at);
        if (!Character.isHighSurrogate(first)) {
            return first;
        }
        char second = escapedChar(content, at + ESCAPE_CHARS);
        return Character.isLowSurrogate(second) ? Character.toCodePoint(first, second) : first;
    }

    private static char escapedChar(String content, int at) {
        return content.startsWith("\\u", at) ? (char) HexFormat.fromHexDigits(content, at + 2, at + ESCAPE_CHARS) : 0;
    }

    private static boolean isReadable(int codePoint) {
        if (codePoint <= Byte.MAX_VALUE || Excerpts.isInvisible(codePoint)) {
            return false;
        }
        return switch (Character.getType(codePoint)) {
            case Character.SURROGATE, Character.PRIVATE_USE, Character.UNASSIGNED -> false;
            default -> true;
        };
    }
}
