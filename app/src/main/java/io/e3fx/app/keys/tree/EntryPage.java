package io.e3fx.app.keys.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A few sorted entries, packed into one array. As objects they would take four times the memory, and the garbage
 * collector would have to trace each of them. An entry's {@link TreeEntry#timeLeft} is not stored. Immutable.
 *
 * <p>An entry is a sequence of variable-length numbers. The first is the length of the key, whose bytes follow it.
 */
final class EntryPage implements SortedEntries {
    static final EntryPage EMPTY = new EntryPage(new byte[0], new int[1], NEVER);

    private static final int OWN_KEY = 1;
    private static final int DIRECTORY = 2;
    private static final int EXPIRES = 4;

    private final byte[] data;

    /** The offset of each entry, followed by the length of the data. */
    private final int[] offsets;

    private final long earliestExpirationMillis;

    private EntryPage(byte[] data, int[] offsets, long earliestExpirationMillis) {
        this.data = data;
        this.offsets = offsets;
        this.earliestExpirationMillis = earliestExpirationMillis;
    }

    /** Packs entries that are already sorted. */
    static EntryPage of(List<TreeEntry> entries) {
        Writer writer = new Writer(entries.size(), 32 * entries.size());
        entries.forEach(writer::add);
        return writer.page();
    }

    @Override
    public int size() {
        return offsets.length - 1;
    }

    @Override
    public TreeEntry get(int index) {
        Reader reader = new Reader(index);
        int keyStart = reader.skipKey();
        Bytes key = Bytes.of(Arrays.copyOfRange(data, keyStart, reader.at));
        char separator = (char) reader.number();
        long flags = reader.number();
        Optional<Instant> expiration = reader.expiration(flags);
        int valueBytes = (int) reader.number() + TreeEntry.UNKNOWN_SIZE;
        long lease = reader.number();
        long modRevision = reader.number();
        long createRevision = modRevision - reader.number();
        return new TreeEntry(
                new TreePath(key, separator, (flags & OWN_KEY) != 0),
                (flags & DIRECTORY) != 0,
                reader.text(),
                valueBytes,
                expiration,
                lease,
                modRevision,
                createRevision,
                Optional.empty());
    }

