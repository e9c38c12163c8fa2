package io.e3fx.app.ui.text;

/**
 * Replaces invisible and layout-altering characters with visible symbols. The replacement is one for one, so offsets
 * are preserved. Stateless.
 */
final class VisibleCharacters {

    /**
     * The symbol for a carriage return. Every font has this arrow, but not every font has the Unicode control pictures.
     */
    private static final char RETURN = '\u21B5';

    private static final char OTHER = '\u00A4';
    private static final char SPACE = '\u00B7';

    private VisibleCharacters() {}

    static boolean isSpace(char c) {
        return c == '\t' || Character.isSpaceChar(c);
    }

    /** Like {@link #shown}, with a dot for each plain space. Tabs and other spaces stay, because their widths differ. */
    static String shownSpaces(String text, int from, int to) {
        return shown(text, from, to).replace(' ', SPACE);
    }

    /** Whether the character is displayed as a symbol. */
    static boolean needsSymbol(char c) {
        if ((c >= ' ' && c < 0x7F) || c == '\t') {
            return false;
        }
        return c < 0xA0
                || c == '\u00AD'
                || (c >= '\u200B' && c <= '\u200F')
                || (c >= '\u2028' && c <= '\u202E')
                || (c >= '\u2060' && c <= '\u206F')
                || c == '\uFEFF';
    }

    /** Returns a substring of {@code text} in which invisible characters are replaced with symbols. */
    static String shown(String text, int from, int to) {
        int at = from;
        while (at < to && !isReplaced(text, at)) {
            at++;
        }
        if (at == to) {
            return text.substring(from, to);
        }
        StringBuilder shown = new StringBuilder(to - from).append(text, from, at);
        for (; at < to; at++) {
            shown.append(isReplaced(text, at) ? symbol(text.charAt(at)) : text.charAt(at));
        }
        return shown.toString();
    }

    private static char symbol(char c) {
        return c == '\r' ? RETURN : OTHER;
    }

    private static boolean isReplaced(String text, int at) {
        char c = text.charAt(at);
        return needsSymbol(c) || (Character.isSurrogate(c) && isUnpaired(text, at));
    }

    /** Whether the surrogate is unpaired, and so cannot be drawn. */
    private static boolean isUnpaired(String text, int at) {
        char c = text.charAt(at);
        return Character.isHighSurrogate(c)
                ? at + 1 == text.length() || !Character.isLowSurrogate(text.charAt(at + 1))
                : at == 0 || !Character.isHighSurrogate(text.charAt(at - 1));
    }
}
