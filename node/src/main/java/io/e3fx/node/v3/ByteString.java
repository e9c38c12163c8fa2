package io.e3fx.node.v3;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A key or a value: any bytes. Ordered as unsigned bytes, which is the order of keys. Immutable. */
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

    /** These bytes themselves, without a copy: the caller hands them over and never changes them again. */
    public static ByteString owning(byte[] bytes) {
        return bytes.length == 0 ? EMPTY : new ByteString(bytes);
    }

    public int length() {
        return bytes.length;
    }

    public boolean isEmpty() {
        return bytes.length == 0;
    }

    /** The lowest one above this. */
    ByteString withZeroBehind() {
        return new ByteString(Arrays.copyOf(bytes, bytes.length + 1));
    }

    /** The first {@code length} bytes. */
    public ByteString first(int length) {
        return length == bytes.length ? this : owning(Arrays.copyOf(bytes, length));
    }

    /** How many bytes at the beginning are the same in both. */
    public int common(ByteString other) {
        int mismatch = Arrays.mismatch(bytes, other.bytes);
        return mismatch < 0 ? bytes.length : mismatch;
    }

    /** Copies {@code length} bytes from {@code from} on to {@code target} from {@code offset} on. */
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

    /** The text, with U+FFFD where the bytes are no UTF-8. */
    @Override
    public String toString() {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
