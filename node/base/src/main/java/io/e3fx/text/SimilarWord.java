package io.e3fx.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Finds the name that a mistyped word probably stands for: one that begins with the word, or differs from it by a slip of the
 * pen.
 */
public final class SimilarWord {
    /** Fewer letters begin too many names. */
    private static final int SHORTEST_START = 3;

    /** More changes make another word; in a short one fewer. */
    private static final int MOST_CHANGES = 2;

    /** No name is as long; to compare them would only take time. */
    private static final int MAX_LENGTH = 100;

    private SimilarWord() {}

    /**
     * The name nearest to a word: of those that begin with it, else of all that are near, the one that takes the fewest changes, the
     * first in the alphabet of several. Case doesn't count, {@code _} is a dash.
     */
    public static Optional<String> to(String word, Collection<String> names) {
        if (word.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        String written = normalized(word);
        int most = Math.min(MOST_CHANGES, (written.length() + 1) / 2);
        Predicate<String> beginsWithIt =
                name -> written.length() >= SHORTEST_START && normalized(name).startsWith(written);
        return names.stream()
                .filter(name -> beginsWithIt.test(name) || changes(written, normalized(name)) <= most)
                .min(Comparator.<String, Boolean>comparing(name -> !beginsWithIt.test(name))
                        .thenComparingInt(name -> changes(written, normalized(name)))
                        .thenComparing(Comparator.naturalOrder()));
    }

    /**
     * The end of a message about an unknown word: the name that was probably meant, as it is written there; empty when none
     * is near.
     */
    public static String hint(String word, Collection<String> names, UnaryOperator<String> written) {
        return to(word, names)
                .map(name -> " (did you mean " + written.apply(name) + "?)")
                .orElse("");
    }

    private static String normalized(String word) {
        return word.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** How many characters have to be put in, taken out or replaced to make one of the other. */
    private static int changes(String one, String other) {
        int[] before = new int[other.length() + 1];
        for (int j = 0; j <= other.length(); j++) {
            before[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int[] now = new int[other.length() + 1];
            now[0] = i;
            for (int j = 1; j <= other.length(); j++) {
                int replaced = before[j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                now[j] = Math.min(replaced, Math.min(before[j], now[j - 1]) + 1);
            }
            before = now;
        }
        return before[other.length()];
    }
}
