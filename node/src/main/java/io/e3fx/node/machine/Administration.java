package io.e3fx.node.machine;

import io.e3fx.node.cluster.MemberId;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * Raft status, leadership transfers and snapshots on request. Thread-safe and non-blocking; callbacks on the returned
 * futures must not block either.
 */
public interface Administration {
    RaftDetails details();

    /**
     * Transfers leadership. No acknowledged write is lost, and writes that arrive during the transfer wait.
     *
     * <p>Completes when the target is the leader and this member has contacted it, within the request timeout. Fails
     * with {@link NotPossibleException} if the transfer failed, and with {@link java.util.concurrent.TimeoutException}
     * if the outcome is unknown.
     *
     * @param member the target, which must be a voter
     */
    CompletableFuture<Leadership> makeLeader(MemberId member);

    /**
     * Takes a snapshot of this member's state. Completes when it is on disk, or fails with {@link java.io.IOException}.
     */
    CompletableFuture<Snapshot> takeSnapshot();

    /**
     * A snapshot on disk.
     *
     * @param raftIndex the index of the last included entry
     * @param file exists until newer snapshots replace it
     */
    record Snapshot(long raftIndex, Path file) {}
}
