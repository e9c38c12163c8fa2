package io.e3fx.snapshot;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A meta page of bbolt, etcd's database engine. Pages 0 and 1 of a database are meta pages. This class also defines the
 * sizes and flags of the other page types.
 */
record BoltMeta(int pageBytes, long rootPage, long pageCount, long transaction) {
    static final int PAGE_HEADER_BYTES = 16;
    static final int ELEMENT_BYTES = 16;
    static final short BRANCH = 1;
    static final short LEAF = 2;

    /** The flag of a leaf element whose value is a bucket. */
    static final int BUCKET = 1;

    static final int BUCKET_HEADER_BYTES = 16;

    static final int MIN_PAGE_BYTES = 1 << 10;
    static final int MAX_PAGE_BYTES = 64 << 10;

    /** The length of a meta page's content, with its header. */
    static final int BYTES = 80;

    private static final short META = 4;
    private static final int MAGIC = 0xED0CDAED;
    private static final int VERSION = 2;
    private static final long NO_FREE_LIST = -1;
    private static final int CHECKSUM_OFFSET = 72;

    /**
     * This limit is far above the page count of any real database, and low enough that file offsets do not overflow.
     */
    private static final long MAX_PAGES = 1L << 40;

    /** The length of the database, without preallocated space. */
    long databaseBytes() {
        return pageCount * pageBytes;
    }

    static boolean hasMagic(ByteBuffer head) {
        return head.limit() >= PAGE_HEADER_BYTES + Integer.BYTES && head.getInt(PAGE_HEADER_BYTES) == MAGIC;
    }

    /**
     * Returns those of a database's two meta pages that are valid, the newer first.
     *
     * @param head the first bytes of the file
     */
    static List<BoltMeta> valid(ByteBuffer head) {
        List<BoltMeta> valid = new ArrayList<>(at(head, 0).stream().toList());
        for (int offset = MIN_PAGE_BYTES; offset <= MAX_PAGE_BYTES; offset *= 2) {
            BoltMeta second = at(head, offset).orElse(null);
            if (second != null && second.pageBytes == offset) {
                valid.add(second);
                break;
            }
        }
        valid.sort(Comparator.comparingLong(BoltMeta::transaction).reversed());
        return valid;
    }

    private static Optional<BoltMeta> at(ByteBuffer head, int offset) {
        if (head.limit() < offset + BYTES) {
            return Optional.empty();
        }
        ByteBuffer page = head.slice(offset, BYTES).order(ByteOrder.LITTLE_ENDIAN);
        var meta = new BoltMeta(page.getInt(24), page.getLong(32), page.getLong(56), page.getLong(64));
        boolean isValid = hasMagic(page)
                && page.getInt(20) == VERSION
                && page.getLong(CHECKSUM_OFFSET) == checksum(page)
                && meta.pageBytes >= MIN_PAGE_BYTES
                && meta.pageBytes <= MAX_PAGE_BYTES
                && meta.pageCount > 0
                && meta.pageCount < MAX_PAGES;
        return isValid ? Optional.of(meta) : Optional.empty();
    }

    byte[] encode(long pageNumber) {
        ByteBuffer page = ByteBuffer.allocate(pageBytes).order(ByteOrder.LITTLE_ENDIAN);
        page.putLong(pageNumber).putShort(META).position(PAGE_HEADER_BYTES);
        page.putInt(MAGIC).putInt(VERSION).putInt(pageBytes).putInt(0);
        page.putLong(rootPage)
                .putLong(0)
                .putLong(NO_FREE_LIST)
                .putLong(pageCount)
                .putLong(transaction);
        return page.putLong(checksum(page)).array();
    }

    /** 64-bit FNV-1a. */
    private static long checksum(ByteBuffer page) {
        long hash = 0xcbf29ce484222325L;
        for (int i = PAGE_HEADER_BYTES; i < CHECKSUM_OFFSET; i++) {
            hash = (hash ^ Byte.toUnsignedInt(page.get(i))) * 0x100000001b3L;
        }
        return hash;
    }
}
