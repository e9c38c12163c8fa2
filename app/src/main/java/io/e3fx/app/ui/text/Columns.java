package io.e3fx.app.ui.text;

/** Computes character widths, in columns, for a monospaced font. Stateless. */
final class Columns {

    /** The distance between tab stops. */
    static final int TAB = 4;

    private static final int FIRST_WIDE = 0x1100;

    /** The ranges of double-width characters, as pairs of first and last code point. */
    private static final int[] WIDE = {
        0x1100, 0x115F, 0x2E80, 0x303E, 0x3041, 0x33FF, 0x3400, 0x4DBF, 0x4E00, 0x9FFF, 0xA000,
        0xA4CF, 0xAC00, 0xD7A3, 0xF900, 0xFAFF, 0xFE30, 0xFE4F, 0xFF00, 0xFF60, 0xFFE0, 0xFFE6,
        0x1F300, 0x1F64F, 0x1F680, 0x1F6FF, 0x1F900, 0x1F9FF, 0x20000, 0x3FFFD
    };

    private Columns() {}

    /**
     * Returns the width of a code point.
     *
     * @param at its starting column, which determines the width of a tab
     */
    static int of(int codePoint, int at) {
        if (codePoint >= ' ' && codePoint < 0x300) {
            return 1;
        }
        if (codePoint == '\t') {
            return TAB - at % TAB;
        }
        return switch (Character.getType(codePoint)) {
            case Character.NON_SPACING_MARK, Character.ENCLOSING_MARK -> 0;
            default -> codePoint >= FIRST_WIDE && isWide(codePoint) ? 2 : 1;
        };
    }

    /** Returns the width from the start of a row to an offset in it. */
    static int between(String text, int rowStart, int to) {
        int column = 0;
        for (int at = rowStart; at < to; ) {
            int codePoint = text.codePointAt(at);
            column += of(codePoint, column);
            at += Character.charCount(codePoint);
        }
        return column;
    }

    /** Returns the offset of the character in the given column, or the row's end if the row is shorter. */
    static int offsetAt(String text, int rowStart, int rowEnd, int column) {
        int now = 0;
        int at = rowStart;
        while (at < rowEnd) {
            int codePoint = text.codePointAt(at);
            now += of(codePoint, now);
            if (now > column) {
                return at;
            }
            at += Character.charCount(codePoint);
        }
        return at;
    }

    private static boolean isWide(int codePoint) {
        for (int block = 0; block < WIDE.length; block += 2) {
            if (codePoint >= WIDE[block] && codePoint <= WIDE[block + 1]) {
                return true;
            }
        }
        return false;
    }
}
