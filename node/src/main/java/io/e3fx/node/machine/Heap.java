package io.e3fx.node.machine;

import io.e3fx.capacity.KeyCapacity;

/**
 * Decides how a member's heap is divided. One share holds the keys. An equal share is reserved for a second copy of the
 * state: an old copy may still be in use by a snapshot or a slow reader, or a new copy may be loading. The rest is for
 * in-flight requests, the program and the garbage collector.
 *
 * @param bytes the JVM's maximum heap size
 */
public record Heap(long bytes) {
    /** The heap that a member needs before it holds any keys or requests. */
    private static final long MIN_BYTES = 48L << 20;

    /**
     * The upper limit on the request size, however large the heap is. A JSON request and its log entry must each fit in
     * a Java array.
     */
    public static final int MAX_REQUEST_BYTES = 512 << 20;

    private static final int DEFAULT_REQUEST_BYTES = 3 << 19;

    /**
     * The heap needed for requests, as a multiple of the maximum request size. Several maximum-size JSON requests may
     * be in flight, and each is copied several times.
     */
    private static final int HEAP_BYTES_PER_REQUEST_BYTE = 32;

    /** A full collection's pause grows with the live data. With more keys, it could outlast the election timeout. */
    private static final long MAX_COLLECTED_KEY_BYTES = 32L << 20;

    /** A heap that is no larger has too little to return to the system. */
    private static final long LEAN_BYTES = 96L << 20;

    /** Whether a full collection would be short, and could return much of a heap that has grown to this size. */
    public static boolean deservesFullCollection(long keyBytes, long committedBytes) {
        return keyBytes <= MAX_COLLECTED_KEY_BYTES && committedBytes > LEAN_BYTES;
    }

    public static Heap ofThisProcess() {
        return new Heap(Runtime.getRuntime().maxMemory());
    }

    /** Returns how many bytes of keys this member can hold. */
    public long keyCapacityBytes() {
        return KeyCapacity.ofHeap(bytes);
    }

    /**
     * Returns the size of the largest v3 request that this member supports, which is at least etcd's default. The size
     * depends on the heap, because a request is copied as it is parsed, replicated and applied.
     */
    public int maxRequestBytes() {
        return Math.clamp((bytes - MIN_BYTES) / HEAP_BYTES_PER_REQUEST_BYTE, DEFAULT_REQUEST_BYTES, MAX_REQUEST_BYTES);
    }

    /**
     * Returns the {@code -Xmx} value, in MiB, needed to handle requests of this size. It includes an extra eighth for
     * the garbage collector.
     */
    public static long xmxMebibytesFor(int requestBytes) {
        return mebibytes((MIN_BYTES + (long) HEAP_BYTES_PER_REQUEST_BYTE * requestBytes) / 8 * 9);
    }

    /**
     * Checks that the heap is large enough to run a member.
     *
     * @throws InsufficientHeapException with a one-line message if it is too small
     */
    public void checkForStart() throws InsufficientHeapException {
        if (bytes < MIN_BYTES) {
            throw new InsufficientHeapException(
                    "a heap of " + mebibytes(bytes) + " MiB is too small for a member: start it with -Xmx64m or more");
        }
    }

    /**
     * Checks that the cluster's existing keys take at most half of the heap. This check is more lenient than
     * {@code keyCapacityBytes()}. The excess cannot grow, because the cluster rejects further growth once this member
     * has published its capacity.
     *
     * @throws InsufficientHeapException with a one-line message if the keys do not fit
     */
    public void checkKeysFit(long keyBytes) throws InsufficientHeapException {
        if (keyBytes > bytes / 2) {
            throw new InsufficientHeapException(
                    "the cluster's keys use " + mebibytes(keyBytes) + " MiB, too much for a heap of " + mebibytes(bytes)
                            + " MiB: start this member with -Xmx%1$dm or more, or a local cluster with 'e3fx up --memory %1$dm'"
                                    .formatted(mebibytes(4 * keyBytes)));
        }
    }

    private static long mebibytes(long byteCount) {
        return Math.ceilDiv(byteCount, 1L << 20);
    }
}
