package io.e3fx.node.cluster;

import io.e3fx.files.Digests;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;

/** Computes, formats and parses the IDs of members, clusters and data directories. */
final class Identifiers {
    private Identifiers() {}

    /** The first eight bytes of the SHA-1 of {@code content}, big-endian. */
    static long firstBytesOfSha1(byte[] content) {
        return ByteBuffer.wrap(Digests.sha1().digest(content)).getLong();
    }

    /** Lower-case hex without leading zeros; zero is "0". */
    static String text(long value) {
        return Long.toHexString(value);
    }

    /**
     * Parses case-insensitive hex with optional leading zeros; returns empty if it is not an unsigned 64-bit number.
     */
    static Optional<Long> parse(String hex) {
        int first = 0;
        while (first < hex.length() - 1 && hex.charAt(first) == '0') {
            first++;
        }
        if (hex.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(HexFormat.fromHexDigitsToLong(hex, first, hex.length()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
