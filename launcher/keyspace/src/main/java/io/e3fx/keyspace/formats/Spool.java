package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.disk.TemporaryFile;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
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

    /** Null until the first spill. */
    private @Nullable TemporaryFile file;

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
        TemporaryFile target = file == null ? new TemporaryFile() : file;
        file = target;
        buffer.sort(ORDER);
        runs.add(new Run(target.size(), buffer.size()));
        DataOutputStream out = new DataOutputStream(target.append());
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
        if (file != null) {
            file.close();
        }
    }

    private static final class Merge implements Iterator<Item> {
        private final PriorityQueue<Cursor> cursors = new PriorityQueue<>(
                Comparator.comparing((Cursor cursor) -> cursor.sortKey).thenComparingLong(cursor -> cursor.rank));

        Merge(TemporaryFile file, List<Run> runs) throws IOException {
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

        Cursor(TemporaryFile file, Run run) {
            in = new DataInputStream(file.readFrom(run.offset()));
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
}
