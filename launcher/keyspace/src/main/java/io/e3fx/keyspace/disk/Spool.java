package io.e3fx.keyspace.disk;

import io.e3fx.client.Bytes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Sorts any number of entries with an external merge sort. Entries that exceed the buffer spill to a temporary file
 * that only the user can read. One thread adds all entries; after that any thread may iterate. I/O errors and
 * interruption surface as {@link UncheckedIOException}.
 */
public final class Spool<T> implements Iterable<Spool.Item<T>>, AutoCloseable {

    /** Items are sorted by {@code sortKey}, then by {@code rank}. */
    public record Item<T>(Bytes sortKey, long rank, T entry) {}

    private static final int MAX_BUFFERED_BYTES = 4 << 20;
    private static final int ITEM_OVERHEAD_BYTES = 200;

    private record Run(long offset, int count) {}

    private final Comparator<Item<T>> order =
            Comparator.<Item<T>, Bytes>comparing(Item::sortKey).thenComparingLong(Item::rank);
    private final Codec<T> codec;
    private final ToLongFunction<T> heapBytes;
    private final List<Item<T>> buffer = new ArrayList<>();
    private final List<Run> runs = new ArrayList<>();
    private long bufferedBytes;

    /** Null until the first spill. */
    private @Nullable TemporaryFile file;

    /** Creates a spool. {@code heapBytes} estimates the size of an entry. */
    public Spool(Codec<T> codec, ToLongFunction<T> heapBytes) {
        this.codec = codec;
        this.heapBytes = heapBytes;
    }

    public synchronized void add(Bytes sortKey, long rank, T entry) {
        buffer.add(new Item<>(sortKey, rank, entry));
        bufferedBytes += ITEM_OVERHEAD_BYTES + sortKey.size() + heapBytes.applyAsLong(entry);
        if (bufferedBytes > MAX_BUFFERED_BYTES) {
            try {
                spill();
            } catch (IOException e) {
                throw TemporaryFile.failure(e);
            }
        }
    }

    private void spill() throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            // A parser does not notice that it was cancelled.
            throw new InterruptedIOException();
        }
        TemporaryFile target = file == null ? new TemporaryFile() : file;
        file = target;
        buffer.sort(order);
        runs.add(new Run(target.size(), buffer.size()));
        DataOutputStream out = new DataOutputStream(target.append());
        for (Item<T> item : buffer) {
            Codec.writeBytes(out, item.sortKey());
            out.writeLong(item.rank());
            codec.write(out, item.entry());
        }
        out.flush();
        buffer.clear();
        bufferedBytes = 0;
    }

    /** Returns the entries in order. */
    public Stream<T> entries() {
        return StreamSupport.stream(spliterator(), false).map(Item::entry);
    }

    @Override
    public synchronized Iterator<Item<T>> iterator() {
        try {
            if (file != null && !buffer.isEmpty()) {
                spill();
            }
            buffer.sort(order);
            return file == null ? List.copyOf(buffer).iterator() : new Merge(file, runs);
        } catch (IOException e) {
            throw TemporaryFile.failure(e);
        }
    }

    @Override
    public synchronized void close() {
        if (file != null) {
            file.close();
        }
    }

    private final class Merge implements Iterator<Item<T>> {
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
        public Item<T> next() {
            Cursor cursor = cursors.remove();
            try {
                Item<T> item = new Item<>(cursor.sortKey, cursor.rank, codec.read(cursor.in));
                advance(cursor);
                return item;
            } catch (IOException e) {
                throw TemporaryFile.failure(e);
            }
        }

        private void advance(Cursor cursor) throws IOException {
            if (cursor.remaining-- > 0) {
                cursor.sortKey = Codec.readBytes(cursor.in);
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
    }
}
