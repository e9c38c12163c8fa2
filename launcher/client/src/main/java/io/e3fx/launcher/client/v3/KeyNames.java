package io.e3fx.launcher.client.v3;

import com.google.protobuf.ByteString;
import io.e3fx.launcher.client.ByteText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns keys of the v3 API, which may be any bytes, into paths of a tree, and back without loss. A key that begins with a
 * slash is its own path. An invisible mark (U+2060) stands for what a path cannot say:
 *
 * <ul>
 *   <li>a key that does not begin with a slash has the mark before its name;
 *   <li>an empty name, as between two slashes, is shown as ∅;
 *   <li>a key {@code /a/b} that is also the directory of {@code /a/b/c} stands in it as {@code (b)}.
 * </ul>
 *
 * <p>With another separator ({@link #SEPARATORS}) a path still has slashes between the names, and a slash within a name
 * becomes a character that looks like one. Such a path begins with an invisible sign for its separator. So each path tells
 * its key, and a new key gets the separator of its directory.
 *
 * <p>A mark in the key itself is written like bytes that are no text ({@link ByteText}). Stateless.
 */
public final class KeyNames {

    /** The separators of names that a person may choose, the default first. */
    public static final String SEPARATORS = "/:.-_|#";

    /** The usual separator, and that of each path. */
    public static final char SLASH = '/';

    static final String ROOT = "/";

    private static final char MARK_CHARACTER = '\u2060';
    private static final String MARK = String.valueOf(MARK_CHARACTER);
    private static final String MARK_ITSELF = "\uDCE2\uDC81\uDCA0";
    private static final String EMPTY_NAME = "∅" + MARK;
    private static final String SLASH_IN_NAME = "\u2215" + MARK;
    private static final String OWN_END = ")" + MARK;

    /**
     * The sign of the first separator, followed by those of the others: Unicode's variation selectors, which are invisible.
     */
    private static final char FIRST_SIGN = '\uFE00';

    /** What stands before the first name of a path. */
    private static final Pattern FRONT = Pattern.compile("/([\uFE01-\uFE06]\u2060)?\u2060?");

    private KeyNames() {}

    /** The key of a path as other programs write it. */
    public static String text(String path) {
        return path.contains(MARK) ? ByteText.of(key(path).toByteArray()) : path;
    }

    /** A path, or a part of one, without invisible characters. */
    public static String seen(String path) {
        return path.replaceAll("[\uFE01-\uFE06]?\u2060", "");
    }

    /** The path of a key that is written as in other programs. */
    public static String path(String text, char separator) {
        return path(ByteString.copyFrom(ByteText.bytes(text)), separator);
    }

    /** The path that a key or directory gets in another directory. */
    public static String in(String directory, String path, char separator) {
        String whole = isOwn(path) ? directory(path) : path;
        Matcher front = FRONT.matcher(whole);
        int start = front.lookingAt() ? front.end() : 0;
        String name = whole.substring(Math.max(start, whole.lastIndexOf(SLASH) + 1));
        if (!directory.equals(ROOT)) {
            return directory + SLASH + name;
        }
        if (separator(whole) == separator) {
            return front.group() + name;
        }
        return separator == SLASH ? ROOT + name : ROOT + sign(separator) + MARK + name;
    }

    /** The path of a key. */
    static String path(ByteString key, char separator) {
        String text = ByteText.of(key.toByteArray()).replace(MARK, MARK_ITSELF);
        return separator == SLASH
                ? withSlashes(text)
                : ROOT
                        + sign(separator)
                        + withSlashes(text.replace(ROOT, SLASH_IN_NAME).replace(separator, SLASH))
                                .substring(1);
    }

    private static String withSlashes(String text) {
        String path = text.startsWith("/") ? text : "/" + MARK + text;
        return path.contains("//") || path.endsWith("/") ? withEmptyNames(path) : path;
    }

    private static String withEmptyNames(String path) {
        StringBuilder named = new StringBuilder();
        for (String name : path.substring(1).split("/", -1)) {
            named.append('/').append(name.isEmpty() ? EMPTY_NAME : name);
        }
        return named.toString();
    }

    /**
     * The key of a path.
     *
     * @throws IllegalArgumentException when the path has half of a surrogate pair
     */
    static ByteString key(String path) {
        String spelled = isOwn(path) ? directory(path) : path;
        char separator = separator(path);
        String signed = separator == SLASH ? spelled : ROOT + spelled.substring(3);
        String named = signed.replace(EMPTY_NAME, "");
        String text = named.startsWith("/" + MARK) ? named.substring(2) : named;
        return ByteString.copyFrom(ByteText.bytes(
                separator == SLASH ? text : text.replace(SLASH, separator).replace(SLASH_IN_NAME, ROOT)));
    }

    /** The prefix of all keys below a directory; empty for the root. */
    static ByteString prefix(String directory) {
        return directory.equals(ROOT) ? ByteString.EMPTY : key(directory).concat(bytes(separator(directory)));
    }

    /** A separator as it stands in keys. */
    static ByteString bytes(char separator) {
        return ByteString.copyFromUtf8(String.valueOf(separator));
    }

    /** The separator that a path tells; the root tells none, and counts as one with slashes. */
    private static char separator(String path) {
        boolean isSigned = path.length() > 2
                && path.charAt(2) == MARK_CHARACTER
                && path.charAt(1) > FIRST_SIGN
                && path.charAt(1) < FIRST_SIGN + SEPARATORS.length();
        return isSigned ? SEPARATORS.charAt(path.charAt(1) - FIRST_SIGN) : SLASH;
    }

    private static String sign(char separator) {
        return (char) (FIRST_SIGN + SEPARATORS.indexOf(separator)) + MARK;
    }

    /** The path, inside a directory, of the key with the directory's own name. */
    public static String own(String directory) {
        return directory + "/(" + directory.substring(directory.lastIndexOf('/') + 1) + OWN_END;
    }

    /** Whether a path was made by {@link #own}. */
    static boolean isOwn(String path) {
        return path.endsWith(OWN_END);
    }

    /** The directory that holds a path. */
    static String directory(String path) {
        int slash = path.lastIndexOf('/');
        return slash <= 0 ? ROOT : path.substring(0, slash);
    }
}
