package io.e3fx.keyspace.syntax;

import java.io.Reader;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import tools.jackson.core.JacksonException;

/**
 * Validates, reformats and tokenizes values. The work is bounded for any input, but large values are slow, so do not
 * call this on the FX thread. Stateless.
 */
public final class Formats {

    /**
     * The length of the longest value that is validated or reformatted. Longer values are not meant to be read by
     * people.
     */
    public static final int MAX_CHARACTERS = 8_000_000;

    /**
     * The maximum nesting depth that the parsers accept, which bounds their recursion. Deeper nesting is unreadable
     * anyway.
     */
    public static final int MAX_DEPTH = 200;

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private Formats() {}

    /** Whether values of this format can be validated, and reformatted without changing their meaning. */
    public static boolean hasRules(Format format) {
        return rules(format).isPresent();
    }

    /** Like {@link #check}, but accepts a repeated YAML key and a {@link YamlMistake}. */
    public static FormatCheck checkSyntax(Format format, String value) {
        return checkWith(format, value, FormatRules::checkSyntax);
    }

    public static FormatCheck check(Format format, String value) {
        return checkWith(format, value, FormatRules::check);
    }

    private static FormatCheck checkWith(
            Format format, String value, BiFunction<FormatRules, String, FormatCheck> check) {
        if (value.length() > MAX_CHARACTERS) {
            return new FormatCheck.Unchecked(FormatCheck.Reason.TOO_LARGE);
        }
        return rules(format)
                .map(rules -> check.apply(rules, value))
                .orElseGet(() -> new FormatCheck.Unchecked(FormatCheck.Reason.NO_RULES));
    }

    /** Returns what the parser reports of a value for which {@link #checkSyntax} returns {@code Valid}. */
    public static List<Part> parts(Format format, String value) {
        return rules(format).orElseThrow().parts(value);
    }

    /** Like {@link #checkSyntax} for YAML of any length, and reports each event before the first error. */
    public static FormatCheck readYaml(String value, Consumer<Event> listener) {
        return Yaml.read(value, listener);
    }

    /** Whether every version of YAML reads this as a string even without quotes. */
    public static boolean isYamlString(String plainScalar) {
        return Yaml.isText(plainScalar);
    }

    /** Describes a JSON parser's error as {@link #check} does. */
    public static FormatCheck.Invalid invalid(JacksonException failure) {
        return Json.invalid(failure);
    }

    /** Describes a YAML parser's error in the text as {@link #check} does. Closes a reader that it obtains. */
    public static FormatCheck.Invalid invalid(YamlEngineException failure, Supplier<Reader> text) {
        return Yaml.invalid(failure, text);
    }

    /** Pretty-prints the value, preserving comments, blank lines and all spelling. A second run changes nothing. */
    public static Reformatted pretty(Format format, String value) {
        return reformat(format, value, FormatRules::pretty);
    }

    /** Minifies the value without losing comments. */
    public static Reformatted minify(Format format, String value) {
        return reformat(format, value, FormatRules::minify);
    }

    /** Returns the tokens for syntax highlighting, in order. */
    public static List<Token> tokens(Format format, String value) {
        return switch (format) {
            case JSON -> Tokens.json(value);
            case YAML -> LineTokens.yaml(value);
            case XML -> XmlTokens.of(value);
            case SETTINGS -> LineTokens.settings(value);
            case PLAIN -> List.of();
        };
    }

    private static Optional<FormatRules> rules(Format format) {
        return switch (format) {
            case JSON -> Optional.of(new Json());
            case YAML -> Optional.of(new Yaml());
            case XML -> Optional.of(new Xml());
            case SETTINGS, PLAIN -> Optional.empty();
        };
    }

    private static Reformatted reformat(Format format, String value, Reformatter reformatter) {
        return switch (checkSyntax(format, value)) {
            case FormatCheck.Valid _ -> {
                FormatRules rules = rules(format).orElseThrow();
                yield verified(rules, value, reformatter.apply(rules, value));
            }
            case FormatCheck.Invalid invalid -> new Reformatted.Broken(invalid);
            case FormatCheck.Unchecked unchecked -> new Reformatted.Rejected(unchecked.reason());
        };
    }

    /** Accepts a reformatted text only if it parses to the same content as the original. */
    private static Reformatted verified(FormatRules rules, String value, Reformatted result) {
        if (!(result instanceof Reformatted.Done(String text))) {
            return result;
        }
        String after = withOriginalLineEndings(value, text);
        return rules.checkSyntax(after) instanceof FormatCheck.Valid && rules.isSame(value, after)
                ? new Reformatted.Done(after)
                : new Reformatted.Rejected(FormatCheck.Reason.WOULD_CHANGE);
    }

    /** Returns the reformatted {@code text} with the byte order mark and line endings of the original {@code value}. */
    private static String withOriginalLineEndings(String value, String text) {
        String lines = text.replace("\r\n", "\n");
        // If only indentation follows the last line break, that break stays: it may end a YAML block scalar.
        String lastLine = value.substring(value.lastIndexOf('\n') + 1);
        if (!lastLine.isBlank() && lines.endsWith("\n")) {
            lines = lines.substring(0, lines.length() - 1);
        } else if (value.endsWith("\n") && !lines.endsWith("\n")) {
            lines += "\n";
        }
        return (value.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : "")
                + (value.contains("\r\n") ? lines.replace("\n", "\r\n") : lines);
    }

    private interface Reformatter {
        Reformatted apply(FormatRules rules, String validValue);
    }
}
