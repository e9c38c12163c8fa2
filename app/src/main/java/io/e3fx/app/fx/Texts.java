package io.e3fx.app.fx;

import java.text.MessageFormat;
import java.text.NumberFormat;
import java.util.List;
import java.util.Locale;
import java.util.MissingResourceException;
import java.util.ResourceBundle;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The texts of the window in the user's language. Immutable. */
public final class Texts {

    private final ResourceBundle bundle;
    private final List<String> suffixes;

    /** Texts of one bundle. */
    public Texts(ResourceBundle bundle) {
        this(bundle, List.of());
    }

    private Texts(ResourceBundle bundle, List<String> suffixes) {
        this.bundle = bundle;
        this.suffixes = suffixes;
    }

    /** The product's texts in the language of {@link Locale.Category#DISPLAY}, or else in English. */
    public static Texts load() {
        return new Texts(ResourceBundle.getBundle(
                "io.e3fx.app.messages",
                Locale.getDefault(Locale.Category.DISPLAY),
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES)));
    }

    /** Texts that prefer the entry {@code NAME.VARIANT} to what these texts have for {@code NAME}. */
    public Texts variant(String name) {
        return new Texts(
                bundle, Stream.concat(Stream.of("." + name), suffixes.stream()).toList());
    }

    /**
     * The text of this name with its places filled.
     *
     * @throws MissingResourceException if there is none
     */
    public String get(String name, Object... arguments) {
        String pattern = bundle.getString(suffixes.stream()
                .map(name::concat)
                .filter(bundle::containsKey)
                .findFirst()
                .orElse(name));
        return arguments.length == 0
                ? pattern
                : new MessageFormat(pattern, Locale.getDefault(Locale.Category.FORMAT)).format(arguments);
    }

    /** These sentences, without the empty ones, one after the other as the language writes them. */
    public String join(String... sentences) {
        return join(Stream.of(sentences));
    }

    /** These sentences, without the empty ones, one after the other as the language writes them. */
    public String join(Stream<String> sentences) {
        return sentences.filter(sentence -> !sentence.isEmpty()).collect(Collectors.joining(get("sentences.between")));
    }

    /** A whole number as {@link #get} writes it in a text: {@code 1,204}, by the system's settings. */
    public static String number(long number) {
        return NumberFormat.getIntegerInstance(Locale.getDefault(Locale.Category.FORMAT))
                .format(number);
    }
}
