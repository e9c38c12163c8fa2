package io.e3fx.app.format;

import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.Formats;
import io.e3fx.keyspace.syntax.Token;
import java.util.BitSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Validates texts that a program does not pass to a strict parser as they are: templates, JSON with comments and JSON Lines.
 * What they add is masked with as many other characters, so that the format's own parser finds any other error at its place.
 */
final class Dialects {

    private static final FormatCheck NO_ERROR = new FormatCheck.Unchecked(FormatCheck.Reason.NO_RULES);

    /** A tag that can repeat, omit or insert lines, so that nothing is known about the result. */
    private static final Pattern STATEMENT =
            Pattern.compile("\\{\\{[-~]?\\s*+(?:[#/]|(?:if|range|with|end|define|block)\\b)"
                    + "|(?m:^[ \\t]*+\\{\\{(?!\\s*+\")[^\\n]{0,500}}}[ \\t]*+$)|\\{%[-+]?\\s*+(?:if|for|set|include|block|macro|raw)\\b"
                    + "|<%[-#]?\\s|%\\{~?\\s*+(?:if|for)\\s|<#(?:if|list)\\b");

    /**
     * A tag that stands for a value or a part of a string, in Go, Jinja, Terraform, ERB, a shell, Python or Maven. A doubled
     * brace of JSON is none.
     */
    private static final Pattern PLACEHOLDER = Pattern.compile(
            "\\$?\\{\\{(?!\\s*+\"[^\"\\n]*+\"\\s*+:)[^\\n]{1,500}?}}"
                    + "|\\{%[^\\n]{1,500}?%}|%\\{[~ ][^{}\\n]{1,200}+}"
                    + "|[$#]\\{(?:[^{}\\n]|\\{[^{}\\n]{0,200}+}){1,200}+}|<%[^\\n]{1,500}?%>|\\$[A-Za-z_]\\w*+|%\\(\\w++\\)[sd]|@[\\w.-]++@(?!\\w)");

    /** An unclosed string matches too, or each of its escaped quotes would start another search. */
    private static final String JSON_STRING = "(\"(?:[^\"\\\\\\n]++|\\\\.)*+\"?)";

    private static final Pattern COMMENT =
            Pattern.compile(JSON_STRING + "|(?://|#)[^\\n]*+|/\\*(?s:.*?)(?:\\*/|(\\z))");
    private static final Pattern TRAILING_COMMA = Pattern.compile(JSON_STRING + "|,(?=\\s*+[}\\]])");

    private Dialects() {}

    /** Validates a text that is not valid in its strict format. */
    static FormatCheck recheck(Format format, String text, FormatCheck.Invalid strictError) {
        if (hasStatementOutsideStrings(format, text)) {
            return NO_ERROR;
        }
        if (format == Format.SETTINGS) {
            // No one mask is a valid name, number and part of a string in TOML.
            boolean isAtTag =
                    text.lines().skip(strictError.line() - 1L).limit(1).anyMatch(PLACEHOLDER.asPredicate());
            return isAtTag ? NO_ERROR : strictError;
        }
        String masked = withoutPlaceholders(format, text);
        if (format == Format.JSON) {
            masked = withoutComments(masked);
            if (isJsonLines(masked)) {
                return NO_ERROR;
            }
        }
        if (masked.equals(text)) {
            return strictError;
        }
        if (!(Formats.check(format, masked) instanceof FormatCheck.Invalid error)) {
            return NO_ERROR;
        }
        // The strict message quotes the user's own characters.
        return error.line() == strictError.line() && error.column() == strictError.column() ? strictError : error;
    }

    /** A string may hold a template of its own, as the text of an alert does. */
    private static boolean hasStatementOutsideStrings(Format format, String text) {
        if (!STATEMENT.matcher(text).find()) {
            return false;
        }
        BitSet strings = new BitSet();
        Formats.tokens(format, text).stream()
                .filter(token -> token.kind() == Token.Kind.STRING)
                .forEach(token -> strings.set(token.from(), token.to()));
        return STATEMENT.matcher(text).results().anyMatch(tag -> !strings.get(tag.start()));
    }

    /** Equal placeholders get equal masks, so that a YAML key is repeated only if it was before. */
    private static String withoutPlaceholders(Format format, String text) {
        String first = format == Format.JSON ? "1" : "x";
        return PLACEHOLDER.matcher(text).replaceAll(tag -> {
            int length = tag.group().length();
            String digits = Integer.toUnsignedString(tag.group().hashCode()) + "0".repeat(length);
            return first + digits.substring(0, length - 1);
        });
    }

    /** The parsers that allow comments also allow a trailing comma. */
    private static String withoutComments(String text) {
        String masked = COMMENT.matcher(text).replaceAll(found -> found.group(2) == null ? blanked(found) : "$0");
        return masked.equals(text) ? text : TRAILING_COMMA.matcher(masked).replaceAll(Dialects::blanked);
    }

    private static String blanked(MatchResult stringOrOther) {
        return stringOrOther.group(1) == null ? stringOrOther.group().replaceAll("[^\\r\\n]", " ") : "$0";
    }

    private static boolean isJsonLines(String text) {
        return text.strip().startsWith("{")
                && text.lines()
                        .filter(line -> !line.isBlank())
                        .allMatch(line -> Formats.check(Format.JSON, line) instanceof FormatCheck.Valid);
    }
}
