package io.e3fx.keyspace.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A single-pass scanner for syntax highlighting that accepts any input. Not thread-safe. */
final class Tokens {

    static final Set<String> WORDS = Set.of("true", "false", "null");

    private final String text;
    private final List<Token> found = new ArrayList<>();
    private int position;
    private int lineStart;
    private int lineEnd = -1;

    Tokens(String text) {
        this.text = text;
    }

    List<Token> found() {
        return found;
    }

    int position() {
        return position;
    }

    int length() {
        return text.length();
    }

    char charAt(int offset) {
        return text.charAt(offset);
    }

    boolean hasMore() {
        return position < text.length();
    }

    char current() {
        return text.charAt(position);
    }

    boolean lookingAt(String part) {
        return text.startsWith(part, position);
    }

    /** Returns the text from the current position up to the offset. */
    String upTo(int offset) {
        return text.substring(position, offset);
    }

    void skip(int count) {
        position = Math.min(text.length(), position + count);
    }

    void skipTo(int offset) {
        position = Math.clamp(offset, position, text.length());
    }

    /** Rewinds to an offset, which must not be before the end of the last token. */
    void rewindTo(int offset) {
        position = offset;
    }

    void skipWhitespace() {
        while (hasMore() && (current() == ' ' || current() == '\t' || current() == '\r')) {
            position++;
        }
    }

    /** Returns the offset of the next occurrence of {@code part}, or the text's length if there is none. */
    int find(String part) {
        int offset = text.indexOf(part, position);
        return offset < 0 ? text.length() : offset;
    }

    /**
     * Returns the end of the current line. The result is cached, so that a very long line is not rescanned for each
     * token.
     */
    int endOfLine() {
        if (position < lineStart || position > lineEnd) {
            lineStart = position;
            lineEnd = find("\n");
        }
        return lineEnd;
    }

    /** Returns the offset of the next {@code c} on the current line, or of the line's end if there is none. */
    int findInLine(char c) {
        int offset = position;
        while (offset < text.length() && text.charAt(offset) != c && text.charAt(offset) != '\n') {
            offset++;
        }
        return offset;
    }

    void take(int to, Token.Kind kind) {
        int end = Math.clamp(to, position, text.length());
        if (end > position) {
            found.add(new Token(position, end, kind));
        }
        position = end;
    }

    /** Returns the offset after the closing quote, or {@code limit} if the string is unterminated. */
    int endOfQuoted(char quote, int limit) {
        int offset = position + 1;
        while (offset < limit && text.charAt(offset) != quote) {
            offset += text.charAt(offset) == '\\' && quote == '"' ? 2 : 1;
        }
        return Math.min(limit, offset + 1);
    }

    /**
     * Consumes the next word, stopping at {@code limit}, and emits a token if it is a number or a keyword. If no word
     * starts here, skips one character.
     */
    void takeScalar(int limit) {
        int end = position;
        while (end < limit && isPartOfScalar(text.charAt(end))) {
            end++;
        }
        if (end == position) {
            skip(1);
            return;
        }
        String word = text.substring(position, Math.min(end, position + 40));
        char first = word.charAt(0);
        boolean isNumber = Character.isDigit(first)
                || (word.length() > 1 && (first == '-' || first == '+') && Character.isDigit(word.charAt(1)));
        if (WORDS.contains(word)) {
            take(end, Token.Kind.WORD);
        } else if (isNumber) {
            take(end, Token.Kind.NUMBER);
        } else {
            skipTo(end);
        }
    }

    private static boolean isPartOfScalar(char c) {
        return Character.isLetterOrDigit(c) || c == '-' || c == '+' || c == '.' || c == '_';
    }

    static List<Token> json(String text) {
        Tokens tokens = new Tokens(text);
        while (tokens.hasMore()) {
            char c = tokens.current();
            if (c == '"') {
                int end = tokens.endOfQuoted('"', tokens.endOfLine());
                boolean isName = tokens.nextAfter(end) == ':';
                tokens.take(end, isName ? Token.Kind.NAME : Token.Kind.STRING);
            } else if ("{}[],:".indexOf(c) >= 0) {
                tokens.take(tokens.position() + 1, Token.Kind.SIGN);
            } else {
                tokens.takeScalar(text.length());
            }
        }
        return tokens.found();
    }

    private char nextAfter(int offset) {
        int next = offset;
        while (next < text.length() && Character.isWhitespace(text.charAt(next))) {
            next++;
        }
        return next < text.length() ? text.charAt(next) : ' ';
    }
}
