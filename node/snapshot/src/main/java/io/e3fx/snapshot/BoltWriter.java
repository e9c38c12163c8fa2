package io.e3fx.snapshot;

import static io.e3fx.snapshot.BoltMeta.ELEMENT_BYTES;
import static io.e3fx.snapshot.BoltMeta.PAGE_HEADER_BYTES;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Produces the pages of a bbolt database one at a time, except for the two meta pages. For each bucket, the leaves come
 * first and then the branches. The last page lists the buckets. No free list and no inline buckets are written.
 */
final class BoltWriter {
    private static final int PAGE_BYTES = 4096;

    /**
     * The maximum number of children of a branch page. It is low enough that their keys, which are etcd revisions, fit
     * in one page.
     */
    private static final int MAX_CHILDREN = 100;

    /** An element of a leaf. Its value is encoded only when its page is written. */
    interface Row {
        byte[] key();

        int valueBytes();

        void writeValue(byte[] page, int offset);

        default long leafBytes() {
            return (long) ELEMENT_BYTES + key().length + valueBytes();
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Pair(byte[] key, byte[] value) implements Row {
        @Override
        public int valueBytes() {
            return value.length;
        }

        @Override
        public void writeValue(byte[] page, int offset) {
            System.arraycopy(value, 0, page, offset, value.length);
        }
    }

    /**
     * A branch's reference to a child page. The key must be exactly the child's first key, or bbolt panics on a later
     * write.
     */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Child(byte[] firstKey, long page) {}

    private final Queue<Map.Entry<String, Iterable<? extends Row>>> buckets;
    private final Queue<byte[]> ready = new ArrayDeque<>();
    private final List<Pair> roots = new ArrayList<>();
    private final List<Child> leaves = new ArrayList<>();
    private @Nullable Iterator<? extends Row> pairs;
    private @Nullable Row pending;
    private long pageCount = 2;
    private long rootPage;
    private boolean isCounting;

    /** Creates a writer. Each bucket's pairs must be sorted by key, comparing bytes as unsigned. */
    BoltWriter(SortedMap<String, Iterable<? extends Row>> buckets) {
        this.buckets = new ArrayDeque<>(buckets.entrySet());
    }

    /** Returns the next page, including its overflow pages, or empty when all pages have been returned. */
    Optional<byte[]> next() {
        if (ready.isEmpty() && !buckets.isEmpty()) {
            advance();
        }
        return Optional.ofNullable(ready.poll());
    }

    /** Returns the meta page of the database that a writer of these buckets produces. It encodes no values. */
    static BoltMeta meta(SortedMap<String, Iterable<? extends Row>> buckets, long transaction) {
        var counter = new BoltWriter(buckets);
        counter.isCounting = true;
        while (!counter.buckets.isEmpty()) {
            counter.advance();
            counter.ready.clear();
        }
        return new BoltMeta(PAGE_BYTES, counter.rootPage, counter.pageCount, transaction);
    }

    private void advance() {
        if (pairs == null) {
            pairs = buckets.element().getValue().iterator();
            pending = pairs.hasNext() ? pairs.next() : null;
        }
        List<Row> leaf = new ArrayList<>();
        long bytes = PAGE_HEADER_BYTES;
        // The first pair determines how many pages the leaf occupies. Add further pairs as long as they fit in those
        // pages.
        while (pending != null && (leaf.isEmpty() || pages(bytes + pending.leafBytes()) == pages(bytes))) {
            bytes += pending.leafBytes();
            leaf.add(pending);
            pending = pairs.hasNext() ? pairs.next() : null;
        }
        leaves.add(new Child(leaf.isEmpty() ? new byte[0] : leaf.getFirst().key(), leaf(leaf, 0)));
        if (pending == null) {
            finishBucket();
        }
    }

    private void finishBucket() {
        List<Child> level = List.copyOf(leaves);
        while (level.size() > 1) {
            // Distribute the children evenly, because a branch with one child makes bbolt panic when rebalancing.
            int branches = Math.ceilDiv(level.size(), MAX_CHILDREN);
            List<Child> above = new ArrayList<>();
            for (long i = 0; i < branches; i++) {
                above.add(branch(
                        level.subList((int) (i * level.size() / branches), (int) ((i + 1) * level.size() / branches))));
            }
            level = above;
        }
        ByteBuffer header = ByteBuffer.allocate(BoltMeta.BUCKET_HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        roots.add(new Pair(
                buckets.remove().getKey().getBytes(UTF_8),
                header.putLong(level.getFirst().page()).array()));
        leaves.clear();
        pairs = null;
        if (buckets.isEmpty()) {
            rootPage = leaf(roots, BoltMeta.BUCKET);
        }
    }

    private long leaf(List<? extends Row> elements, int flags) {
        long bytes = 0;
        for (Row row : elements) {
            bytes += row.leafBytes();
        }
        if (isCounting) {
            long number = pageCount;
            pageCount += pages(PAGE_HEADER_BYTES + bytes);
            return number;
        }
        ByteBuffer page = page(BoltMeta.LEAF, elements.size(), bytes);
        int data = PAGE_HEADER_BYTES + elements.size() * ELEMENT_BYTES;
        for (Row pair : elements) {
            int position = data - page.position();
            page.putInt(flags).putInt(position).putInt(pair.key().length).putInt(pair.valueBytes());
            page.put(data, pair.key());
            pair.writeValue(page.array(), page.arrayOffset() + data + pair.key().length);
            data += pair.key().length + pair.valueBytes();
        }
        return page.getLong(0);
    }

    private Child branch(List<Child> children) {
        long bytes = children.stream()
                .mapToLong(child -> (long) ELEMENT_BYTES + child.firstKey().length)
                .sum();
        ByteBuffer page = page(BoltMeta.BRANCH, children.size(), bytes);
        int data = PAGE_HEADER_BYTES + children.size() * ELEMENT_BYTES;
        for (Child child : children) {
            int position = data - page.position();
            page.putInt(position).putInt(child.firstKey().length).putLong(child.page());
            page.put(data, child.firstKey());
            data += child.firstKey().length;
        }
        return new Child(children.getFirst().firstKey(), page.getLong(0));
    }

    /** Queues a new page and returns its buffer, positioned at the first element. */
    private ByteBuffer page(short kind, int count, long contentBytes) {
        int pages = pages(PAGE_HEADER_BYTES + contentBytes);
        ByteBuffer page = ByteBuffer.allocate(pages * PAGE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        page.putLong(pageCount).putShort(kind).putShort((short) count).putInt(pages - 1);
        pageCount += pages;
        ready.add(page.array());
        return page;
    }

    private static int pages(long bytes) {
        return Math.toIntExact(Math.ceilDiv(bytes, PAGE_BYTES));
    }
}
