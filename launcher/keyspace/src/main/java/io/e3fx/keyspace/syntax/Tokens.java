package io.e3fx.keyspace.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A single-pass scanner for syntax highlighting that accepts any input. Not thread-safe. */
final class Tokens {

    private static final Set<String> WORDS = Set.of("true", "false", "null");

    private final String text;
    private final List<Token> found = new ArrayList<>();
    private int at;
    private int lineStart;
    private int lineEnd = -1;

    Tokens(String text) {
        this.text = text;
    }

    List<Token> found() {
        return found;
    }

    int at() {
        return at;
    }

    int length() {
        return text.length();
    }

    char charAt(int offset) {
        return text.charAt(offset);
    }

    boolean hasMore() {
        return at < text.length();
    }

    char current() {
        return text.charAt(at);
    }

    boolean is(String part) {
        return text.startsWith(part, at);
    }

    void skip(int count) {
        at = Math.min(text.length(), at + count);
    }

    void skipTo(int offset) {
        at = Math.clamp(offset, at, text.length());
    }

    /** Rewinds to an offset, which must not be before the end of the last token. */
    void back(int offset) {
        at = offset;
    }

    void skipWhitespace() {
        while (hasMore() && (current() == ' ' || current() == '\t' || current() == '\r')) {
            at++;
        }
    }

    /** Returns the offset of the next occurrence of {@code part}, or the end of the text. */
    int find(String part) {
        int offset = text.indexOf(part, at);
        return offset < 0 ? text.length() : offset;
    }

    /**
     * Returns the end of the current line. Cached, because one line may span the whole text and contain many tokens.
     */
    int endOfLine() {
        if (at < lineStart || at > lineEnd) {
            lineStart = at;
            lineEnd = find("\n");
        }
        return lineEnd;
    }

    /** Returns the offset of the character in the current line, or the end of the line. */
    int findInLine(char c) {
        int offset = at;
        while (offset < text.length() && text.charAt(offset) != c && text.charAt(offset) != '\n') {
            offset++;
        }
        return offset;
    }

    void take(int to, Token.Kind kind) {
        int end = Math.clamp(to, at, text.length());
        if (end > at) {
            found.add(new Token(at, end, kind));
        }
        at = end;
    }

    /** Returns the offset after the closing quote, or {@code limit} if the string is unterminated. */
    int endOfQuoted(char quote, int limit) {
        int offset = at + 1;
        while (offset < limit && text.charAt(offset) != quote) {
            offset += text.charAt(offset) == '\\' && quote == '"' ? 2 : 1;
        }
        return Math.min(limit, offset + 1);
    }

    /** Consumes a number or keyword up to {@code limit}; skips anything else. */
    void takeScalar(int limit) {
        int end = at;
        while (end < limit && isPartOfScalar(text.charAt(end))) {
            end++;
        }
        if (end == at) {
            skip(1);
            return;
        }
        String word = text.substring(at, Math.min(end, at + 40));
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
                tokens.take(tokens.at() + 1, Token.Kind.SIGN);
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
