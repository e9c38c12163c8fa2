package io.e3fx.snapshot;

import static io.e3fx.snapshot.BoltMeta.ELEMENT_BYTES;
import static io.e3fx.snapshot.BoltMeta.PAGE_HEADER_BYTES;
import static io.e3fx.snapshot.SnapshotException.corrupt;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Walks the B+ trees of a bbolt database. It never scans the pages sequentially, because unused pages hold deleted
 * values. Pages have no checksums, so the reader guards against corruption itself: it checks every number that it
 * reads, and stops a walk that reads more bytes than the database has.
 */
final class BoltReader {
    static final int MAX_DEPTH = 32;
    private static final int MAX_KEY_BYTES = 32 << 10;

    private final DatabaseFile file;
    private final BoltMeta meta;

    /** An element of a leaf. Its value is at {@code valueOffset} in the file. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Entry(byte[] key, boolean isBucket, long valueOffset, int valueBytes, Page page) {
        ByteBuffer value() throws IOException {
            return page.read(valueOffset, valueBytes);
        }
    }

    interface Visitor {
        void visit(Entry entry) throws IOException, InterruptedException;
    }

    /**
     * A page and its overflow pages, located between the file offsets {@code start} and {@code end}. Only the first
     * bytes ({@code head}) are in memory.
     */
    record Page(DatabaseFile file, long start, long end, ByteBuffer head) {
        ByteBuffer read(long offset, long count) throws IOException {
            check(offset, count);
            return offset + count <= start + head.limit()
                    ? head.slice((int) (offset - start), (int) count).order(ByteOrder.LITTLE_ENDIAN)
                    : file.read(offset, (int) count);
        }

        void check(long offset, long count) throws SnapshotException {
            if (offset < start || count < 0 || offset + count > end) {
                throw corrupt("an element lies outside its page, at byte " + start);
            }
            if (count > Runtime.getRuntime().maxMemory() / 4) {
                throw new SnapshotException(
                        SnapshotException.Reason.TOO_LARGE,
                        "a value of " + (count >> 20) + " MiB does not fit in memory");
            }
        }
    }

    BoltReader(DatabaseFile file) {
        this.file = file;
        this.meta = file.meta();
    }

    /** The root page of each top-level bucket, by name. */
    Map<String, Page> buckets() throws IOException, InterruptedException {
        Map<String, Page> buckets = new LinkedHashMap<>();
        forEach(page(meta.rootPage()), _ -> {}, entry -> {
            if (entry.isBucket()) {
                buckets.put(new String(entry.key(), UTF_8), root(entry));
            }
        });
        return buckets;
    }

    Page root(Entry bucket) throws IOException {
        long header = bucket.valueOffset();
        long rootPage = bucket.page().read(header, BoltMeta.BUCKET_HEADER_BYTES).getLong(0);
        // A bucket without a root page is stored inline: its only leaf follows the bucket header.
        return rootPage != 0
                ? page(rootPage)
                : new Page(
                        file,
                        header + BoltMeta.BUCKET_HEADER_BYTES,
                        header + bucket.valueBytes(),
                        ByteBuffer.allocate(0));
    }

    Page page(long number) throws IOException {
        if (number < 2 || number >= meta.pageCount()) {
            throw corrupt("it refers to page " + number + " of " + meta.pageCount());
        }
        long start = number * meta.pageBytes();
        ByteBuffer head = file.read(start, meta.pageBytes());
        long pages = 1 + Integer.toUnsignedLong(head.getInt(12));
        if (head.getLong(0) != number || number + pages > meta.pageCount()) {
            throw corrupt("page " + number + " has an invalid header");
        }
        return new Page(file, start, start + pages * meta.pageBytes(), head);
    }

    /** Visits the entries of a bucket in key order. */
    void forEach(Page root, DoubleConsumer progress, Visitor visitor) throws IOException, InterruptedException {
        new Walk(progress, visitor, false).descend(root, 0, 0, 1);
    }

