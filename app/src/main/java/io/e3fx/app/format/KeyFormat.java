package io.e3fx.app.format;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.Assignments;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.Formats;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decides a key's one format, against which the line below its value and every write check. It is the user's choice, or
 * else the stored value's, or else the extension's. Only without all three is it detected from the new text. Its methods
 * parse, and so are slow for large values. Immutable.
 *
 * @param name the key's name or path
 * @param stored the text of the stored value, or of a duplicate's source; empty for a new key
 */
public record KeyFormat(Optional<Format> selected, String stored, String name) {

    private static final int MAX_SAMPLED_LINES = 200;
    private static final int MAX_SAMPLED_CHARS = 200;
    private static final Pattern YAML_LINE = Pattern.compile("- .*|[\\w.-]+(?::(?:\\p{Zs}.*)?|\uFF1A.*)");

    /** A name without a value, and then an indented line or an item. Properties and robots.txt have empty values too. */
    private static final Pattern YAML_SECTION =
            Pattern.compile("(?m)^\\h*+[\\w.-]++[:\uFF1A]\\h*+\\R(?:\\h*+(?:#.*+)?\\R)*+(?:\\h|- )");

    /** An entry as configuration has them. Headers and prose are capitalized, properties have dots, and logs have sentences. */
    private static final Pattern YAML_SETTING = Pattern.compile("[a-z_][\\w-]*+: ++(?:[\"'\\[].*|\\S++\\h*+(?:#.*)?)");

    /** An entry whose colon lacks its space, is followed by another outside quotes, or is missing. */
    private static final Pattern WRONG_COLON =
            Pattern.compile("(?m)^[a-z_][\\w-]*+(?::(?!//)\\S.*|: ++(?![\"'\\[{])[^#\\r\\n]*?:(?: .*)?|;? \\S++)$");

    /** Returns what a value in UTF-8 is as the {@link #stored} text. Binary data has no format. */
    public static String textOf(Bytes stored) {
        return stored.isText() ? stored.text() : "";
    }

    /**
     * Returns the format that applies unless the user has selected one.
     *
     * @param typedAs the format that the text had before the latest edits, which a new key keeps through an error
     */
    public Format detect(String text, Format typedAs) {
        Format own = Format.of(stored);
        if (own == Format.JSON && isNamed(Syntax.YAML) && !isParsed(own, text)) {
            // JSON is YAML too, and an empty YAML file is often written as {}.
            return Format.YAML;
        }
        if (own != Format.PLAIN) {
            return own;
        }
        return ofExtension().orElseGet(() -> {
            Format broken = ofBrokenText(stored, Format.PLAIN);
            return broken == Format.PLAIN ? ofBrokenText(text, typedAs) : broken;
        });
    }

    /** Returns the name in the bundles of what a key's text is checked as. Of the line formats, the extension selects one. */
    public static String titleOf(Format format, String name) {
        Optional<Syntax> checked = Syntax.ofName(name)
                .filter(syntax -> format == Format.SETTINGS)
                .filter(syntax -> syntax == Syntax.TOML || syntax == Syntax.PROPERTIES);
        return "format." + checked.map(Syntax::name).orElse(format.name());
    }

    /** Returns the format that the name implies. */
    public Optional<Format> ofExtension() {
        if (name.toLowerCase(Locale.ROOT).endsWith(".xml")) {
            return Optional.of(Format.XML);
        }
        return Syntax.ofName(name).map(syntax -> switch (syntax) {
            case JSON -> Format.JSON;
            case YAML -> Format.YAML;
            case TOML, PROPERTIES, ENV, INI, LINES -> Format.SETTINGS;
        });
    }

    private static Format ofBrokenText(String text, Format typedAs) {
        Format found = Format.of(text, Format.startsLikeJson(text) ? Format.JSON : typedAs);
        return found == Format.PLAIN && isMeantAsYaml(text) ? Format.YAML : found;
    }

    /** Prose and HTTP headers have colons too, so this needs a section, or an error that is only a wrong colon or space. */
    private static boolean isMeantAsYaml(String text) {
        List<String> lines = text.lines()
                .limit(MAX_SAMPLED_LINES)
                .map(line -> line.substring(0, Math.min(line.length(), MAX_SAMPLED_CHARS)))
                .map(line -> line.replaceFirst("^\\p{Zs}+", ""))
                .filter(line -> !line.isBlank() && !line.startsWith("#") && !line.startsWith("---"))
                .toList();
        long yamlCount = lines.stream().filter(YAML_LINE.asMatchPredicate()).count();
        boolean isMostlyYaml = lines.size() > 1 && 3 * yamlCount >= 2L * lines.size();
        if (!isMostlyYaml) {
            return false;
        }
        if (YAML_SECTION.matcher(text).find() || areSettingsWithWrongColon(lines, text)) {
            return true;
        }
        String corrected = text.replace("\uFF1A", ": ").replace('\u00A0', ' ');
        return text.contains(": ") && Format.of(corrected) == Format.YAML;
    }

