package io.e3fx.snapshot;

import io.e3fx.files.Digests;
import io.e3fx.snapshot.BoltWriter.Row;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A stream of a snapshot file that etcd can restore. The pages are encoded on demand, so the stream needs only about 70
 * bytes of memory per page. Not thread-safe.
 */
public final class SnapshotStream extends InputStream {
    private final BoltWriter pages;
    private final long databaseBytes;
    private final MessageDigest digest = Digests.sha256();
    private ByteBuffer current;
    private boolean isHashWritten;

    /**
     * Creates a stream. Measures everything up front to count the pages, because the file header contains the page
     * count.
     *
     * @param info the snapshot's metadata. Its revision may be later than the last change only if the store is
     *     compacted at that revision.
     * @param changes the retained history, ordered by revision and sub-revision. It is iterated twice, and must yield
     *     the same elements both times.
     */
    public SnapshotStream(SnapshotInfo info, Iterable<Change> changes) {
        this(Buckets.encode(info, changes));
    }

    SnapshotStream(SortedMap<String, Iterable<? extends Row>> buckets) {
        BoltMeta meta = BoltWriter.meta(buckets, 2);
        pages = new BoltWriter(buckets);
        databaseBytes = meta.databaseBytes();
        current = ByteBuffer.allocate(2 * meta.pageBytes())
                .put(meta.encode(0))
                .put(new BoltMeta(meta.pageBytes(), meta.rootPage(), meta.pageCount(), 1).encode(1))
                .flip();
        digest.update(current.array());
    }

    /** The length of the stream without the 32 bytes of the SHA-256 at its end. */
    public long databaseBytes() {
        return databaseBytes;
    }

    @Override
    public int read() {
        return fill() ? Byte.toUnsignedInt(current.get()) : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, into.length);
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, current.remaining());
        current.get(into, offset, count);
        return count;
    }

    private boolean fill() {
        if (!current.hasRemaining() && !isHashWritten) {
            Optional<byte[]> page = pages.next();
            page.ifPresent(digest::update);
            isHashWritten = page.isEmpty();
            current = ByteBuffer.wrap(page.orElseGet(digest::digest));
        }
        return current.hasRemaining();
    }
}
