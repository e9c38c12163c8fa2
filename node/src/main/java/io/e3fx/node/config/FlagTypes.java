package io.e3fx.node.config;

import io.e3fx.node.config.FlagType.Form;
import io.e3fx.node.config.NodeConfig.LogLevel;
import io.e3fx.os.NativeText;
import io.e3fx.text.Durations;
import io.e3fx.text.GoFormat;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The flag types. They are declared in a class so that the AOT cache can hold them. As constants of the
 * {@link FlagType} interface, they could not be cached, and would be recreated at every startup.
 */
final class FlagTypes {
    static final FlagType<String> TEXT = text -> text;

    /** A path; empty means that none was given. */
    static final FlagType<Path> PATH = text -> {
        try {
            return NativeText.path(text);
        } catch (InvalidPathException e) {
            throw new InvalidValueException(NativeText.canEncode(text) ? e.getReason() : NativeText.describe(e));
        }
    };

    /** A non-negative decimal integer. */
    static final FlagType<Long> COUNT = text -> number(text, "0|[1-9][0-9]*");

    /** A decimal integer. */
    static final FlagType<Long> INTEGER = text -> number(text, "0|-?[1-9][0-9]*");

    /** A duration such as {@code 1h30m} or {@code 100ms}; validated, but kept as text. */
    static final FlagType<String> DURATION = withForm(
            Form.DURATION,
            text -> Durations.parse(text).map(_ -> text).orElseThrow(() -> new InvalidValueException("parse error")));

    /** A boolean in any spelling that etcd accepts; the flag without a value means true. */
    static final FlagType<Boolean> SWITCH = withForm(
            Form.SWITCH,
            text -> GoFormat.parseBoolean(text).orElseThrow(() -> new InvalidValueException("parse error")));

    /** Comma-separated URLs, sorted and deduplicated; empty means that none was given. */
    static final FlagType<List<NodeUrl>> URLS = withForm(Form.LIST, text -> {
        var urls = new TreeSet<NodeUrl>();
        for (String part : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            urls.add(NodeUrl.parse(part));
        }
        return List.copyOf(urls);
    });

    /** Comma-separated words, deduplicated, in the given order; empty means {@code *}. */
    static final FlagType<List<String>> WORDS = withForm(
            Form.LIST,
            text -> text.isEmpty()
                    ? List.of("*")
                    : Stream.of(text.split(",", -1))
                            .map(String::strip)
                            .distinct()
                            .toList());

    /** Comma-separated words, neither trimmed nor deduplicated. */
    static final FlagType<List<String>> NAMES =
            withForm(Form.LIST, text -> text.isEmpty() ? List.of() : List.of(text.split(",", -1)));

    /** The type of a boolean flag that is ignored. It accepts any value. */
    static final FlagType<String> ANY_SWITCH = withForm(Form.SWITCH, text -> text);

    /**
     * {@code *}, or comma-separated web origins (scheme, host and optional port). Converted to lower case, as browsers
     * send them.
     */
    static final FlagType<List<String>> ORIGINS = withForm(Form.LIST, text -> {
        var origins = new ArrayList<String>();
        for (String word : WORDS.parse(text)) {
            origins.add(origin(word.toLowerCase(Locale.ROOT)));
        }
        return List.copyOf(origins);
    });

    static final FlagType<LogLevel> LOG_LEVEL = text -> switch (text) {
        case "debug" -> LogLevel.DEBUG;
        case "info" -> LogLevel.INFO;
        case "warn" -> LogLevel.WARN;
        case "error", "panic", "fatal" -> LogLevel.ERROR;
        default -> throw new InvalidValueException("unknown level " + FlagTexts.quote(text));
    };

    static final FlagType<ClusterState> STATE = text -> switch (text) {
        case "new" -> ClusterState.NEW;
        case "existing" -> ClusterState.EXISTING;
        default -> throw new InvalidValueException("invalid value");
    };

    /** Creates a type that accepts only the given words. */
    static FlagType<String> oneOf(String... words) {
        var allowed = List.of(words);
        return text -> {
            if (!allowed.contains(text)) {
                throw new InvalidValueException("invalid value");
            }
            return text;
        };
    }

    /**
     * Makes invalid values a warning instead of an error. Used for flags that earlier releases accepted with any value,
     * so that existing command lines keep working.
     */
    static <T> FlagType<T> lenient(FlagType<T> type) {
        return new Described<>(type, type.form(), true);
    }

    private FlagTypes() {}

    private static <T> FlagType<T> withForm(Form form, FlagType<T> type) {
        return new Described<>(type, form, false);
    }

    private record Described<T>(FlagType<T> type, Form form, boolean isLenient) implements FlagType<T> {
        @Override
        public T parse(String text) throws InvalidValueException {
            return type.parse(text);
        }
    }

    private static long number(String text, String form) throws InvalidValueException {
        matching(text, form);
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new InvalidValueException("value out of range");
        }
    }

    private static String matching(String text, String form) throws InvalidValueException {
        if (!Pattern.matches(form, text)) {
            throw new InvalidValueException("parse error");
        }
        return text;
    }

    private static String origin(String word) throws InvalidValueException {
        boolean isOrigin =
                word.equals("*") || Pattern.matches("https?://([a-z0-9._~-]+|\\[[0-9a-f:.]+])(:[0-9]{1,5})?", word);
        if (!isOrigin) {
            throw new InvalidValueException(
                    "an origin must be * or have the form http://host or http://host:port: " + word);
        }
        return word;
    }
}
