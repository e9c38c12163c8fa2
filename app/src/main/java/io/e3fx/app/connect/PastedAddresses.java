package io.e3fx.app.connect;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads addresses as people copy them from configuration files and chats. Pure. */
public final class PastedAddresses {
    private static final Pattern COMMENT = Pattern.compile("(^|[\\s,;])#.*|(^|\\s)//.*");

    /** Quotes, invisible characters and brackets. The group is an IPv6 address, whose brackets stay. */
    private static final Pattern WRAPPING =
            Pattern.compile("(\\[(?:[\\p{XDigit}.]*+:){2,}+[\\p{XDigit}.]*+(?:%[\\w.]+)?])|[\\[\\]\"'`“”‘’\\p{Cf}]");

    private static final Pattern ITEM_MARK = Pattern.compile("^-(\\s+|$)");

    /** The name of a setting, such as {@code endpoints:}. */
    private static final Pattern LABEL = Pattern.compile("^[\\p{L}_][\\p{L}\\w.-]*(\\s*=|:(?=\\s|$|\\w+://))\\s*");

    private static final Pattern WITH_PORT_OR_SCHEME = Pattern.compile(".*:\\d+/?|\\w+://.+");

    private PastedAddresses() {}

    /**
     * Returns the addresses with commas between them. A text that is already such a list stays as it is, and so does one
     * without any address. Whatever is not understood stays in the list, so that parsing rejects it.
     */
    public static String read(String text) {
        List<String> addresses = withHalfWidthSigns(text)
                .lines()
                .flatMap(PastedAddresses::addressesOf)
                .toList();
        if (addresses.isEmpty() || addresses.equals(items(text, ","))) {
            return text.replaceAll("\\R", "");
        }
        return String.join(",", addresses);
    }

    private static String withHalfWidthSigns(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC)
                .replace('、', ',')
                .replaceAll("(?m)。\\h*$", "")
                .replace('。', '.');
    }

    private static Stream<String> addressesOf(String line) {
        String bare = WRAPPING.matcher(COMMENT.matcher(line).replaceFirst(""))
                .replaceAll("$1")
                .strip();
        String list = withoutLabel(ITEM_MARK.matcher(bare).replaceFirst(""));
        return items(list, "[,;]").stream().flatMap(PastedAddresses::splitAtSpaces);
    }

    private static String withoutLabel(String line) {
        Matcher label = LABEL.matcher(line);
        if (!label.find()) {
            return line;
        }
        String value = line.substring(label.end());
        return areAddresses(items(value, "[,;\\s]")) ? value : line;
    }

    private static Stream<String> splitAtSpaces(String item) {
        List<String> words = items(item, "\\s");
        return areAddresses(words) ? words.stream() : Stream.of(item);
    }

    /** Any word is a valid host name, so only a port or a scheme shows that it is meant as one. */
    private static boolean areAddresses(List<String> words) {
        return words.stream().allMatch(WITH_PORT_OR_SCHEME.asMatchPredicate());
    }

    private static List<String> items(String text, String separator) {
        return Arrays.stream(text.split(separator))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }
}
