package io.e3fx.node.cluster;

import java.nio.ByteBuffer;
import java.util.Collection;

/**
 * A cluster ID: an unsigned 64-bit number, formatted as lower-case hex without leading zeros. It is derived from the
 * initial members and is unaffected by membership changes.
 */
public record ClusterId(long value) implements Comparable<ClusterId> {

    /**
     * Derives the cluster ID from the IDs of the initial members. Sorts the eight-byte IDs in ascending order, hashes
     * them with SHA-1, and takes the first eight bytes.
     */
    public static ClusterId initial(Collection<MemberId> members) {
        var bytes = ByteBuffer.allocate(members.size() * Long.BYTES);
        members.stream().sorted().forEach(id -> bytes.putLong(id.value()));
        return new ClusterId(Identifiers.firstBytesOfSha1(bytes.array()));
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
