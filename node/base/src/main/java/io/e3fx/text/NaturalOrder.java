package io.e3fx.text;

import java.util.Comparator;
import java.util.Locale;

/** The order in which people expect names. */
public final class NaturalOrder {

    /** Case decides only between names that are otherwise equal. */
    public static final Comparator<String> IGNORING_CASE = Comparator.comparing(
                    (String name) -> name.toLowerCase(Locale.ROOT), NaturalOrder::compare)
            .thenComparing(Comparator.naturalOrder());

    private NaturalOrder() {}

    /** Compares runs of digits by their value, so that 2 comes before 10. */
    public static int compare(String one, String other) {
        int i = 0;
        int j = 0;
        while (i < one.length() && j < other.length()) {
            if (!isDigit(one, i) || !isDigit(other, j)) {
                if (one.charAt(i) != other.charAt(j)) {
                    return Character.compare(one.charAt(i), other.charAt(j));
                }
                i++;
                j++;
                continue;
            }
            i = skipZeros(one, i);
            j = skipZeros(other, j);
            int order = 0;
            for (; isDigit(one, i) && isDigit(other, j); i++, j++) {
                order = order == 0 ? Character.compare(one.charAt(i), other.charAt(j)) : order;
            }
            if (isDigit(one, i) || isDigit(other, j)) {
                return isDigit(one, i) ? 1 : -1;
            }
            if (order != 0) {
                return order;
            }
        }
        int rest = Integer.compare(one.length() - i, other.length() - j);
        return rest != 0 ? rest : one.compareTo(other);
    }

    private static int skipZeros(String text, int from) {
        int at = from;
        while (text.charAt(at) == '0' && isDigit(text, at + 1)) {
            at++;
        }
        return at;
    }

    /** Whether the text has an ASCII digit at the index, which may be past its end. */
    public static boolean isDigit(String text, int index) {
        return index < text.length() && text.charAt(index) >= '0' && text.charAt(index) <= '9';
    }
}
