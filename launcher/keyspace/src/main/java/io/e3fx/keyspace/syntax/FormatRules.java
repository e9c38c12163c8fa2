package io.e3fx.keyspace.syntax;

import java.util.List;

/** Validates and reformats values of one format. Implementations are stateless. */
interface FormatRules {

    FormatCheck check(String value);

    /** Like {@link #check}, but reports only what keeps the value from being parsed. */
    default FormatCheck checkSyntax(String value) {
        return check(value);
    }

    /** Returns the parts of the value, which must be valid. */
    List<Part> parts(String value);

    /** Pretty-prints the value, which must be valid. */
    Reformatted pretty(String value);

    /** Minifies the value, which must be valid. */
    Reformatted minify(String value);

    /** Whether two valid values are equivalent for every parser and have the same comments. */
    boolean isSame(String value, String other);

    /** Returns a line break for each blank line in the whitespace between two tokens. */
    static String blankLines(String whitespace) {
        int breaks = (int) whitespace.chars().filter(c -> c == '\n').count();
        return "\n".repeat(Math.max(0, breaks - 1));
    }
}
