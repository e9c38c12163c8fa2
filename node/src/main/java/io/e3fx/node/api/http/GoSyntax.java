package io.e3fx.node.api.http;

import java.util.Optional;

/**
 * Validates JSON syntax and reports errors with the messages of etcd's decoder (recorded case members-post-bad-json).
 * Confined to one thread.
 */
public final class GoSyntax {
    /** The maximum nesting depth that Go's JSON decoder accepts. */
    private static final int MAX_DEPTH = 10_000;

    private static final int END = -1;

    private final byte[] text;
    private int position;

    private GoSyntax(byte[] text, int position) {
        this.text = text;
        this.position = position;
    }

    /** Returns the first syntax error, or empty if the text is a single valid JSON value. */
    public static Optional<String> problem(byte[] text) {
        try {
            GoSyntax syntax = new GoSyntax(text, 0);
            syntax.firstValue();
            if (syntax.skipWhitespace() != END) {
                throw syntax.error("after top-level value");
            }
            return Optional.empty();
        } catch (SyntaxException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the end offset of the first value at or after {@code from}, ignoring any text that follows. Truncated
     * input is reported as "unexpected EOF", as by Go's streaming decoder and unlike {@link #problem}.
     */
    public static int end(byte[] text, int from) throws SyntaxException {
        GoSyntax syntax = new GoSyntax(text, from);
        try {
            syntax.firstValue();
            return syntax.position;
        } catch (SyntaxException e) {
            throw syntax.peek() == END ? new SyntaxException("unexpected EOF") : e;
        }
    }

    /** Reads one complete value. Uses no recursion, so that deeply nested input cannot overflow the stack. */
    private void firstValue() throws SyntaxException {
        StringBuilder open = new StringBuilder();
        do {
            boolean isOpened = value(open);
            if (!isOpened) {
                closeAll(open);
            }
        } while (!open.isEmpty());
    }

    /** Reads a value, or only the start of a non-empty object or array. Returns true if a nested value comes next. */
    private boolean value(StringBuilder open) throws SyntaxException {
        int first = skipWhitespace();
        switch (first) {
            case '{' -> {
                open(open, '{');
                if (skipWhitespace() == '}') {
                    return close(open);
                }
                key();
                return true;
            }
            case '[' -> {
                open(open, '[');
                return skipWhitespace() != ']' || close(open);
            }
            case '"' -> string();
            case 't' -> literal("true");
            case 'f' -> literal("false");
            case 'n' -> literal("null");
            default -> number(first);
        }
        return false;
    }

    private void open(StringBuilder open, char bracket) throws SyntaxException {
        if (open.length() == MAX_DEPTH) {
            throw error("exceeded max depth");
        }
        open.append(bracket);
        position++;
    }

    private boolean close(StringBuilder open) {
        position++;
        open.setLength(open.length() - 1);
        return false;
    }

    /** Reads the closing brackets after a value, up to the next comma. */
    private void closeAll(StringBuilder open) throws SyntaxException {
        while (!open.isEmpty()) {
            boolean inObject = open.charAt(open.length() - 1) == '{';
            int next = skipWhitespace();
            if (next == ',') {
                position++;
                if (inObject) {
                    key();
                }
                return;
            }
            if (next != (inObject ? '}' : ']')) {
                throw error(inObject ? "after object key:value pair" : "after array element");
            }
            close(open);
        }
    }

    private void key() throws SyntaxException {
        if (skipWhitespace() != '"') {
            throw error("looking for beginning of object key string");
        }
        string();
        if (skipWhitespace() != ':') {
            throw error("after object key");
        }
        position++;
    }

    private void string() throws SyntaxException {
        position++;
        while (peek() != '"') {
            int next = peek();
            if (next < ' ') {
                throw error("in string literal");
            }
            position++;
            if (next == '\\') {
                escape();
            }
        }
        position++;
    }

    private void escape() throws SyntaxException {
        if (peek() == END || "bfnrt\\/\"u".indexOf(peek()) < 0) {
            throw errorInToken("in string escape code");
        }
        boolean isUnicode = peek() == 'u';
        position++;
        for (int i = 0; isUnicode && i < 4; i++) {
            if (Character.digit(peek(), 16) < 0) {
                throw errorInToken("in \\u hexadecimal character escape");
            }
            position++;
        }
    }

    private void number(int first) throws SyntaxException {
        if (first == '-') {
            position++;
            if (!isDigit()) {
                throw errorInToken("in numeric literal");
            }
        } else if (!isDigit()) {
            throw error("looking for beginning of value");
        }
        boolean isZero = peek() == '0';
        position++;
        if (!isZero) {
            digits();
        }
        if (peek() == '.') {
            position++;
            requireDigits("after decimal point in numeric literal");
        }
        if (peek() == 'e' || peek() == 'E') {
            position++;
            if (peek() == '+' || peek() == '-') {
                position++;
            }
            requireDigits("in exponent of numeric literal");
        }
    }

    private void requireDigits(String where) throws SyntaxException {
        if (!isDigit()) {
            throw errorInToken(where);
        }
        digits();
    }

    private void digits() {
        while (isDigit()) {
            position++;
        }
    }

    private void literal(String word) throws SyntaxException {
        for (int i = 0; i < word.length(); i++) {
            if (peek() != word.charAt(i)) {
                throw errorInToken("in literal %s (expecting '%s')".formatted(word, word.charAt(i)));
            }
            position++;
        }
    }

    private boolean isDigit() {
        return peek() >= '0' && peek() <= '9';
    }

    private int peek() {
        return position < text.length ? text[position] & 0xff : END;
    }

    private int skipWhitespace() {
        while (peek() == ' ' || peek() == '\t' || peek() == '\r' || peek() == '\n') {
            position++;
        }
        return peek();
    }

    private SyntaxException error(String where) {
        return peek() == END ? new SyntaxException("unexpected end of JSON input") : errorInToken(where);
    }

    /**
     * Creates an error for an invalid character inside a token. If the input ends inside the token, the error names a
     * space as the invalid character, as Go does.
     */
    private SyntaxException errorInToken(String where) {
        int found = peek() == END ? ' ' : peek();
        return new SyntaxException("invalid character " + GoText.quotedCharacter(found) + " " + where);
    }

    /** The text is not valid JSON. */
    public static final class SyntaxException extends Exception {
        SyntaxException(String message) {
            super(message);
        }
    }
}
