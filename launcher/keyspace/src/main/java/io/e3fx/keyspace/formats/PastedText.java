package io.e3fx.keyspace.formats;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes text that has no file name. Each test looks at the whole text. Stateless. */
public final class PastedText {

    private static final Pattern JSON_OR_CSV = Pattern.compile("\uFEFF?\\s*+(\\{\\s*+[\"}/]|\\[\\s*+[{\\]]|key,)");

    /** As in {@code ETCDCTL_API=3 etcdctl put a 1} or {@code k=a; etcdctl put $k 1}, which are commands. */
    private static final String NO_COMMAND = "(?!(?:export )?(?:[A-Z_\\d]++=|[a-z]++_proxy=|\\w++=\\S*(?:;| &&)"
            + "|\\w++=(?!sudo )\\S++(?= \\S*etcdctl))"
            + "[^\\n]*[ /]etcdctl(?:\\.exe)?[\"']?[ \\t])";

    /** A value with escapes, exactly as {@link java.util.Properties} writes it. */
    private static final String ESCAPED =
            "(?=[^\\n]*\\\\)(?:[ -~&&[^\\\\=:#!]]|\\\\[\\\\=:#! tnrf]|\\\\u\\p{XDigit}{4})*+\\r?(?:\\n|\\z)";

    private static final String QUOTED = "(?:'[^']*+'|\"(?:[^\"\\\\]|\\\\(?s:.))*+\")[ \\t\\r]*+(?:#[^\\n]*+)?";

    private static final String NAME = "(?:export +)?[A-Za-z_]\\w*+=";

    private static final Pattern VARIABLE =
            entry(NAME + QUOTED + "|" + NO_COMMAND + NAME + "(?!['\"]|" + ESCAPED + ")[^\\n]*+");

    private static final Pattern PROPERTY =
            entry("![^\\n]*+|" + NO_COMMAND + "(?:[^\\s\\\\=:]|\\\\.)++[ \\t]*+=(?:[^\\n\\\\]|\\\\\\r?(?s:.))*+");

    /** An entry with its indented lines. "Run:" or a bullet before the first command is prose instead. */
    private static final Pattern YAML_ENTRY = entry("(?!(?:\\A|\\p{Lu}[^\\n]*:\\s+)(?:[$-] )?etcdctl )"
            + "(?:---|\\.\\.\\.|[-?:] |(?:\"[^\\n]*\"|'[^\\n]*'|(?:(?!etcdctl |: )[^\\n'\"])+?):(?!\\S))"
            + "[^\\n]*+(?:\\n++[ \\r][^\\n]*+)*+");

    /** A key on a line of its own with more lines after it, or the command itself. */
    private static final Pattern GET_OUTPUT = Pattern.compile(
            "\\s*+(?:[\\w/][^\\s=,;]*+(?<!:)|[^\\n]{0,300}etcdctl [^\\n]{0,1000}\\bget [^\\n]*+)\\r?\\n\\s*+\\S");

    private PastedText() {}

    /** Whether the text is a file of keys, so that a command in it can only be part of a value. */
    public static boolean isData(String text) {
        return JSON_OR_CSV.matcher(text).lookingAt() || settingsFormat(text).isPresent() || isYaml(text);
    }

    static boolean isYaml(String text) {
        return consistsOf(YAML_ENTRY, text.stripTrailing().stripIndent());
    }

    /** .env and properties look alike, but only .env has quotes, and only properties have other names and escapes. */
    static Optional<FileFormat> settingsFormat(String text) {
        if (consistsOf(VARIABLE, text)) {
            return Optional.of(FileFormat.ENV);
        }
        return consistsOf(PROPERTY, text) ? Optional.of(FileFormat.PROPERTIES) : Optional.empty();
    }

    /** Whether the text starts as the plain output of {@code etcdctl get} does. */
    static boolean isGetOutput(String text) {
        return GET_OUTPUT.matcher(text).lookingAt();
    }

    private static Pattern entry(String regex) {
        return Pattern.compile("\\G\uFEFF?(?:\\s|#[^\\n]*+)*+(?:" + regex + ")(?![^\\n])(?:\\s|#[^\\n]*+)*+");
    }

    /** Whether the text has at least one entry, and otherwise only comments. */
    private static boolean consistsOf(Pattern entry, String text) {
        for (Matcher next = entry.matcher(text); next.find(); ) {
            if (next.end() == text.length()) {
                return true;
            }
        }
        return false;
    }
}
