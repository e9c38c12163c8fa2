package io.e3fx.node.machine;

import io.e3fx.node.cluster.MemberId;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Administrative operations on a member: reading its Raft status, transferring leadership and taking a snapshot.
 * Thread-safe and non-blocking; callbacks on the returned futures must not block either.
 */
public interface Administration {
    RaftDetails details();

    /**
     * Transfers leadership. No acknowledged write is lost. Writes that arrive during the transfer are delayed.
     *
     * <p>The future completes within the request timeout. It succeeds once the target is the leader and this member has
     * contacted the target. It fails with {@link NotPossibleException} if the transfer failed, and with
     * {@link java.util.concurrent.TimeoutException} if the outcome is unknown.
     *
     * @param member the target, which must be a voter
     */
    CompletableFuture<Leadership> makeLeader(MemberId member);

    /**
     * Takes a snapshot of this member's state. Completes when it is on disk, or fails with {@link java.io.IOException}.
     */
    CompletableFuture<Snapshot> takeSnapshot();

    /**
     * Like {@link #takeSnapshot}, but also deletes the older snapshots and the log before the new one. A follower that
     * lacks those entries is sent the snapshot instead. A member with little data left also shrinks its heap.
     *
     * <p>Takes no snapshot, and yields none, if it would be larger than the files that it replaces. That happens with
     * v2's event history, which has both the old and the new value of each write.
     */
    CompletableFuture<Reclaimed> reclaimDisk();

    /**
     * The result of {@link #reclaimDisk}.
     *
     * @param hasFreed whether the log and the snapshots are smaller than before
     */
    record Reclaimed(Optional<Snapshot> snapshot, boolean hasFreed) {}

    /**
     * A snapshot on disk.
     *
     * @param raftIndex the index of the last included entry
     * @param file exists until newer snapshots replace it
     */
    record Snapshot(long raftIndex, Path file) {}
}
