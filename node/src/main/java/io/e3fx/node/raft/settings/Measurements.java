package io.e3fx.node.raft.settings;

import io.e3fx.node.cluster.MemberId;
import java.time.Duration;

/**
 * Hears what this member's part in the consensus does and how long it takes. Ratis and the transport call it often, on their
 * threads: it must neither block nor fail.
 */
public interface Measurements {
    /** This member sent an append request with entries, {@code bytes} long, to a follower. */
    void appendSent(MemberId follower, long bytes);

    /** This member received an append request with entries, {@code bytes} long, from a leader. */
    void appendReceived(MemberId leader, long bytes);

    /** A follower has answered an append request with entries: it has them on its disk. */
    void appendAnswered(MemberId follower, Duration roundTrip);

    /** A follower has answered a heartbeat. */
    void heartbeatAnswered(MemberId follower, Duration roundTrip);

    /** A follower could not be reached, or did not answer an append request or heartbeat in time. */
    void appendFailed(MemberId follower);

    /** The log was forced to the disk. */
    void logForced(Duration took);

    /** A log entry was applied to the state. */
    void entryApplied(Duration took);

    /** A snapshot was written and forced to the disk. On the snapshot writer's thread, which may be kept for a moment. */
    void snapshotTaken(Duration took);
}
