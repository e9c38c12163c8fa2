package io.e3fx.app.paste;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Knows the text whose meaning depends on the shell that it was written for, or on the machine. */
final class Ambiguities {

    /** The start of a statement that only cmd has, or of one that continues as in cmd. */
    static final Pattern CMD_STATEMENT = Pattern.compile("(?i)@echo |set \"?\\w+=|rem |[^\\n'#]{0,500} \\^\\r?\\n");

    /** The home directory, file names and brace expansion. */
    private static final String EXPANSIONS =
            "(?<![^\\s=:])~|(?<!\\S)\\*|\\{(?=[^\\s{}]{0,1000}(?:,|\\.\\.)\\S{0,1000}})";

    /** cmd keeps a backslash that a POSIX shell removes, except before a double quote. */
    private static final String CMD_TEXT = "\\\\[\\\\$`]|%(?![A-Za-z_]\\w{2,}%)";

    private static final Pattern NOTHING = Pattern.compile("(?!)");
    private static final Pattern POSIX = Pattern.compile(EXPANSIONS + "|(?<=\\S)\\\\(?=\\w)");
    private static final Pattern WINDOWS = Pattern.compile(EXPANSIONS + "|\\\\\\\\");
    private static final Pattern WINDOWS_QUOTED = Pattern.compile("\\\\\\\\");
    private static final Pattern CMD =
            Pattern.compile(CMD_TEXT + "|[';#]|\\^(?![ \\t\\r]*\\n)|\\\\(?![\\p{L}\\d._\"-])");
    private static final Pattern CMD_QUOTED = Pattern.compile(CMD_TEXT);

    private static final Pattern CONTINUATION_PROMPT = Pattern.compile("(?:d?quote|>)?>(?: |\\r?$)");

    private Ambiguities() {}

    /** A quick test before {@link #of}. */
    static boolean mayStartWith(char c) {
        return "~*{\\%';#^".indexOf(c) >= 0;
    }

    /**
     * Returns the pattern of ambiguous text.
     *
     * @param mayBeCmd whether the text may be for cmd or for a POSIX shell, as on Windows
     */
    static Pattern of(boolean isCmd, boolean mayBeCmd, boolean isQuoted) {
        if (isCmd) {
            return isQuoted ? CMD_QUOTED : CMD;
        } else if (mayBeCmd) {
            return isQuoted ? WINDOWS_QUOTED : WINDOWS;
        }
        return isQuoted ? NOTHING : POSIX;
    }

    /** Whether quoted text has further lines that all start like a terminal's continuation prompt. */
    static boolean hasPrompts(String quoted) {
        return quoted.contains("\n")
                && quoted.lines()
                        .skip(1)
                        .allMatch(line -> CONTINUATION_PROMPT.matcher(line).lookingAt());
    }

    /** Whether the value of an unquoted variable may become other words than those between its spaces. */
    static boolean maySplitDifferently(Word value, @Nullable Word separators) {
        if (value.marked().startsWith("*") || value.marked().contains(" *")) {
            return true;
        } else if (separators == null) {
            return false;
        }
        String all = separators.marked() + " \t\n";
        return !separators.isKnown() || value.marked().chars().anyMatch(c -> all.indexOf(c) >= 0);
    }
}