    /** Whether at least half of the sampled lines are settings, and the text is valid without its wrong colons. */
    private static boolean areSettingsWithWrongColon(List<String> sample, String text) {
        long settingCount =
                sample.stream().filter(YAML_SETTING.asMatchPredicate()).count();
        if (2 * settingCount < sample.size()) {
            return false;
        }
        String rest = WRONG_COLON.matcher(text).replaceAll("");
        return !rest.equals(text) && Formats.check(Format.YAML, rest) instanceof FormatCheck.Valid;
    }

    /**
     * Validates a text in the key's format. A template or JSON with comments is no error, unless the stored value is strictly
     * valid, which is all that its readers are known to accept.
     */
    public FormatCheck check(Format format, String text) {
        if (text.isBlank() && stored.isBlank()) {
            return new FormatCheck.Unchecked(FormatCheck.Reason.NO_RULES);
        }
        FormatCheck strict = format == Format.SETTINGS ? checkSettings(text) : Formats.check(format, text);
        if (!(strict instanceof FormatCheck.Invalid error)) {
            return strict;
        }
        boolean isStoredStrict = !stored.isBlank() && isParsed(format, stored);
        return isStoredStrict ? error : Dialects.recheck(format, text, error);
    }

    /** Only the extension says which of the line formats a value has. .env and INI have too many dialects to be validated. */
    private FormatCheck checkSettings(String text) {
        if (isNamed(Syntax.TOML)) {
            return TomlSettings.check(text);
        }
        return isNamed(Syntax.PROPERTIES) ? Assignments.checkProperties(text) : Formats.check(Format.SETTINGS, text);
    }

    private boolean isNamed(Syntax syntax) {
        return Syntax.ofName(name).equals(Optional.of(syntax));
    }

    /** Returns what is wrong with a text that is about to be written, unless the stored value has the same fault. */
    Optional<ValueWarning> warning(String text, Format typedAs) {
        Format format = selected.orElseGet(() -> detect(text, typedAs));
        Optional<? extends ValueWarning> error = newError(format, text);
        Optional<? extends ValueWarning> found = error.isPresent() ? error : slip(format, text);
        return found.map(warning -> warning);
    }

    /** Finds a mistake that is no syntax error. INI and .env may repeat names, and in TOML that is an error. */
    private Optional<? extends ValueWarning> slip(Format format, String text) {
        return switch (format) {
            case JSON -> ValueWarning.Repeated.of(Syntax.JSON, stored, text);
            case YAML -> ValueWarning.Repeated.of(Syntax.YAML, stored, text);
            case SETTINGS ->
                isNamed(Syntax.PROPERTIES)
                        ? ValueWarning.Repeated.of(Syntax.PROPERTIES, stored, text)
                        : Optional.empty();
            case PLAIN -> selected.isPresent() ? Optional.empty() : ValueWarning.UnpairedBrace.of(stored, text);
            case XML -> Optional.empty();
        };
    }

    /** Returns the error of a text that is about to be written, unless the stored value has one that is as bad. */
    Optional<ValueWarning.Broken> newError(Format format, String text) {
        if (!(check(format, text) instanceof FormatCheck.Invalid error) || hadError(format, text)) {
            return Optional.empty();
        }
        return Optional.of(new ValueWarning.Broken(format, titleOf(format, name), error));
    }

    private boolean hadError(Format format, String text) {
        // A value that is converted to another format had no error in its own.
        Format own = detect(stored, Format.PLAIN);
        Format storedAs = selected.isPresent() && !Formats.hasRules(own) ? format : own;
        if (!(check(storedAs, stored) instanceof FormatCheck.Invalid)) {
            return false;
        }
        // Programs can read YAML with a repeated key, which therefore excuses no syntax error.
        return !isParsed(storedAs, stored) || isParsed(format, text);
    }

    private boolean isParsed(Format format, String text) {
        FormatCheck syntax = format == Format.SETTINGS ? checkSettings(text) : Formats.checkSyntax(format, text);
        return syntax instanceof FormatCheck.Valid;
    }
}
