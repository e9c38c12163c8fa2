package io.e3fx.app.ui.text;

import java.text.BreakIterator;

/** Moves the cursor by grapheme cluster or by word. Stateless. */
final class CursorMovement {

    /** The number of chars examined next to the cursor; grapheme clusters are assumed to be no longer. */
    private static final int MAX_GRAPHEME_CHARS = 64;

    private CursorMovement() {}

    /** Returns the offset after the next character. A line terminator counts as one character. */
    static int next(String text, int offset) {
        if (offset >= text.length()) {
            return text.length();
        }
        if (text.startsWith("\r\n", offset)) {
            return offset + 2;
        }
        int end = Math.min(text.length(), offset + MAX_GRAPHEME_CHARS);
        BreakIterator characters = BreakIterator.getCharacterInstance();
        characters.setText(text.substring(offset, end));
        int next = characters.following(0);
        return next == BreakIterator.DONE ? end : offset + next;
    }

    /** Returns the offset of the previous character. */
    static int previous(String text, int offset) {
        if (offset <= 0) {
            return 0;
        }
        if (offset > 1 && text.startsWith("\r\n", offset - 2)) {
            return offset - 2;
        }
        int start = Math.max(0, offset - MAX_GRAPHEME_CHARS);
        BreakIterator characters = BreakIterator.getCharacterInstance();
        characters.setText(text.substring(start, offset));
        int previous = characters.preceding(offset - start);
        return previous == BreakIterator.DONE ? start : start + previous;
    }

    /** Returns the start of the offset's line. A byte order mark stays before the first line. */
    static int lineStart(String text, int offset) {
        int start = text.lastIndexOf('\n', offset - 1) + 1;
        return start == 0 && text.startsWith("\uFEFF") ? 1 : start;
    }

    /** Returns the end of the offset's line, before its terminator. */
    static int lineEnd(String text, int offset) {
        int feed = text.indexOf('\n', offset);
        if (feed < 0) {
            return text.length();
        }
        return text.startsWith("\r", feed - 1) ? feed - 1 : feed;
    }

    /** Returns the offset of a 0-based line and column, or the nearest one in the text. */
    static int offsetOf(String text, int line, int column) {
        int start = 0;
        for (int skipped = 0, feed = text.indexOf('\n'); skipped < line && feed >= 0; skipped++) {
            start = feed + 1;
            feed = text.indexOf('\n', start);
        }
        return start + Math.clamp(column, 0, Math.max(0, lineEnd(text, start) - start));
    }

    /** Returns the end of the current or next word. */
    static int nextWord(String text, int offset) {
        int at = offset;
        if (at < text.length() && kind(text.charAt(at)) == Kind.LINE_END) {
            return next(text, at);
        }
        while (at < text.length() && kind(text.charAt(at)) == Kind.BLANK) {
            at++;
        }
        Kind kind = at < text.length() ? kind(text.charAt(at)) : Kind.LINE_END;
        while (kind != Kind.LINE_END && at < text.length() && kind(text.charAt(at)) == kind) {
            at++;
        }
        return at;
    }

    /** Returns the start of the current or previous word. */
    static int previousWord(String text, int offset) {
        int at = offset;
        if (at > 0 && kind(text.charAt(at - 1)) == Kind.LINE_END) {
            return previous(text, at);
        }
        while (at > 0 && kind(text.charAt(at - 1)) == Kind.BLANK) {
            at--;
        }
        Kind kind = at > 0 ? kind(text.charAt(at - 1)) : Kind.LINE_END;
        while (kind != Kind.LINE_END && at > 0 && kind(text.charAt(at - 1)) == kind) {
            at--;
        }
        return at;
    }

    /** Returns the start of the word, punctuation or whitespace at the offset. */
    static int wordStart(String text, int offset) {
        int at = offset;
        while (at > 0 && at < text.length() && kind(text.charAt(at - 1)) == kind(text.charAt(at))) {
            at--;
        }
        return at;
    }

    /** Returns the end of the word, punctuation or whitespace at the offset. */
    static int wordEnd(String text, int offset) {
        int at = offset;
        while (at < text.length() && kind(text.charAt(at)) == kind(text.charAt(offset))) {
            at++;
        }
        return at;
    }

    private enum Kind {
        WORD,
        SIGN,
        BLANK,
        LINE_END
    }

    private static Kind kind(char c) {
        if (c == '\n' || c == '\r') {
            return Kind.LINE_END;
        }
        if (Character.isWhitespace(c)) {
            return Kind.BLANK;
        }
        return Character.isLetterOrDigit(c) || c == '_' || Character.isSurrogate(c) ? Kind.WORD : Kind.SIGN;
    }
}
