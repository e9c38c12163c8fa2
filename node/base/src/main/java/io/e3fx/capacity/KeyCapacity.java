package io.e3fx.capacity;

/** Converts between a member's heap, its capacity for keys, and the part of that which v3 may use. */
public final class KeyCapacity {
    /**
     * Above this heap size, keys get a larger share of the heap. This is possible because the memory needed for the
     * program and for in-flight requests is almost constant.
     */
    private static final long SMALL_HEAP_BYTES = 384L << 20;

    /** A quarter of the capacity is reserved for v2, so that v3 history never blocks v2 writes. */
    private static final int V2_RESERVE_DIVISOR = 4;

    private KeyCapacity() {}

    /** Returns how many bytes of keys a member can hold: a quarter of the heap's first 384 MiB, plus two fifths of the rest. */
    public static long ofHeap(long heapBytes) {
        return Math.min(heapBytes, SMALL_HEAP_BYTES) / 4 + Math.max(0, heapBytes - SMALL_HEAP_BYTES) / 5 * 2;
    }

    /** Returns the v3 quota, which is what v2 and its reserve leave of the capacity. */
    public static long v3QuotaBytes(long capacityBytes, long v2Bytes) {
        return capacityBytes - Math.max(v2Bytes, capacityBytes / V2_RESERVE_DIVISOR);
    }

    /** Returns the smallest heap, in MiB, that gives a member without v2 keys this v3 quota. */
    public static long heapMebibytesFor(long v3QuotaBytes) {
        long low = 0;
        long high = 1L << 40;
        // A search needs no inverse of the formulas, which would be a second copy of them.
        while (low < high) {
            long middle = (low + high) / 2;
            if (v3QuotaBytes(ofHeap(middle << 20), 0) >= v3QuotaBytes) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
