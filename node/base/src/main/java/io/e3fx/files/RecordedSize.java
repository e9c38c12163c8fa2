package io.e3fx.files;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a member's v3 store counts against its quota. It follows the revisions in {@link Revisions#memberFile}.
 *
 * @param historyBytes the part of {@code bytes} that a compaction can free
 */
public record RecordedSize(long bytes, long historyBytes) {
    public static final RecordedSize EMPTY = new RecordedSize(0, 0);

    /** Returns empty if the member has no usable record. */
    public static Optional<RecordedSize> read(Path dataDirectory) {
        return NumberPair.read(Revisions.memberFile(dataDirectory), NumberPair.BYTES)
                .map(pair -> new RecordedSize(pair.first(), pair.second()));
    }

    /** Returns the content of a member's file, which always has the same length. */
    public byte[] encodeAfter(Revisions revisions) {
        return ByteBuffer.allocate(2 * NumberPair.BYTES)
                .put(revisions.encode())
                .put(new NumberPair(bytes, historyBytes).encode())
                .array();
    }
}
