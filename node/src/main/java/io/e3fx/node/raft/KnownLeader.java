package io.e3fx.node.raft;

import io.e3fx.node.cluster.MemberId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** Tracks when and how often the leader has changed. Thread-safe. */
final class KnownLeader {
    private final InstantSource clock;
    private Optional<MemberId> leader = Optional.empty();
    private Instant since;
    private long changes;

    KnownLeader(InstantSource clock) {
        this.clock = clock;
        this.since = clock.instant();
    }

    /** Records the current leader, if it has changed. */
    synchronized void update(Optional<MemberId> currentLeader) {
        if (!currentLeader.equals(leader)) {
            leader = currentLeader;
            since = clock.instant();
            changes += currentLeader.isPresent() ? 1 : 0;
        }
    }

    /** How often this member has seen a new leader. */
    synchronized long changes() {
        return changes;
    }

    synchronized Instant since(Optional<MemberId> currentLeader) {
        update(currentLeader);
        return since;
    }
}
