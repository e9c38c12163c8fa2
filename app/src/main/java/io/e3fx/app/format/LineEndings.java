package io.e3fx.app.format;

/** The line endings that a text has. A carriage return without a line feed ends no line. */
public enum LineEndings {
    NONE,
    LF,
    CRLF,
    MIXED;

    public static LineEndings of(String text) {
        LineEndings found = NONE;
        for (int feed = text.indexOf('\n'); feed >= 0; feed = text.indexOf('\n', feed + 1)) {
            LineEndings next = text.startsWith("\r", feed - 1) ? CRLF : LF;
            if (found != NONE && found != next) {
                return MIXED;
            }
            found = next;
        }
        return found;
    }

    /** Returns the text with this ending on every line; only {@link #LF} and {@link #CRLF} change it. */
    public String applyTo(String text) {
        return switch (this) {
            case LF -> text.replace("\r\n", "\n");
            case CRLF -> LF.applyTo(text).replace("\n", "\r\n");
            case NONE, MIXED -> text;
        };
    }
}
