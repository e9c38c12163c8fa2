package io.e3fx.node.v3;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** An immutable byte string for keys and values. Compares as unsigned bytes, which is the key order. */
public final class ByteString implements Comparable<ByteString> {
    public static final ByteString EMPTY = new ByteString(new byte[0]);

    private final byte[] bytes;

    private ByteString(byte[] bytes) {
        this.bytes = bytes;
    }

    /** The UTF-8 form of {@code text}. */
    public static ByteString of(String text) {
        return owning(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Wraps an array without copying it. The caller must not modify the array afterwards. */
    public static ByteString owning(byte[] bytes) {
        return bytes.length == 0 ? EMPTY : new ByteString(bytes);
    }

    public int length() {
        return bytes.length;
    }

    public boolean isEmpty() {
        return bytes.length == 0;
    }

    /** Returns the next byte string in sort order, by appending a zero byte. */
    ByteString successor() {
        return new ByteString(Arrays.copyOf(bytes, bytes.length + 1));
    }

    /** The first {@code length} bytes. */
    public ByteString first(int length) {
        return length == bytes.length ? this : owning(Arrays.copyOf(bytes, length));
    }

    public int commonPrefixLength(ByteString other) {
        int mismatch = Arrays.mismatch(bytes, other.bytes);
        return mismatch < 0 ? bytes.length : mismatch;
    }

    /** Copies {@code length} bytes starting at {@code from} into {@code target} at {@code offset}. */
    public void copyTo(int from, byte[] target, int offset, int length) {
        System.arraycopy(bytes, from, target, offset, length);
    }

    /** The backing array, without a copy. The caller must not modify it. */
    public byte[] unsafeArray() {
        return bytes;
    }

    @Override
    public int compareTo(ByteString other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ByteString that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** Decodes the bytes as UTF-8, replacing invalid sequences with U+FFFD. */
    @Override
    public String toString() {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
