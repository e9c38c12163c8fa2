package io.e3fx.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Suggests the intended name for a mistyped word, by prefix or by edit distance. */
public final class SimilarWord {
    /** The minimum length of a word that is matched as a prefix. A shorter word would match too many names. */
    private static final int MIN_PREFIX_LENGTH = 3;

    /** The largest edit distance that counts as a typo. The limit is lower for short words. */
    private static final int MAX_DISTANCE = 2;

    /** The maximum length of a word for which a name is suggested. All valid names are shorter. */
    private static final int MAX_LENGTH = 100;

    private SimilarWord() {}

    /**
     * Returns the closest name. Prefers names that start with the word, then the smallest edit distance, then
     * alphabetical order. Ignores case and treats {@code _} as a dash.
     */
    public static Optional<String> closest(String word, Collection<String> names) {
        if (word.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        String written = normalized(word);
        int maxDistance = Math.min(MAX_DISTANCE, (written.length() + 1) / 2);
        Predicate<String> hasPrefix = name ->
                written.length() >= MIN_PREFIX_LENGTH && normalized(name).startsWith(written);
        return names.stream()
                .filter(name -> hasPrefix.test(name) || editDistance(written, normalized(name)) <= maxDistance)
                .min(Comparator.<String, Boolean>comparing(name -> !hasPrefix.test(name))
                        .thenComparingInt(name -> editDistance(written, normalized(name)))
                        .thenComparing(Comparator.naturalOrder()));
    }

    /**
     * Returns a "did you mean" suffix for an error message, or an empty string if no name is close.
     *
     * @param written formats the suggested name
     */
    public static String hint(String word, Collection<String> names, UnaryOperator<String> written) {
        return closest(word, names)
                .map(name -> " (did you mean " + written.apply(name) + "?)")
                .orElse("");
    }

    private static String normalized(String word) {
        return word.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the Levenshtein distance. */
    private static int editDistance(String first, String second) {
        int[] before = new int[second.length() + 1];
        for (int j = 0; j <= second.length(); j++) {
            before[j] = j;
        }
        for (int i = 1; i <= first.length(); i++) {
            int[] now = new int[second.length() + 1];
            now[0] = i;
            for (int j = 1; j <= second.length(); j++) {
                int replaced = before[j - 1] + (first.charAt(i - 1) == second.charAt(j - 1) ? 0 : 1);
                now[j] = Math.min(replaced, Math.min(before[j], now[j - 1]) + 1);
            }
            before = now;
        }
        return before[second.length()];
    }
}
