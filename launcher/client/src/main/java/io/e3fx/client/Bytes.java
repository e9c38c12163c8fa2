package io.e3fx.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** A sequence of bytes, ordered as etcd orders keys. Immutable. */
public final class Bytes implements Comparable<Bytes> {

    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private static final char REPLACEMENT = '\uFFFD';

    private final byte[] bytes;
    private int hash;

    private Bytes(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Creates an instance from a copy of the array. */
    public static Bytes of(byte[] bytes) {
        return new Bytes(bytes.clone());
    }

    /** Encodes the text as UTF-8. An unpaired surrogate becomes U+FFFD. */
    public static Bytes of(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return new Bytes(text.replaceAll("\\p{Cs}", "\uFFFD").getBytes(UTF_8));
            }
        }
        return new Bytes(text.getBytes(UTF_8));
    }

    /**
     * Decodes base64.
     *
     * @throws IllegalArgumentException if the text is not base64
     */
    public static Bytes ofBase64(String text) {
        return new Bytes(Base64.getDecoder().decode(text));
    }

    /** Parses the output of {@link #toString}. Unquoted text, and text after the closing quote, is taken literally. */
    public static Bytes parse(String text) {
        return Quoting.parse(text);
    }

    public int size() {
        return bytes.length;
    }

    public boolean isEmpty() {
        return bytes.length == 0;
    }

    /** A copy of the bytes. */
    public byte[] toArray() {
        return bytes.clone();
    }

    public String base64() {
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Whether the bytes are valid UTF-8, so that {@link #text} loses nothing. */
    public boolean isText() {
        if (text().indexOf(REPLACEMENT) < 0) {
            return true;
        }
        try {
            var _ = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException _) {
            return false;
        }
    }

    /** The bytes decoded as UTF-8, with U+FFFD for invalid sequences. */
    public String text() {
        return new String(bytes, UTF_8);
    }

    public boolean startsWith(Bytes prefix) {
        return prefix.size() <= size() && Arrays.equals(bytes, 0, prefix.size(), prefix.bytes, 0, prefix.size());
    }

    /** Returns the bytes between {@code from} (inclusive) and {@code to} (exclusive). */
    public Bytes slice(int from, int to) {
        return from == 0 && to == size() ? this : new Bytes(Arrays.copyOfRange(bytes, from, to));
    }

    public Bytes concat(Bytes other) {
        byte[] both = Arrays.copyOf(bytes, size() + other.size());
        System.arraycopy(other.bytes, 0, both, size(), other.size());
        return new Bytes(both);
    }

    /** Returns the first offset of the ASCII character at or after {@code from}, or -1 if there is none. */
    public int indexOf(char ascii, int from) {
        for (int i = from; i < bytes.length; i++) {
            if (bytes[i] == ascii) {
                return i;
            }
        }
        return -1;
    }

    /** The last offset of an ASCII character, or -1. */
    public int lastIndexOf(char ascii) {
        int i = bytes.length - 1;
        while (i >= 0 && bytes[i] != ascii) {
            i--;
        }
        return i;
    }

    /** Whether the byte at the offset is the given ASCII character. */
    public boolean has(int offset, char ascii) {
        return offset < bytes.length && bytes[offset] == ascii;
    }

    /** Replaces every occurrence of one ASCII character with another. */
    public Bytes replace(char from, char to) {
        byte[] replaced = bytes.clone();
        for (int i = indexOf(from, 0); i >= 0; i = indexOf(from, i + 1)) {
            replaced[i] = (byte) to;
        }
        return new Bytes(replaced);
    }

    /** The bytes as a Go string literal, which is what {@code etcdctl txn} reads. */
    public String quoted() {
        return Quoting.quoted(bytes);
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Bytes those && Arrays.equals(bytes, those.bytes);
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            hash = Arrays.hashCode(bytes);
        }
        return hash;
    }

    /** The text, or {@link #quoted} if it has invisible characters, surrounding whitespace or invalid UTF-8. */
    @Override
    public String toString() {
        String text = text();
        return Quoting.isPlain(text) && isText() ? text : quoted();
    }
}
