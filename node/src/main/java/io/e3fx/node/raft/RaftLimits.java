package io.e3fx.node.raft;

import io.e3fx.node.machine.Heap;
import io.e3fx.node.raft.members.MembershipLimits;
import java.time.Duration;

/**
 * The size limits and timeouts for batching and replication.
 *
 * @param batchCommands the maximum number of commands per entry; larger batches were no faster in benchmarks
 * @param batchBytes the maximum total size of an entry's commands; a single command may exceed it, up to the maximum
 *     request size
 * @param entryBytes the maximum entry size: the largest command plus framing
 * @param cachedBytes the size of the in-memory cache of recent entries, for slightly lagging followers
 * @param retainedEntries the number of entries retained before the snapshot, for slightly lagging followers
 * @param waitingCommands the maximum number of queued commands; further proposals are rejected immediately
 * @param waitingBytes the maximum total size of queued commands
 * @param attemptTimeout the timeout for one attempt to send a batch to the leader
 * @param retryPause the delay before a retry, for example while there is no leader
 */
record RaftLimits(
        int batchCommands,
        int batchBytes,
        int entryBytes,
        int cachedBytes,
        int retainedEntries,
        int waitingCommands,
        long waitingBytes,
        Duration attemptTimeout,
        Duration retryPause,
        MembershipLimits members) {
    /** The size of a Raft log entry that every member accepts, regardless of its flags and release. */
    static final int MIN_ENTRY_BYTES = 12 << 20;

    /** The largest command that fits {@link #MIN_ENTRY_BYTES}: a v2 form of 10 MiB, and a request line with the key. */
    private static final int MIN_COMMAND_BYTES = (10 << 20) + (64 << 10);

    /**
     * The log segment size. Ratis purges only whole segments and reads all remaining ones on startup, so small segments
     * keep startup fast.
     */
    private static final int SEGMENT_BYTES = 1 << 18;

    /** The entry cache and the command queue each get a sixteenth of the heap. {@link #of} clamps these sizes. */
    private static final int HEAP_DIVISOR = 16;

    /** The entry size that a command of {@code commandBytes} needs, with its framing. */
    static int entryBytesFor(int commandBytes) {
        return commandBytes <= MIN_COMMAND_BYTES ? MIN_ENTRY_BYTES : commandBytes + commandBytes / 5;
    }

    /**
     * The limits of a member with this heap.
     *
     * @param entryBytes at least {@link #MIN_ENTRY_BYTES}; Ratis allocates a write buffer of this size at the start
     */
    static RaftLimits of(Heap heap, int entryBytes) {
        long part = heap.bytes() / HEAP_DIVISOR;
        return new RaftLimits(
                512,
                1 << 20,
                entryBytes,
                Math.max(entryBytes + (1 << 20), (int) Math.min(part, 32 << 20)),
                1000,
                20_000,
                Math.min(part, Math.max(64L << 20, 2L * entryBytes)),
                Duration.ofSeconds(2),
                Duration.ofMillis(20),
                MembershipLimits.DEFAULT);
    }

    /** Returns the size of a log segment. An entry that exceeds this size gets a segment of its own. */
    int segmentBytes() {
        return Math.min(SEGMENT_BYTES, cachedBytes);
    }

    /**
     * Returns the maximum number of in-flight appends per follower. It is chosen so that their total size is about
     * twice that of the entry cache.
     */
    int maxInFlightAppends() {
        return Math.clamp(2L * cachedBytes / entryBytes, 2, 8);
    }

    /** Returns the maximum peer message size: the largest entry or snapshot chunk, plus framing. */
    int messageBytes() {
        return entryBytes + (2 << 20);
    }

    /**
     * Returns the size limit of the write queue and of the apply queue. The limit is normally the size of the entry
     * cache, which holds the queued entries anyway. It is at least 1 MiB more than the largest entry, because Ratis
     * measures unapplied entries in whole MiB.
     */
    int queuedBytes() {
        return Math.max(cachedBytes, entryBytes + (1 << 20));
    }
}
