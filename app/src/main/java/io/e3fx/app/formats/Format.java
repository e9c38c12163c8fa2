package io.e3fx.app.formats;

import java.util.regex.Pattern;

/** What a value is written in. */
public enum Format {
    JSON,
    YAML,
    XML,
    /** Lines of names and values, as in .env, INI, TOML, properties and units: so many dialects that none is held to rules. */
    SETTINGS,
    PLAIN;

    /** So many lines tell what a long value is written in. */
    private static final int LINES_LOOKED_AT = 200;

    /** Of a longer line only this much is looked at: no expression here needs more. */
    private static final int CHARACTERS_LOOKED_AT = 200;

    private static final Pattern YAML_LINE = Pattern.compile("(- .*|-|(- )*[^\\s:#\\[{&*!|>%@`][^:#]*:(\\s.*)?)");
    private static final Pattern SETTING = Pattern.compile("\\[.*]\\s*|(export\\s+)?[^\\s=:]+\\s*=.*");

    /** What is JSON beyond doubt, though it may be broken. */
    private static final Pattern JSON_START = Pattern.compile("[\\[\\s]*+\\{\\s*+\"[^\"\\n]*+\"\\s*+:");

    /** What stands in JSON lines, in templates and in JSON with comments, and hardly ever in JSON. */
    private static final Pattern JSON_DIALECT = Pattern.compile("\\n\\{|\\s//|/\\*|\\$\\{|\\{\\{|\\{%");

    /**
     * What the value is written in. It is plain when in doubt: what breaks the rules of a format is told to be of it only
     * where it begins as nothing else does. A number, a word or a sentence alone is plain.
     */
    public static Format of(String value) {
        Format seen = atFirstSight(value);
        boolean isSo = switch (seen) {
            case YAML -> isRight(seen, value);
            case XML -> value.stripLeading().startsWith("<?xml") || isRight(seen, value);
            case JSON, SETTINGS, PLAIN -> true;
        };
        return isSo ? seen : PLAIN;
    }

    /** What the value looks like. YAML and XML are not read for this: it is quick, and may be wrong about them. */
    public static Format atFirstSight(String value) {
        String text = value.strip();
        if (text.isEmpty()) {
            return PLAIN;
        }
        Format like = byFirst(text.charAt(0));
        boolean isLikeIt = switch (like) {
            case JSON -> isSurelyJson(text) || isRight(like, value);
            case XML -> text.endsWith(">");
            case YAML -> isMostly(YAML_LINE, text);
            case SETTINGS, PLAIN -> false;
        };
        if (isLikeIt) {
            return like;
        }
        return isMostly(SETTING, text) && !text.startsWith("#!") ? SETTINGS : PLAIN;
    }

    /**
     * What a value is written in that had another text before: one that broke while it was edited is still what it was.
     *
     * @param before what the text before was written in
     */
    public static Format of(String value, Format before) {
        Format now = of(value);
        String text = value.strip();
        if (now != PLAIN || text.isEmpty()) {
            return now;
        }
        char first = text.charAt(0);
        char last = text.charAt(text.length() - 1);
        boolean isStillLikeIt = switch (before) {
            case JSON -> byFirst(first) == JSON || last == '}' || last == ']';
            case XML -> byFirst(first) == XML || last == '>';
            case YAML -> byFirst(first) == JSON || isMostly(YAML_LINE, text);
            case SETTINGS, PLAIN -> false;
        };
        return isStillLikeIt ? before : PLAIN;
    }

    private static Format byFirst(char first) {
        return switch (first) {
            case '{', '[' -> JSON;
            case '<' -> XML;
            default -> YAML;
        };
    }

    private static boolean isSurelyJson(String text) {
        char last = text.charAt(text.length() - 1);
        return (last == '}' || last == ']')
                && JSON_START.matcher(text).lookingAt()
                && !JSON_DIALECT.matcher(text).find();
    }

    private static boolean isRight(Format format, String value) {
        return !(Formats.check(format, value) instanceof FormatCheck.Invalid);
    }

    /** Whether the pattern is that of most lines that begin at the margin; remarks and marks of documents do not count. */
    private static boolean isMostly(Pattern pattern, String text) {
        long[] count = new long[2];
        text.lines()
                .filter(line -> !line.isBlank() && !Character.isWhitespace(line.charAt(0)))
                .filter(line -> "#;".indexOf(line.charAt(0)) < 0 && !line.startsWith("---"))
                .limit(LINES_LOOKED_AT)
                .map(line -> line.substring(0, Math.min(line.length(), CHARACTERS_LOOKED_AT)))
                .forEach(line -> count[pattern.matcher(line).matches() ? 1 : 0]++);
        return count[1] > count[0] && text.indexOf('\n') >= 0;
    }
}