    @Override
    public int search(byte[] bytes, TreePath key) {
        int low = 0;
        int high = size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = compare(middle, bytes, key);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    /** Compares an entry's path with a key, whose bytes are given. Unpacks the entry only if the bytes are equal. */
    int compare(int index, byte[] bytes, TreePath key) {
        Reader reader = new Reader(index);
        int keyStart = reader.skipKey();
        int order = Arrays.compareUnsigned(data, keyStart, reader.at, bytes, 0, bytes.length);
        if (order != 0) {
            return order;
        }
        char separator = (char) reader.number();
        return new TreePath(key.bytes(), separator, (reader.number() & OWN_KEY) != 0).compareTo(key);
    }

    @Override
    public EntryPage firstPage() {
        return this;
    }

    @Override
    public long earliestExpirationMillis() {
        return earliestExpirationMillis;
    }

    @Override
    public List<SortedEntries> replace(int from, int to, Optional<TreeEntry> entry) {
        Writer writer = new Writer(size() + 1, data.length + 64);
        writer.copy(this, 0, from);
        entry.ifPresent(writer::add);
        writer.copy(this, to, size());
        EntryPage page = writer.page();
        if (page.size() == 0) {
            return List.of();
        }
        if (page.size() <= MAX_WIDTH) {
            return List.of(page);
        }
        return List.of(page.slice(0, page.size() / 2), page.slice(page.size() / 2, page.size()));
    }

    private EntryPage slice(int from, int to) {
        Writer writer = new Writer(to - from, offsets[to] - offsets[from]);
        writer.copy(this, from, to);
        return writer.page();
    }

    @Override
    public void forEach(Consumer<? super TreeEntry> action) {
        for (int index = 0; index < size(); index++) {
            action.accept(get(index));
        }
    }

    @Override
    public void forEachExpired(long beforeMillis, Consumer<? super TreeEntry> action) {
        if (earliestExpirationMillis >= beforeMillis) {
            return;
        }
        for (int index = 0; index < size(); index++) {
            if (expirationMillis(index) < beforeMillis) {
                action.accept(get(index));
            }
        }
    }

    private long expirationMillis(int index) {
        if (earliestExpirationMillis == NEVER) {
            return NEVER;
        }
        Reader reader = new Reader(index);
        reader.skipKey();
        long _ = reader.number();
        return millis(reader.expiration(reader.number()));
    }

    private static long millis(Optional<Instant> expiration) {
        return expiration.isPresent() ? expiration.get().toEpochMilli() : NEVER;
    }

    /** Reads the fields of one entry in order. */
    private final class Reader {
        private int at;

        Reader(int index) {
            at = offsets[index];
        }

        long number() {
            long number = 0;
            for (int shift = 0; ; shift += 7) {
                byte next = data[at++];
                number |= (next & 0x7fL) << shift;
                if (next >= 0) {
                    return number;
                }
            }
        }

        /** Moves to the end of the key, and returns the offset of its start. */
        int skipKey() {
            int length = (int) number();
            at += length;
            return at - length;
        }

        Optional<Instant> expiration(long flags) {
            return (flags & EXPIRES) == 0 ? Optional.empty() : Optional.of(Instant.ofEpochSecond(number(), number()));
        }

        String text() {
            int length = (int) number();
            if (length == 0) {
                return "";
            }
            char[] text = new char[length];
            for (int i = 0; i < length; i++) {
                text[i] = (char) number();
            }
            return new String(text);
        }
    }

    /** Fills one page. */
    private static final class Writer {
        private final int[] offsets;
        private byte[] data;
        private int length;
        private int count;
        private long earliestExpirationMillis = NEVER;

        Writer(int maxEntries, int expectedBytes) {
            offsets = new int[maxEntries + 1];
            data = new byte[expectedBytes];
        }

        void add(TreeEntry entry) {
            byte[] key = entry.key().bytes().toArray();
            number(key.length);
            bytes(key, 0, key.length);
            number(entry.key().separator());
            number((entry.key().isOwnKey() ? OWN_KEY : 0)
                    | (entry.isDirectory() ? DIRECTORY : 0)
                    | (entry.expiration().isPresent() ? EXPIRES : 0));
            if (entry.expiration().isPresent()) {
                Instant expiration = entry.expiration().get();
                number(expiration.getEpochSecond());
                number(expiration.getNano());
            }
            number((long) entry.valueBytes() - TreeEntry.UNKNOWN_SIZE);
            number(entry.lease());
            number(entry.modRevision());
            number(entry.modRevision() - entry.createRevision());
            // As characters, because UTF-8 would lose an unpaired surrogate.
            String preview = entry.valuePreview();
            number(preview.length());
            for (int i = 0; i < preview.length(); i++) {
                number(preview.charAt(i));
            }
            ended(length, millis(entry.expiration()));
        }

        /** Adds a range of a page's entries without unpacking them. */
        void copy(EntryPage page, int from, int to) {
            int shift = length - page.offsets[from];
            bytes(page.data, page.offsets[from], page.offsets[to]);
            for (int index = from; index < to; index++) {
                ended(page.offsets[index + 1] + shift, page.expirationMillis(index));
            }
        }

        EntryPage page() {
            return new EntryPage(
                    Arrays.copyOf(data, length), Arrays.copyOf(offsets, count + 1), earliestExpirationMillis);
        }

        private void ended(int offset, long expirationMillis) {
            offsets[++count] = offset;
            earliestExpirationMillis = Math.min(earliestExpirationMillis, expirationMillis);
        }

        /** Writes seven bits per byte, the lowest first. The highest bit says that another byte follows. */
        private void number(long number) {
            reserve(10);
            long rest = number;
            for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
                data[length++] = (byte) (rest | 0x80);
            }
            data[length++] = (byte) rest;
        }

        private void bytes(byte[] source, int from, int to) {
            reserve(to - from);
            System.arraycopy(source, from, data, length, to - from);
            length += to - from;
        }

        private void reserve(int bytes) {
            if (length + bytes > data.length) {
                data = Arrays.copyOf(data, 2 * length + bytes);
            }
        }
    }
}
