package io.e3fx.app.session.connection;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import java.io.ByteArrayOutputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decodes keys and values stored in format 1 of the settings and drafts. */
public final class Format1 {

    /**
     * Matches an escaped byte. Format 1 stores a byte that is not valid UTF-8 as the unpaired surrogate U+DC00 plus the
     * byte's value.
     */
    private static final Pattern BYTE = Pattern.compile("[\uDC80-\uDCFF]");

    /** An invisible character that marks the preceding part of a stored path as not belonging to the actual key. */
    private static final String MARK = "\u2060";

    /**
     * Matches the marker at the start of a stored path that says which of {@link TreePath#SEPARATORS} the path uses.
     * The marker encodes this as a Unicode variation selector.
     */
    private static final Pattern SEPARATOR = Pattern.compile("/([\uFE01-\uFE06])" + MARK);

    private static final char FIRST_SELECTOR = '\uFE00';

    private Format1() {}

    /** Decodes a value that was stored in format 1. */
    public static Bytes value(String stored) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Matcher escape = BYTE.matcher(stored);
        int at = 0;
        for (; escape.find(); at = escape.end()) {
            bytes.writeBytes(Bytes.of(stored.substring(at, escape.start())).toArray());
            bytes.write(stored.charAt(escape.start()));
        }
        return Bytes.of(bytes.toByteArray()).concat(Bytes.of(stored.substring(at)));
    }

    /** Decodes a path that was stored in format 1. */
    public static TreePath key(String stored) {
        if (stored.equals("/")) {
            return TreePath.ROOT;
        }
        boolean isOwn = stored.endsWith(")" + MARK);
        String path = isOwn ? stored.substring(0, Math.max(0, stored.lastIndexOf('/'))) : stored;
        char separator = TreePath.SLASH;
        Matcher selector = SEPARATOR.matcher(path);
        if (selector.lookingAt()) {
            separator = TreePath.SEPARATORS.charAt(selector.group(1).charAt(0) - FIRST_SELECTOR);
            path = "/" + path.substring(selector.end());
        }
        String text = path.replace("\u2205" + MARK, "")
                .replaceFirst("^/" + MARK, "")
                .replace(TreePath.SLASH, separator)
                .replace("\u2215" + MARK, "/");
        return new TreePath(value(text), separator, isOwn);
    }
}
