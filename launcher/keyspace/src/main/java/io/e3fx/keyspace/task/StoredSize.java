package io.e3fx.keyspace.task;

/**
 * Estimates how much a sequence of writes adds to etcd's database. etcd appends revisions to bbolt's leaves in the order
 * of the writes. A leaf has at least two entries and takes whole pages, so small values between large ones waste much
 * space. Confined to one thread.
 */
public final class StoredSize {
    private static final int PAGE_BYTES = 4096;

    /** The part of a bbolt page that etcd fills before it starts the next one. */
    private static final int FILLED_BYTES = PAGE_BYTES * 9 / 10;

    /** The revision, the metadata and the page element that are stored with each key. */
    private static final int KEY_OVERHEAD_BYTES = 64;

    private long fullPages;
    private long leafBytes;
    private int leafEntries;

    /** Adds a put, or a delete, which stores its key as a tombstone. */
    public void add(long keyAndValueBytes) {
        long entry = keyAndValueBytes + KEY_OVERHEAD_BYTES;
        if (leafEntries >= 2 && leafBytes + entry > FILLED_BYTES) {
            fullPages += Math.ceilDiv(leafBytes, PAGE_BYTES);
            leafBytes = 0;
            leafEntries = 0;
        }
        leafBytes += entry;
        leafEntries++;
    }

    public long bytes() {
        long stored = fullPages * PAGE_BYTES + leafBytes;
        // Branch pages and pages that await reuse add a few percent.
        return stored + stored / 20;
    }
}
