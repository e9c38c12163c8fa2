package io.e3fx.app.ui;

import io.e3fx.keyspace.task.Messages;
import io.e3fx.launcher.health.FindingText;
import io.e3fx.launcher.recovery.RecoveryText;
import io.e3fx.launcher.transfer.TransferTexts;
import io.e3fx.text.Durations;
import java.text.MessageFormat;
import java.text.NumberFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.MissingResourceException;
import java.util.ResourceBundle;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The app's UI text in the user's language. Immutable. */
public final class Texts implements Messages {

    private static final Pattern UNIT = Pattern.compile("[a-z]+");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    private static final Pattern PLACEHOLDER = Pattern.compile("((?<=\\p{IsHan}) )?\\{(\\d)}( (?=\\p{IsHan}))?");

    private final ResourceBundle bundle;
    private final List<ResourceBundle> bundles;
    private final List<String> suffixes;

    public Texts(ResourceBundle bundle) {
        this(bundle, List.of());
    }

    private Texts(ResourceBundle bundle, List<String> suffixes) {
        this.bundle = bundle;
        this.bundles = List.of(
                bundle,
                bundle(FindingText.BUNDLE, bundle.getLocale()),
                bundle(TransferTexts.BUNDLE, bundle.getLocale()),
                bundle(RecoveryText.BUNDLE, bundle.getLocale()));
        this.suffixes = suffixes;
    }

    /** The product's texts in the language of {@link Locale.Category#DISPLAY}, or else in English. */
    public static Texts load() {
        return new Texts(bundle("io.e3fx.app.messages", Locale.getDefault(Locale.Category.DISPLAY)));
    }

    private static ResourceBundle bundle(String name, Locale locale) {
        return ResourceBundle.getBundle(
                name, locale, ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
    }

    /**
     * Returns texts that prefer a variant of each message. For a message key {@code k}, they use {@code k + "." + name}
     * if it exists, and otherwise fall back to these texts.
     */
    public Texts variant(String name) {
        return new Texts(
                bundle, Stream.concat(Stream.of("." + name), suffixes.stream()).toList());
    }

    /**
     * Returns the named text with its placeholders filled in.
     *
     * @throws MissingResourceException if there is no such text
     */
    @Override
    public String get(String name, Object... arguments) {
        String key = suffixes.stream()
                .map(name::concat)
                .filter(this::has)
                .findFirst()
                .orElse(name);
        String pattern = bundles.stream()
                .filter(each -> each.containsKey(key))
                .findFirst()
                .orElse(bundle)
                .getString(key);
        // The bundles that the commands share are always patterns, with doubled apostrophes.
        boolean isLiteral = arguments.length == 0 && bundle.containsKey(key);
        return isLiteral
                ? pattern
                : new MessageFormat(
                                isChinese() ? withoutStraySpaces(pattern, arguments) : pattern,
                                Locale.getDefault(Locale.Category.FORMAT))
                        .format(arguments);
    }

    /**
     * Chinese sets off Latin text and digits with spaces, but not Chinese text. A path keeps its spaces, which show where
     * it ends.
     */
    private static String withoutStraySpaces(String pattern, Object[] arguments) {
        return PLACEHOLDER.matcher(pattern).replaceAll(found -> {
            int index = Integer.parseInt(found.group(2));
            if (index >= arguments.length
                    || !(arguments[index] instanceof String text)
                    || text.isEmpty()
                    || text.contains("/")) {
                return "$0";
            }
            return (isHan(text.codePointAt(0)) ? "" : "$1") + "{$2}"
                    + (isHan(text.codePointBefore(text.length())) ? "" : "$3");
        });
    }

    private static boolean isHan(int codePoint) {
        return Character.UnicodeScript.of(codePoint) == Character.UnicodeScript.HAN;
    }

    /** Formats a duration for a sentence, with the units of the language. */
    public String duration(Duration duration) {
        return UNIT.matcher(Durations.text(duration)).replaceAll(unit -> get("duration." + unit.group()));
    }

    public boolean isChinese() {
        return bundle.getLocale().getLanguage().equals("zh");
    }

    public boolean has(String name) {
        return bundles.stream().anyMatch(each -> each.containsKey(name));
    }

    /** Joins the non-empty sentences with the language's sentence separator. */
    public String join(String... parts) {
        return join(Stream.of(parts));
    }

    /** Joins the non-empty sentences with the language's sentence separator. */
    public String join(Stream<String> parts) {
        return parts.filter(message -> !message.isEmpty()).collect(Collectors.joining(get("sentences.between")));
    }

    /** Returns the message about a count, or an empty text if there is nothing to count. */
    public String ifAny(String name, long count) {
        return count == 0 ? "" : get(name, count);
    }

    /** Lists the first items, and says how many more there are. */
    public String abridge(List<?> items, int maxNamed) {
        String first = items.stream().limit(maxNamed).map(Object::toString).collect(Collectors.joining(", "));
        return items.size() > maxNamed ? first + " " + get("transfer.more", items.size() - maxNamed) : first;
    }

    /** Formats an integer for the system locale, as {@link #get} does: {@code 1,204}. */
    public static String number(long number) {
        return NumberFormat.getIntegerInstance(Locale.getDefault(Locale.Category.FORMAT))
                .format(number);
    }

    /** Returns the time of day in the system's time zone. */
    public static String time(Instant at) {
        return TIME.format(at.atZone(ZoneId.systemDefault()));
    }

    /** Returns the text, or its first {@code maxChars} characters and an ellipsis. */
    public static String truncated(String text, int maxChars) {
        return text.length() > maxChars ? text.substring(0, maxChars) + "\u2026" : text;
    }
}
