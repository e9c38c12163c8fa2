package io.e3fx.keyspace.syntax;

import java.util.regex.Pattern;

/** The text format of a value. */
public enum Format {
    JSON,
    YAML,
    XML,
    /**
     * Name-value lines, as in .env, INI, TOML, properties and unit files. Not validated, because there are too many
     * dialects.
     */
    SETTINGS,
    PLAIN;

    /** The number of lines sampled to detect the format of a long value. */
    private static final int MAX_SAMPLED_LINES = 200;

    /** The number of characters sampled per line; none of the patterns needs more. */
    private static final int MAX_SAMPLED_CHARS = 200;

    private static final Pattern YAML_LINE = Pattern.compile("(- .*|-|(- )*[^\\s:#\\[{&*!|>%@`][^:#]*:(\\s.*)?)");
    private static final Pattern SETTING = Pattern.compile("\\[.*]\\s*|(export\\s+)?[^\\s=:]+\\s*=.*");

    /** Matches a start that is unmistakably JSON, even if the rest is invalid. */
    private static final Pattern JSON_START = Pattern.compile("[\\[\\s]*+\\{\\s*+\"[^\"\\n]*+\"\\s*+:");

    /**
     * Detects text that only resembles JSON: JSON Lines, templates and JSON with comments. The matched sequences are
     * rare in plain JSON.
     */
    private static final Pattern JSON_DIALECT = Pattern.compile("\\n\\{|\\s//|/\\*|\\$\\{|\\{\\{|\\{%");

    /**
     * A path such as {@code /pay/*} in a string does not begin a comment. An unclosed string matches too, or each of its
     * escaped quotes would start another search.
     */
    private static final Pattern JSON_STRING = Pattern.compile("\"(?:[^\"\\\\\\n]++|\\\\.)*+\"?");

    /**
     * Detects the format, defaulting to plain text. A value with syntax errors is recognized only if it begins
     * unmistakably, for example with an XML declaration. A single number, word or sentence is plain text.
     */
    public static Format of(String value) {
        Format seen = guess(value);
        boolean isConfirmed = switch (seen) {
            case YAML -> isWellFormed(seen, value);
            case XML -> value.stripLeading().startsWith("<?xml") || isWellFormed(seen, value);
            case JSON, SETTINGS, PLAIN -> true;
        };
        return isConfirmed ? seen : PLAIN;
    }

    /** Guesses the format without parsing YAML or XML. This is fast, but may be wrong about those two. */
    public static Format guess(String value) {
        String text = value.strip();
        if (text.isEmpty()) {
            return PLAIN;
        }
        Format candidate = ofFirstCharacter(text.charAt(0));
        boolean isPlausible = switch (candidate) {
            case JSON -> isDefinitelyJson(text) || isWellFormed(candidate, value);
            case XML -> text.endsWith(">");
            case YAML -> isMostly(YAML_LINE, text);
            case SETTINGS, PLAIN -> false;
        };
        if (isPlausible) {
            return candidate;
        }
        return isMostly(SETTING, text) && !text.startsWith("#!") ? SETTINGS : PLAIN;
    }

    /**
     * Detects the format of an edited value. A value that an edit made invalid retains its format.
     *
     * @param before the format before the edit
     */
    public static Format of(String value, Format before) {
        Format now = of(value);
        String text = value.strip();
        if (now != PLAIN || text.isEmpty()) {
            return now;
        }
        char first = text.charAt(0);
        char last = text.charAt(text.length() - 1);
        boolean isStillPlausible = switch (before) {
            case JSON -> ofFirstCharacter(first) == JSON || last == '}' || last == ']';
            case XML -> ofFirstCharacter(first) == XML || last == '>';
            case YAML -> ofFirstCharacter(first) == JSON || isMostly(YAML_LINE, text);
            case SETTINGS, PLAIN -> false;
        };
        return isStillPlausible ? before : PLAIN;
    }

    private static Format ofFirstCharacter(char first) {
        return switch (first) {
            case '{', '[' -> JSON;
            case '<' -> XML;
            default -> YAML;
        };
    }

    private static boolean isDefinitelyJson(String text) {
        char last = text.charAt(text.length() - 1);
        return (last == '}' || last == ']') && startsLikeJson(text);
    }

    /** Whether the text is meant to be JSON, although its end may be missing. */
    public static boolean startsLikeJson(String text) {
        return JSON_START.matcher(text).lookingAt()
                && !JSON_DIALECT
                        .matcher(JSON_STRING.matcher(text).replaceAll("\"\""))
                        .find();
    }

    private static boolean isWellFormed(Format format, String value) {
        return !(Formats.checkSyntax(format, value) instanceof FormatCheck.Invalid);
    }

    /** Whether most unindented lines match the pattern, ignoring comments and document markers. */
    private static boolean isMostly(Pattern pattern, String text) {
        long[] count = new long[2];
        text.lines()
                .filter(line -> !line.isBlank() && !Character.isWhitespace(line.charAt(0)))
                .filter(line -> "#;".indexOf(line.charAt(0)) < 0 && !line.startsWith("---"))
                .limit(MAX_SAMPLED_LINES)
                .map(line -> line.substring(0, Math.min(line.length(), MAX_SAMPLED_CHARS)))
                .forEach(line -> count[pattern.matcher(line).matches() ? 1 : 0]++);
        return count[1] > count[0] && text.indexOf('\n') >= 0;
    }
}
