package io.e3fx.keyspace.task;

import io.e3fx.client.Key;
import io.e3fx.client.kv.Stored;
import java.util.Optional;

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

    /** What etcd adds to the size of each put when it checks a transaction against the quota. */
    static final int PUT_OVERHEAD_BYTES = 256;

    /** etcd's default {@code --max-request-bytes}. */
    public static final long MAX_REQUEST_BYTES = 3 << 19;

    /** etcd's default {@code --max-txn-ops}. */
    public static final int MAX_TXN_OPS = 128;

    private long chargedBytes;
    private long maxChargedBytes;
    private long fullPages;
    private long leafBytes;
    private int leafEntries;

    public void addPut(long keyAndValueBytes) {
        add(keyAndValueBytes);
        chargedBytes += keyAndValueBytes + PUT_OVERHEAD_BYTES;
        maxChargedBytes = Math.max(maxChargedBytes, keyAndValueBytes + PUT_OVERHEAD_BYTES);
    }

    /** Adds a delete, which stores its key as a tombstone. */
    public void addDelete(long keyBytes) {
        add(keyBytes);
    }

    /** Adds the write that gives a key this state; a delete if it is absent. */
    public void addChange(Key key, Optional<? extends Stored> target) {
        if (target.isPresent()) {
            addPut(key.bytes().size() + target.get().valueBytes());
        } else {
            addDelete(key.bytes().size());
        }
    }

    /** Writes that fit into one request are first tried as one transaction, and others are split by the default limits. */
    public Growth growth() {
        long splitBytes = Math.min(MAX_REQUEST_BYTES, MAX_TXN_OPS * maxChargedBytes);
        return new Growth(bytes(), chargedBytes <= MAX_REQUEST_BYTES ? chargedBytes : splitBytes);
    }

    private void add(long keyAndValueBytes) {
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
