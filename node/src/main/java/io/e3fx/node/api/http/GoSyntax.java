package io.e3fx.node.api.http;

import java.util.Optional;

/**
 * Validates JSON syntax and reports errors with the messages of etcd's decoder (case members-post-bad-json). Confined
 * to one thread.
 */
public final class GoSyntax {
    /** Go's nesting limit. */
    private static final int MOST_LEVELS = 10_000;

    private static final int END = -1;

    private final byte[] text;
    private int at;

    private GoSyntax(byte[] text, int at) {
        this.text = text;
        this.at = at;
    }

    /** Returns the first syntax error, or empty if the text is a single valid JSON value. */
    public static Optional<String> problem(byte[] text) {
        try {
            GoSyntax syntax = new GoSyntax(text, 0);
            syntax.firstValue();
            if (syntax.afterBlanks() != END) {
                throw syntax.wrong("after top-level value");
            }
            return Optional.empty();
        } catch (WrongException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the end offset of the first value at or after {@code from}, ignoring any text that follows. Like Go's
     * streaming decoder, it reports truncated input with a different message than {@link #problem}.
     */
    static int end(byte[] text, int from) throws WrongException {
        GoSyntax syntax = new GoSyntax(text, from);
        try {
            syntax.firstValue();
            return syntax.at;
        } catch (WrongException e) {
            throw syntax.peek() == END ? new WrongException("unexpected EOF") : e;
        }
    }

    /** Iterative, so that deeply nested input cannot overflow the stack. */
    private void firstValue() throws WrongException {
        StringBuilder open = new StringBuilder();
        do {
            boolean isOpened = value(open);
            if (!isOpened) {
                closeAll(open);
            }
        } while (!open.isEmpty());
    }

    /** Reads a value, or only the start of a non-empty object or array. Returns true if a nested value comes next. */
    private boolean value(StringBuilder open) throws WrongException {
        int first = afterBlanks();
        switch (first) {
            case '{' -> {
                open(open, '{');
                if (afterBlanks() == '}') {
                    return close(open);
                }
                key();
                return true;
            }
            case '[' -> {
                open(open, '[');
                return afterBlanks() != ']' || close(open);
            }
            case '"' -> string();
            case 't' -> literal("true");
            case 'f' -> literal("false");
            case 'n' -> literal("null");
            default -> number(first);
        }
        return false;
    }

    private void open(StringBuilder open, char bracket) throws WrongException {
        if (open.length() == MOST_LEVELS) {
            throw wrong("exceeded max depth");
        }
        open.append(bracket);
        at++;
    }

    private boolean close(StringBuilder open) {
        at++;
        open.setLength(open.length() - 1);
        return false;
    }

    /** Reads the closing brackets after a value, up to the next comma. */
    private void closeAll(StringBuilder open) throws WrongException {
        while (!open.isEmpty()) {
            boolean inObject = open.charAt(open.length() - 1) == '{';
            int next = afterBlanks();
            if (next == ',') {
                at++;
                if (inObject) {
                    key();
                }
                return;
            }
            if (next != (inObject ? '}' : ']')) {
                throw wrong(inObject ? "after object key:value pair" : "after array element");
            }
            close(open);
        }
    }

    private void key() throws WrongException {
        if (afterBlanks() != '"') {
            throw wrong("looking for beginning of object key string");
        }
        string();
        if (afterBlanks() != ':') {
            throw wrong("after object key");
        }
        at++;
    }

    private void string() throws WrongException {
        at++;
        while (peek() != '"') {
            int next = peek();
            if (next < ' ') {
                throw wrong("in string literal");
            }
            at++;
            if (next == '\\') {
                escape();
            }
        }
        at++;
    }

    private void escape() throws WrongException {
        if (peek() == END || "bfnrt\\/\"u".indexOf(peek()) < 0) {
            throw wrongInside("in string escape code");
        }
        boolean isUnicode = peek() == 'u';
        at++;
        for (int i = 0; isUnicode && i < 4; i++) {
            if (Character.digit(peek(), 16) < 0) {
                throw wrongInside("in \\u hexadecimal character escape");
            }
            at++;
        }
    }

    private void number(int first) throws WrongException {
        if (first == '-') {
            at++;
            if (!isDigit()) {
                throw wrongInside("in numeric literal");
            }
        } else if (!isDigit()) {
            throw wrong("looking for beginning of value");
        }
        boolean isZero = peek() == '0';
        at++;
        if (!isZero) {
            digits();
        }
        if (peek() == '.') {
            at++;
            someDigits("after decimal point in numeric literal");
        }
        if (peek() == 'e' || peek() == 'E') {
            at++;
            if (peek() == '+' || peek() == '-') {
                at++;
            }
            someDigits("in exponent of numeric literal");
        }
    }

    private void someDigits(String where) throws WrongException {
        if (!isDigit()) {
            throw wrongInside(where);
        }
        digits();
    }

    private void digits() {
        while (isDigit()) {
            at++;
        }
    }

    private void literal(String word) throws WrongException {
        for (int i = 0; i < word.length(); i++) {
            if (peek() != word.charAt(i)) {
                throw wrongInside("in literal %s (expecting '%s')".formatted(word, word.charAt(i)));
            }
            at++;
        }
    }

    private boolean isDigit() {
        return peek() >= '0' && peek() <= '9';
    }

    private int peek() {
        return at < text.length ? text[at] & 0xff : END;
    }

    private int afterBlanks() {
        while (peek() == ' ' || peek() == '\t' || peek() == '\r' || peek() == '\n') {
            at++;
        }
        return peek();
    }

    private WrongException wrong(String where) {
        return peek() == END ? new WrongException("unexpected end of JSON input") : wrongInside(where);
    }

    /** Creates an error for a position inside a token, where Go reports the end of input as a space. */
    private WrongException wrongInside(String where) {
        int found = peek() == END ? ' ' : peek();
        return new WrongException("invalid character " + GoText.quotedCharacter(found) + " " + where);
    }

    /** The text is not valid JSON. */
    static final class WrongException extends Exception {
        private static final long serialVersionUID = 1L;

        WrongException(String message) {
            super(message);
        }
    }
}
