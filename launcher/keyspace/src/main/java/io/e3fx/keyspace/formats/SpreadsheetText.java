package io.e3fx.keyspace.formats;

import java.util.regex.Pattern;

/** Keeps a spreadsheet from treating text as a formula, by putting an apostrophe before it. Stateless. */
public final class SpreadsheetText {

    /** Matches a formula, including one that is already escaped with leading apostrophes. */
    private static final Pattern FORMULA =
            Pattern.compile("'*+[=+\\-@\\t\\r\uFF1D\uFF0B\uFF0D\uFF20].*", Pattern.DOTALL);

    /** Matches digits that a spreadsheet would change: it keeps 15 of them, and drops leading zeros. */
    private static final Pattern IDENTIFIER = Pattern.compile("\\d{16,}|0\\d+");

    private SpreadsheetText() {}

    /** Returns one cell of tab-separated text for the clipboard. */
    public static String pasted(String text) {
        String safe = IDENTIFIER.matcher(text).matches() ? "'" + text : escaped(text);
        return safe.chars().anyMatch(c -> c == '"' || c < ' ') ? quoted(safe) : safe;
    }

    static String escaped(String text) {
        return FORMULA.matcher(text).matches() ? "'" + text : text;
    }

    static String unescaped(String cell) {
        return cell.startsWith("'") && FORMULA.matcher(cell).matches() ? cell.substring(1) : cell;
    }

    static String quoted(String text) {
        return '"' + text.replace("\"", "\"\"") + '"';
    }
}