    /** An element of a branch: the first key below a child, and that child's page. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Child(byte[] key, long page) {}

    static boolean isLeaf(Page page) throws IOException {
        return page.read(page.start(), PAGE_HEADER_BYTES).getShort(8) == BoltMeta.LEAF;
    }

    List<Entry> entries(Page leaf) throws IOException, InterruptedException {
        List<Entry> entries = new ArrayList<>();
        forEach(leaf, _ -> {}, entries::add);
        return entries;
    }

    static List<Child> children(Page branch) throws IOException {
        ByteBuffer header = branch.read(branch.start(), PAGE_HEADER_BYTES);
        int count = Short.toUnsignedInt(header.getShort(10));
        if (header.getShort(8) != BoltMeta.BRANCH || count == 0) {
            throw corrupt("the page at byte " + branch.start() + " is neither a branch nor a leaf");
        }
        List<Child> children = new ArrayList<>();
        for (long at = branch.start() + PAGE_HEADER_BYTES; children.size() < count; at += ELEMENT_BYTES) {
            ByteBuffer element = branch.read(at, ELEMENT_BYTES);
            ByteBuffer key = branch.read(at + element.getInt(0), element.getInt(4));
            children.add(new Child(new byte[key.remaining()], element.getLong(8)));
            key.get(children.getLast().key());
        }
        return children;
    }

    /** Visits only the entries of a bucket's last leaf. */
    void forLastLeaf(Page root, Visitor visitor) throws IOException, InterruptedException {
        new Walk(_ -> {}, visitor, true).descend(root, 0, 0, 1);
    }

    private final class Walk {
        private final DoubleConsumer progress;
        private final Visitor visitor;
        private final boolean onlyLast;
        private long bytesLeft = meta.databaseBytes();
        private byte @Nullable [] previousKey;

        Walk(DoubleConsumer progress, Visitor visitor, boolean onlyLast) {
            this.progress = progress;
            this.visitor = visitor;
            this.onlyLast = onlyLast;
        }

        /**
         * Visits a subtree. For progress reports, {@code width} is the fraction of the bucket that the subtree holds,
         * and {@code done} is the fraction already visited.
         */
        void descend(Page page, int depth, double done, double width) throws IOException, InterruptedException {
            DatabaseFile.checkInterrupted();
            bytesLeft -= page.end() - page.start();
            if (depth > MAX_DEPTH || bytesLeft < 0) {
                throw corrupt("its pages form a cycle");
            }
            ByteBuffer header = page.read(page.start(), PAGE_HEADER_BYTES);
            int count = Short.toUnsignedInt(header.getShort(10));
            ByteBuffer elements = page.read(page.start() + PAGE_HEADER_BYTES, (long) count * ELEMENT_BYTES);
            short kind = header.getShort(8);
            if (kind == BoltMeta.LEAF) {
                visitLeaf(page, elements);
                progress.accept(done + width);
            } else if (kind == BoltMeta.BRANCH && count > 0) {
                for (int i = onlyLast ? count - 1 : 0; i < count; i++) {
                    Page child = page(elements.getLong(i * ELEMENT_BYTES + 8));
                    descend(child, depth + 1, done + width * i / count, width / count);
                }
            } else {
                throw corrupt("the page at byte " + page.start() + " is neither a branch nor a leaf");
            }
        }

        private void visitLeaf(Page page, ByteBuffer elements) throws IOException, InterruptedException {
            long dataStart = page.start() + PAGE_HEADER_BYTES + elements.limit();
            for (int at = 0; at < elements.limit(); at += ELEMENT_BYTES) {
                long keyOffset = page.start() + PAGE_HEADER_BYTES + at + elements.getInt(at + 4);
                int keyBytes = elements.getInt(at + 8);
                int valueBytes = elements.getInt(at + 12);
                if (keyOffset < dataStart || keyBytes < 0 || keyBytes > MAX_KEY_BYTES) {
                    throw corrupt("an element is invalid in the page at byte " + page.start());
                }
                byte[] key = new byte[keyBytes];
                page.read(keyOffset, keyBytes).get(key);
                page.check(keyOffset + keyBytes, valueBytes);
                if (previousKey != null && Arrays.compareUnsigned(previousKey, key) >= 0) {
                    throw corrupt("keys are out of order in the page at byte " + page.start());
                }
                previousKey = key;
                dataStart = keyOffset + keyBytes + valueBytes;
                boolean isBucket = (elements.getInt(at) & BoltMeta.BUCKET) != 0;
                visitor.visit(new Entry(key, isBucket, keyOffset + keyBytes, valueBytes, page));
            }
        }
    }
}
