package io.e3fx.node.cluster;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Optional;

/**
 * A cluster ID: an unsigned 64-bit number, formatted as lower-case hex without leading zeros. It is derived from the
 * initial members and is unaffected by membership changes.
 */
public record ClusterId(long value) implements Comparable<ClusterId> {

    /**
     * Derives the cluster ID from the initial members: the first eight bytes of the SHA-1 of their eight-byte IDs,
     * sorted in ascending order.
     */
    public static ClusterId initial(Collection<MemberId> members) {
        var bytes = ByteBuffer.allocate(members.size() * Long.BYTES);
        members.stream().sorted().forEach(id -> bytes.putLong(id.value()));
        return new ClusterId(Identifiers.firstBytesOfSha1(bytes.array()));
    }

    /**
     * Parses an ID.
     *
     * @param hex case-insensitive; leading zeros are allowed
     * @return the ID, or empty if the text is not an unsigned 64-bit hex number
     */
    public static Optional<ClusterId> parse(String hex) {
        return Identifiers.parse(hex).map(ClusterId::new);
    }

    /** {@return the ID as lower-case hex without leading zeros} */
    public String text() {
        return Identifiers.text(value);
    }

    @Override
    public int compareTo(ClusterId other) {
        return Long.compareUnsigned(value, other.value);
    }

    @Override
    public String toString() {
        return text();
    }
}
