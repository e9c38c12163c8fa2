package io.e3fx.node.api.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** UTF-8 validation. */
public final class Utf8 {
    private Utf8() {}

    /** Returns whether the bytes are valid UTF-8. Each character of {@code octets} holds one byte. */
    public static boolean isValid(String octets) {
        byte[] bytes = octets.getBytes(ISO_8859_1);
        int at = 0;
        while (at < bytes.length) {
            int size = bytes[at] >= 0 ? 1 : sequenceLength(bytes, at, bytes.length);
            if (size == 0) {
                return false;
            }
            at += size;
        }
        return true;
    }

    /**
     * Returns the length (2 to 4) of the multi-byte sequence at offset {@code at}, or 0 if it is invalid or extends
     * past {@code end}.
     */
    public static int sequenceLength(byte[] text, int at, int end) {
        int first = text[at] & 0xff;
        if (first >= 0xc2 && first <= 0xdf) {
            return isByteInRange(text, end, at + 1, 0x80, 0xbf) ? 2 : 0;
        }
        if (first >= 0xe0 && first <= 0xef) {
            int low = first == 0xe0 ? 0xa0 : 0x80; // Excludes overlong encodings.
            int high = first == 0xed ? 0x9f : 0xbf; // Excludes surrogates.
            return isByteInRange(text, end, at + 1, low, high) && isByteInRange(text, end, at + 2, 0x80, 0xbf) ? 3 : 0;
        }
        if (first >= 0xf0 && first <= 0xf4) {
            int low = first == 0xf0 ? 0x90 : 0x80;
            int high = first == 0xf4 ? 0x8f : 0xbf; // Excludes code points above U+10FFFF.
            boolean valid = isByteInRange(text, end, at + 1, low, high)
                    && isByteInRange(text, end, at + 2, 0x80, 0xbf)
                    && isByteInRange(text, end, at + 3, 0x80, 0xbf);
            return valid ? 4 : 0;
        }
        return 0;
    }

    private static boolean isByteInRange(byte[] text, int end, int at, int low, int high) {
        return at < end && (text[at] & 0xff) >= low && (text[at] & 0xff) <= high;
    }
}
