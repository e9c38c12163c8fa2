package io.e3fx.node.api.v2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.e3fx.node.api.http.Utf8;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.KeyPath;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A growable JSON byte buffer with etcd's escaping (recorded case value-characters and related cases). {@code <},
 * {@code >}, {@code &}, U+2028 and U+2029 are escaped, control characters use lower-case hex, and each invalid UTF-8
 * byte becomes an escaped U+FFFD. Confined to one thread at a time.
 */
final class JsonBytes {
    private static final byte[] HEX = "0123456789abcdef".getBytes(ISO_8859_1);
    private static final byte[] UNICODE_ESCAPE = "\\u00".getBytes(ISO_8859_1);
    private static final byte[] REPLACEMENT = "\\ufffd".getBytes(ISO_8859_1);
    private static final byte[] LINE_SEPARATOR = "\\u2028".getBytes(ISO_8859_1);
    private static final byte[] PARAGRAPH_SEPARATOR = "\\u2029".getBytes(ISO_8859_1);

    /** The maximum length of a UTF-8 sequence. */
    private static final int MAX_CHARACTER_BYTES = 4;

    /** True for the bytes that need no escaping. */
    private static final boolean[] PLAIN = new boolean[256];

    static {
        Arrays.fill(PLAIN, ' ', 0x80, true);
        for (char special : "\"\\<>&".toCharArray()) {
            PLAIN[special] = false;
        }
    }

    private byte[] bytes;
    private int length;

    JsonBytes(int capacity) {
        bytes = new byte[capacity];
    }

    int length() {
        return length;
    }

    void truncate(int newLength) {
        length = newLength;
    }

    /** Returns a view of the content. Do not write to this object while the view is in use. */
    ByteBuffer toBuffer() {
        return ByteBuffer.wrap(bytes, 0, length);
    }

    /** Appends ASCII without escaping. */
    JsonBytes raw(byte[] ascii) {
        ensureCapacity(ascii.length);
        System.arraycopy(ascii, 0, bytes, length, ascii.length);
        length += ascii.length;
        return this;
    }

    JsonBytes raw(char ascii) {
        ensureCapacity(1);
        bytes[length++] = (byte) ascii;
        return this;
    }

    /** Appends another buffer's content without escaping. */
    JsonBytes raw(JsonBytes other) {
        ensureCapacity(other.length);
        System.arraycopy(other.bytes, 0, bytes, length, other.length);
        length += other.length;
        return this;
    }

    JsonBytes number(long number) {
        return raw(Long.toString(number).getBytes(ISO_8859_1));
    }

    /** Appends a quoted string. */
    JsonBytes text(String text) {
        return text(Bytes.of(text));
    }

    /** Appends a quoted string. */
    JsonBytes text(Bytes text) {
        return raw('"').escaped(text).raw('"');
    }

    /** Appends a quoted key. */
    JsonBytes key(KeyPath key) {
        raw('"');
        if (key.isRoot()) {
            raw('/');
        }
        for (Bytes name : key.names()) {
            raw('/').escaped(name);
        }
        return raw('"');
    }

    /** Appends escaped text without quotes. */
    JsonBytes escaped(Bytes text) {
        int size = text.length();
        ensureCapacity(size);
        text.copyTo(bytes, length);
        for (int i = 0; i < size; i++) {
            if (!PLAIN[bytes[length + i] & 0xff]) {
                length += i;
                return escapedFrom(text, i);
            }
        }
        length += size;
        return this;
    }

    private JsonBytes escapedFrom(Bytes text, int from) {
        int at = from;
        while (at < text.length()) {
            int octet = text.at(at);
            if (PLAIN[octet]) {
                raw((char) octet);
                at++;
            } else if (octet < 0x80) {
                escape(octet);
                at++;
            } else {
                at += multiByte(text, at);
            }
        }
        return this;
    }

    private void escape(int ascii) {
        switch (ascii) {
            case '"', '\\' -> raw('\\').raw((char) ascii);
            case '\n' -> raw('\\').raw('n');
            case '\r' -> raw('\\').raw('r');
            case '\t' -> raw('\\').raw('t');
            default -> {
                raw(UNICODE_ESCAPE);
                raw((char) HEX[ascii >> 4]).raw((char) HEX[ascii & 0xf]);
            }
        }
    }

    /**
     * Appends the character at offset {@code at}, or U+FFFD for an invalid byte. Returns the number of bytes consumed.
     */
    private int multiByte(Bytes text, int at) {
        int copied = Math.min(MAX_CHARACTER_BYTES, text.length() - at);
        ensureCapacity(copied);
        text.copyTo(at, bytes, length, copied);
        int size = Utf8.sequenceLength(bytes, length, length + copied);
        if (size == 0) {
            raw(REPLACEMENT);
            return 1;
        }
        boolean separator = text.at(at) == 0xe2 && text.at(at + 1) == 0x80;
        if (separator && text.at(at + 2) == 0xa8) {
            raw(LINE_SEPARATOR);
        } else if (separator && text.at(at + 2) == 0xa9) {
            raw(PARAGRAPH_SEPARATOR);
        } else {
            length += size;
        }
        return size;
    }

    private void ensureCapacity(int more) {
        if (more > bytes.length - length) {
            int wanted = Math.addExact(length, more);
            bytes = Arrays.copyOf(bytes, Math.max(wanted, (int) Math.min(2L * bytes.length, 1 << 30)));
        }
    }
}
