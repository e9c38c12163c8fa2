package io.e3fx.node.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.text.GoFormat;

/** How Go's libraries, and so etcd, treat invalid UTF-8 and quote a character. */
public final class GoText {
    private GoText() {}

    /** These bytes as a text, with one U+FFFD for each byte that is no UTF-8. */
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

    /** With U+FFFD in place of each half of a pair that stands alone, so that it can be written as UTF-8. */
    public static String withoutHalves(String text) {
        StringBuilder whole = new StringBuilder(text.length());
        text.codePoints()
                .map(point -> Character.getType(point) == Character.SURROGATE ? '\ufffd' : point)
                .forEach(whole::appendCodePoint);
        return whole.toString();
    }

    /** One byte in single quotes, taken for the character of that number. */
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
