package io.e3fx.node.raft;

import io.e3fx.node.machine.Heap;
import io.e3fx.node.raft.members.MembershipLimits;
import java.time.Duration;

/**
 * The bounds of this package, in one place, each with its reason.
 *
 * @param batchCommands how many commands go into one entry: more gained nothing in measurements
 * @param batchBytes how large the commands of one entry may get together; a single command may be larger, up to the longest
 *     request that an API accepts
 * @param entryBytes how large an entry may get: one command of the largest size and its frame
 * @param cachedBytes how much of the newest entries is kept in memory, for followers that are a little behind
 * @param keptEntries how many entries before the snapshot are kept for followers that are a little behind
 * @param waitingCommands how many commands may wait for the entry under way; a further proposal is refused at once
 * @param waitingBytes how many bytes of commands may wait likewise
 * @param attempt how long one hand-over to the leader may take before it is tried again
 * @param retryPause how long to wait before trying again, when there is no leader, say
 * @param members the bounds of the membership
 */
record RaftLimits(
        int batchCommands,
        int batchBytes,
        int entryBytes,
        int cachedBytes,
        int keptEntries,
        int waitingCommands,
        long waitingBytes,
        Duration attempt,
        Duration retryPause,
        MembershipLimits members) {
    /** The entry size that every member supports, whatever its flags and its release. */
    static final int MIN_ENTRY_BYTES = 12 << 20;

    /**
     * How large a file of the log is. Ratis deletes whole files behind the snapshot, and a member that starts reads the files
     * that are left: with small files that is little.
     */
    private static final int SEGMENT_BYTES = 1 << 18;

    /** One part in so many of the heap is for the newest entries of the log, and as much for waiting commands. */
    private static final int PART = 16;

    /** The entry size that a command of {@code commandBytes} needs, with its framing. */
    static int entryBytesFor(int commandBytes) {
        return Math.max(MIN_ENTRY_BYTES, commandBytes + commandBytes / 5);
    }

    /**
     * The limits of a member with this heap.
     *
     * @param entryBytes at least {@link #MIN_ENTRY_BYTES}; Ratis allocates a write buffer of this size at the start
     */
    static RaftLimits of(Heap heap, int entryBytes) {
        long part = heap.bytes() / PART;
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

    /** How large a file of the log gets; a larger entry has a file of its own. */
    int segmentBytes() {
        return Math.min(SEGMENT_BYTES, cachedBytes);
    }

    /** How many append requests may be on their way to one follower: about twice what is kept in memory. */
    int unansweredAppends() {
        return Math.clamp(2L * cachedBytes / entryBytes, 2, 8);
    }

    /** How long a message between members may get: one entry of the largest size or a piece of a snapshot, and its frame. */
    int messageBytes() {
        return entryBytes + (2 << 20);
    }

    /**
     * How many bytes of entries may wait for the log, and how many to be applied. The waiting entries are among those that
     * memory keeps anyway, so the bound is the same; with the smallest heap it is one entry of the largest size and 1 MiB,
     * because Ratis counts the entries to be applied by whole MiB.
     */
    int queuedBytes() {
        return Math.max(cachedBytes, entryBytes + (1 << 20));
    }
}
