package io.e3fx.node.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.text.GoFormat;

/** Text conversions that match Go's, and therefore etcd's: replacing invalid UTF-8 and quoting characters. */
public final class GoText {
    private GoText() {}

    /** Decodes UTF-8, replacing each invalid byte with U+FFFD. */
    public static String decoded(byte[] text) {
        StringBuilder decoded = new StringBuilder(text.length);
        int at = 0;
        while (at < text.length) {
            if (text[at] >= 0) {
                decoded.append((char) text[at++]);
                continue;
            }
            int size = Utf8.sequenceLength(text, at, text.length);
            decoded.append(size == 0 ? "\ufffd" : new String(text, at, size, UTF_8));
            at += Math.max(1, size);
        }
        return decoded.toString();
    }

    /** Replaces each unpaired surrogate with U+FFFD, so that the text can be encoded as UTF-8. */
    public static String replaceLoneSurrogates(String text) {
        StringBuilder whole = new StringBuilder(text.length());
        text.codePoints()
                .map(point -> Character.getType(point) == Character.SURROGATE ? '\ufffd' : point)
                .forEach(whole::appendCodePoint);
        return whole.toString();
    }

    /** Formats a byte, interpreted as a code point, as a Go character literal. */
    public static String quotedCharacter(int octet) {
        if (octet == '\'' || octet == '\\') {
            return "'\\" + (char) octet + "'";
        }
        if (octet == '"') {
            return "'\"'";
        }
        if (octet < 0x80) {
            String quoted = GoFormat.quoted(String.valueOf((char) octet));
            return "'" + quoted.substring(1, quoted.length() - 1) + "'";
        }
        boolean isPrinted = octet > 0xa0 && octet != 0xad;
        return isPrinted ? "'" + (char) octet + "'" : "'\\u00%02x'".formatted(octet);
    }
}
