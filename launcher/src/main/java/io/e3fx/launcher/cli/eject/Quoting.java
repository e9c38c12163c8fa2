package io.e3fx.launcher.cli.eject;

import java.util.regex.Pattern;

/** Quotes arbitrary strings so that shells and other tools read them literally. */
public final class Quoting {

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");
    private static final int LAST_ASCII = 126;

    private Quoting() {}

    /** Quotes a word for POSIX shells. */
    public static String sh(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Quotes a word for fish, where backslashes and single quotes must be escaped inside single quotes. */
    public static String fish(String word) {
        return PLAIN.matcher(word).matches()
                ? word
                : "'" + word.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }

    /**
     * Quotes a word as a PowerShell expression. The result contains only ASCII, because Windows PowerShell reads
     * scripts in the system code page and could garble other characters.
     */
    public static String powershell(String word) {
        StringBuilder literal = new StringBuilder("'");
        for (int i = 0; i < word.length(); i++) {
            char c = word.charAt(i);
            if (c > LAST_ASCII || c < ' ') {
                literal.append("' + [char]").append((int) c).append(" + '");
            } else {
                literal.append(c == '\'' ? "''" : c);
            }
        }
        String expression = literal.append('\'').toString();
        return expression.contains("[char]") ? "(" + expression + ")" : expression;
    }

    /**
     * Quotes a word for a Docker Compose file. Doubles each dollar sign, because Compose interpolates variables even
     * inside quotes.
     */
    static String yaml(String word) {
        return "\"" + word.replace("\\", "\\\\").replace("\"", "\\\"").replace("$", "$$") + "\"";
    }

    /** Quotes a word for systemd's {@code ExecStart=}, escaping specifiers and variables. */
    static String systemd(String word) {
        String literal = word.replace("%", "%%").replace("$", "$$");
        return isPlain(literal) ? literal : "\"" + literal.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }

    /** Returns whether the word needs no quotes. */
    static boolean isPlain(String word) {
        return PLAIN.matcher(word).matches();
    }
}
