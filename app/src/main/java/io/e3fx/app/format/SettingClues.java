package io.e3fx.app.format;

import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The words that a text must have to hold a setting. Looking for them is far cheaper than parsing the text. Immutable. */
final class SettingClues {

    /** The start of a name or a value, as far as every syntax spells it alike. */
    private static final Pattern CLUE = Pattern.compile("[\\p{L}\\p{N}_.-]*+");

    private final List<String> nameClues;
    private final String valueClue;
    private final String allCharacters;

    /** The value is empty if any will do. */
    SettingClues(List<String> names, String value) {
        nameClues = names.stream()
                .map(SettingClues::clue)
                .filter(clue -> !clue.isEmpty())
                .toList();
        // The value follows the last name, which must be known in full to find that place.
        boolean knowsLastName = !names.isEmpty()
                && !names.getLast().isEmpty()
                && clue(names.getLast()).equalsIgnoreCase(names.getLast());
        valueClue = knowsLastName ? clue(value) : "";
        allCharacters = String.join(".", nameClues) + "." + valueClue;
    }

    private static String clue(String text) {
        Matcher start = CLUE.matcher(text);
        return start.lookingAt() ? start.group().toLowerCase(Locale.ROOT) : "";
    }

    /** Whether the text has the names in their order and then the value, or has escapes that could spell them. */
    boolean areIn(String original) {
        if (maySpellWithEscapes(original)) {
            return true;
        }
        String text = original.toLowerCase(Locale.ROOT);
        int at = 0;
        for (String name : nameClues) {
            at = endOfWord(text, name, at);
            if (at < 0) {
                return false;
            }
        }
        for (int child = 1; child < nameClues.size(); child++) {
            if (!mayBeBelow(text, nameClues.get(child - 1), nameClues.get(child))) {
                return false;
            }
        }
        return valueClue.isEmpty() || mayHaveValue(text, at);
    }

    /** Whether an escape may stand for a character of a clue, or join two lines into one. */
    private boolean maySpellWithEscapes(String text) {
        for (int at = text.indexOf('\\'); at >= 0 && at + 1 < text.length(); at = text.indexOf('\\', at + 1)) {
            char kind = text.charAt(at + 1);
            if ("Ux\r\n".indexOf(kind) >= 0 || (kind == 'u' && isClueCharacter(text, at + 2))) {
                return true;
            }
        }
        return false;
    }

    private boolean isClueCharacter(String text, int digits) {
        try {
            return allCharacters.indexOf(Character.toLowerCase(HexFormat.fromHexDigits(text, digits, digits + 4))) >= 0;
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            // It is no escape, as in a Windows path.
            return false;
        }
    }

    private static boolean mayBeBelow(String text, String parent, String child) {
        for (int at = endOfWord(text, parent, 0); at >= 0; at = endOfWord(text, parent, at)) {
            int next = endOfWord(text, child, at);
            if (next < 0) {
                return false;
            }
            if (!endsBlockBefore(text, at - parent.length(), at, next)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the name opens an indented block of YAML that certainly ends before the offset. YAML is the slowest to parse. */
    private static boolean endsBlockBefore(String text, int nameStart, int nameEnd, int offset) {
        if (!text.startsWith(":\n", nameEnd) && !text.startsWith(":\r\n", nameEnd)) {
            return false;
        }
        int indent = nameStart - text.lastIndexOf('\n', nameStart) - 1;
        if (skip(text, nameStart - indent, " ") != nameStart) {
            return false;
        }
        int line = text.indexOf('\n', nameEnd) + 1;
        while (line > 0 && line < offset) {
            int first = skip(text, line, " ");
            if (first - line <= indent && isOfWord(text, first)) {
                return true;
            }
            int next = text.indexOf('\n', line) + 1;
            if (next > 0 && mayContinue(text, first, next)) {
                return false;
            }
            line = next;
        }
        return false;
    }

    /** Whether the line may leave a bracket or a quote open, after which indentation means nothing. */
    private static boolean mayContinue(String text, int from, int to) {
        int depth = 0;
        char quote = 0;
        for (int at = from; at < to; at++) {
            char c = text.charAt(at);
            if (c == '\\' || (c == '#' && (depth > 0 || quote != 0))) {
                return true;
            }
            if (quote != 0) {
                quote = c == quote ? 0 : quote;
            } else if (c == '"' || c == '\'') {
                quote = c;
            } else if (c == '[' || c == '{') {
                depth++;
            } else if (c == ']' || c == '}') {
                depth--;
            }
        }
        return depth != 0 || quote != 0;
    }

    private boolean mayHaveValue(String text, int firstNameEnd) {
        int at = firstNameEnd;
        if (endOfWord(text, valueClue, at) < 0) {
            return false;
        }
        while (at >= 0 && isBeforeOtherValue(text, at)) {
            at = endOfWord(text, nameClues.getLast(), at);
        }
        return at >= 0;
    }

    /** Whether the name that ends here is assigned a word that is not the wanted value. */
    private boolean isBeforeOtherValue(String text, int nameEnd) {
        int sign = skip(text, nameEnd, "\"' ");
        if (sign == text.length() || (text.charAt(sign) != ':' && text.charAt(sign) != '=')) {
            return false;
        }
        int start = skip(text, sign + 1, "\"' ");
        return isOfWord(text, start) && !isWordAt(text, valueClue, start);
    }

    private static int skip(String text, int from, String characters) {
        int at = from;
        while (at < text.length() && characters.indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        return at;
    }

    /** Returns the end of the word's next occurrence that is not part of a longer word, or -1. */
    private static int endOfWord(String text, String word, int from) {
        for (int at = text.indexOf(word, from); at >= 0; at = text.indexOf(word, at + 1)) {
            if (isWordAt(text, word, at)) {
                return at + word.length();
            }
        }
        return -1;
    }

    private static boolean isWordAt(String text, String word, int at) {
        return text.startsWith(word, at) && !isOfWord(text, at - 1) && !isOfWord(text, at + word.length());
    }

    private static boolean isOfWord(String text, int at) {
        return at >= 0 && at < text.length() && Character.isLetterOrDigit(text.charAt(at));
    }
}
