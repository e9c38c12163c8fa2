package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import java.util.Optional;
import java.util.regex.Pattern;

/** Collects the evidence of whether a file's keys, or its values, are base64. Confined to one thread. */
final class Base64Evidence {

    enum Verdict {
        /** There are only empty strings, which mean the same either way. */
        EMPTY,
        /** Some strings are not base64. */
        TEXT,
        /** Some strings are not base64, but others are clearly encoded. */
        MIXED,
        /** All strings are base64, but they read as words and decode to binary data: {@code true}, {@code /app/key}. */
        WORDS,
        /** All strings are base64, which may be a coincidence. */
        POSSIBLE,
        /** All strings are base64, and some are clearly encoded. */
        CLEAR
    }

    private static final Pattern WORD = Pattern.compile("[A-Z]?[a-z0-9/]*|[B-Z][A-Z]*");
    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\x7F]");

    private int firstLine;
    private int firstTextLine;
    private boolean hasClear;
    private boolean hasPossible;

    /** Whether the name is the base64 of a key that starts with a slash. */
    static boolean isEncodedPath(Bytes name) {
        return name.has(0, 'L')
                && decode(name.text())
                        .filter(key -> key.has(0, '/') && isPrintable(key))
                        .isPresent();
    }

    void add(String text, int line) {
        if (text.isEmpty() || (hasClear && firstTextLine > 0)) {
            return;
        }
        firstLine = firstLine == 0 ? line : firstLine;
        Optional<Bytes> decoded = decode(text);
        if (decoded.isEmpty()) {
            firstTextLine = firstTextLine == 0 ? line : firstTextLine;
        } else if (!hasClear) {
            boolean isPrintable = isPrintable(decoded.get());
            hasClear = text.endsWith("=") || (isPrintable && decoded.get().indexOf('/', 0) >= 0);
            hasPossible |= isPrintable || !WORD.matcher(text).matches();
        }
    }

    Verdict verdict() {
        if (firstTextLine > 0) {
            return hasClear ? Verdict.MIXED : Verdict.TEXT;
        }
        if (hasClear || hasPossible) {
            return hasClear ? Verdict.CLEAR : Verdict.POSSIBLE;
        }
        return firstLine > 0 ? Verdict.WORDS : Verdict.EMPTY;
    }

    /** The line of the first string that is not base64, or else of the first string. */
    int line() {
        return firstTextLine > 0 ? firstTextLine : firstLine;
    }

    /** Decodes base64 as an encoder writes it: padded, and perhaps wrapped. */
    private static Optional<Bytes> decode(String text) {
        String joined = text.replace("\n", "").replace("\r", "");
        try {
            return joined.length() % 4 == 0 ? Optional.of(Bytes.ofBase64(joined)) : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static boolean isPrintable(Bytes bytes) {
        return bytes.isText() && !CONTROL_CHARACTER.matcher(bytes.text()).find();
    }
}
