package io.e3fx.node.raft.settings;

import io.e3fx.node.cluster.MemberId;
import java.time.Duration;

/** Receives Raft metrics. Called frequently on Ratis and transport threads; must not block or throw. */
public interface Measurements {
    /**
     * Records that this member sent an append request with log entries to a follower.
     *
     * @param bytes the size of the request
     */
    void appendSent(MemberId follower, long bytes);

    /**
     * Records that this member received an append request with log entries from a leader.
     *
     * @param bytes the size of the request
     */
    void appendReceived(MemberId leader, long bytes);

    /**
     * Records that a follower responded to an append request with log entries. The round trip includes the follower's
     * fsync of the entries.
     */
    void appendResponded(MemberId follower, Duration roundTrip);

    void heartbeatResponded(MemberId follower, Duration roundTrip);

    /** A follower was unreachable, or an append or heartbeat to it failed. */
    void appendFailed(MemberId follower);

    void logSynced(Duration took);

    void entryApplied(Duration took);

    /** A snapshot was written and synced. Called on the snapshot writer thread, and may block briefly. */
    void snapshotTaken(Duration took);
}
