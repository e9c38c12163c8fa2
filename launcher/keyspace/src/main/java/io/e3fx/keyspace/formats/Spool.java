package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Sorts any number of entries with an external merge sort. Entries that exceed the buffer spill to a temporary file
 * that only the user can read. One thread adds all entries; after that any thread may iterate. I/O errors and
 * interruption surface as {@link UncheckedIOException}.
 */
final class Spool implements Iterable<Spool.Item>, AutoCloseable {

    /** Items are sorted by {@code sortKey}, then by {@code rank}. */
    record Item(Bytes sortKey, long rank, FileEntry entry) {}

    private static final int MAX_BUFFERED_BYTES = 4 << 20;
    private static final int ITEM_OVERHEAD_BYTES = 200;
    private static final long NO_TTL = -1;
    private static final Comparator<Item> ORDER =
            Comparator.comparing(Item::sortKey).thenComparingLong(Item::rank);

    private record Run(long offset, int count) {}

    private final List<Item> buffer = new ArrayList<>();
    private final List<Run> runs = new ArrayList<>();
    private long bufferedBytes;

    /**
     * The temporary file; null until the first spill. It is not a {@code FileChannel}, because interrupting one reader
     * would close a channel for all readers.
     */
    private @Nullable RandomAccessFile file;

    private @Nullable Path undeleted;

    synchronized void add(Bytes sortKey, long rank, FileEntry entry) {
        buffer.add(new Item(sortKey, rank, entry));
        bufferedBytes += ITEM_OVERHEAD_BYTES
                + sortKey.size()
                + entry.name().size()
                + entry.value().size();
        if (bufferedBytes > MAX_BUFFERED_BYTES) {
            try {
                spill();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void spill() throws IOException {
        RandomAccessFile target = file == null ? open() : file;
        file = target;
        buffer.sort(ORDER);
        runs.add(new Run(target.getFilePointer(), buffer.size()));
        // Do not close this stream, because that would close the file.
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new FileOutputStream(target.getFD())));
        for (Item item : buffer) {
            write(out, item.sortKey());
            out.writeLong(item.rank());
            write(out, item.entry().name());
            write(out, item.entry().value());
            out.writeLong(item.entry().ttl().map(Duration::toSeconds).orElse(NO_TTL));
        }
        out.flush();
        buffer.clear();
        bufferedBytes = 0;
    }

    /**
     * Opens the temporary file. Where the operating system allows it, the file is unlinked at once, so that a crash
     * leaves no values on disk.
     */
    private RandomAccessFile open() throws IOException {
        Path path = Files.createTempFile("e3fx-export", ".tmp");
        RandomAccessFile opened = new RandomAccessFile(path.toFile(), "rw");
        if (!path.toFile().delete()) {
            undeleted = path;
            path.toFile().deleteOnExit();
        }
        return opened;
    }

    private static void write(DataOutputStream out, Bytes bytes) throws IOException {
        out.writeInt(bytes.size());
        out.write(bytes.toArray());
    }

    @Override
    public synchronized Iterator<Item> iterator() {
        try {
            if (file != null && !buffer.isEmpty()) {
                spill();
            }
            buffer.sort(ORDER);
            return file == null ? List.copyOf(buffer).iterator() : new Merge(file, runs);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void close() {
        try {
            if (file != null) {
                file.close();
            }
            if (undeleted != null) {
                Files.deleteIfExists(undeleted);
            }
        } catch (IOException _) {
            // Safe to ignore: the file is deleted when the JVM exits, at the latest.
        }
    }

    private static final class Merge implements Iterator<Item> {
        private final PriorityQueue<Cursor> cursors = new PriorityQueue<>(
                Comparator.comparing((Cursor cursor) -> cursor.sortKey).thenComparingLong(cursor -> cursor.rank));

        Merge(RandomAccessFile file, List<Run> runs) throws IOException {
            for (Run run : runs) {
                advance(new Cursor(file, run));
            }
        }

        @Override
        public boolean hasNext() {
            return !cursors.isEmpty();
        }

        @Override
        public Item next() {
            Cursor cursor = cursors.remove();
            try {
                Item item = new Item(cursor.sortKey, cursor.rank, cursor.entry());
                advance(cursor);
                return item;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void advance(Cursor cursor) throws IOException {
            if (cursor.remaining-- > 0) {
                cursor.sortKey = cursor.bytes();
                cursor.rank = cursor.in.readLong();
                cursors.add(cursor);
            }
        }
    }

    /** Points to the next item of a sorted run. The item's value stays on disk until the item is consumed. */
    private static final class Cursor {
        private final DataInputStream in;
        private int remaining;
        private Bytes sortKey = Bytes.EMPTY;
        private long rank;

        Cursor(RandomAccessFile file, Run run) {
            in = new DataInputStream(new BufferedInputStream(new Section(file, run.offset())));
            remaining = run.count();
        }

        FileEntry entry() throws IOException {
            Bytes name = bytes();
            Bytes value = bytes();
            long seconds = in.readLong();
            return new FileEntry(
                    name, value, seconds == NO_TTL ? Optional.empty() : Optional.of(Duration.ofSeconds(seconds)));
        }

        Bytes bytes() throws IOException {
            byte[] bytes = new byte[in.readInt()];
            in.readFully(bytes);
            return Bytes.of(bytes);
        }
    }

    /** A stream over the shared file that keeps its own read position. */
    private static final class Section extends InputStream {
        private final RandomAccessFile file;
        private long offset;

        Section(RandomAccessFile file, long offset) {
            this.file = file;
            this.offset = offset;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException();
            }
            synchronized (file) {
                file.seek(offset);
                int count = file.read(into, from, length);
                offset += Math.max(0, count);
                return count;
            }
        }
    }
}
