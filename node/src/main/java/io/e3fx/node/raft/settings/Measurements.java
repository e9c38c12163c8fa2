package io.e3fx.node.raft.settings;

import io.e3fx.node.cluster.MemberId;
import java.time.Duration;

/** Receives Raft metrics. Called frequently on Ratis and transport threads; must not block or throw. */
public interface Measurements {
    /** This member sent an append request with entries, {@code bytes} long, to a follower. */
    void appendSent(MemberId follower, long bytes);

    /** This member received an append request with entries, {@code bytes} long, from a leader. */
    void appendReceived(MemberId leader, long bytes);

    /** A follower responded to an append request with entries, which includes syncing them to disk. */
    void appendResponded(MemberId follower, Duration roundTrip);

    void heartbeatResponded(MemberId follower, Duration roundTrip);

    /** A follower was unreachable, or an append or heartbeat to it failed. */
    void appendFailed(MemberId follower);

    void logSynced(Duration took);

    void entryApplied(Duration took);

    /** A snapshot was written and synced. Called on the snapshot writer thread, and may block briefly. */
    void snapshotTaken(Duration took);
}
