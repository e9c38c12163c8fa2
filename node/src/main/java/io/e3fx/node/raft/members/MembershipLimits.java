package io.e3fx.node.raft.members;

import java.time.Duration;

/**
 * Timing limits for membership management.
 *
 * @param tickInterval the interval between membership checks
 * @param handshakes the handshake intervals
 * @param voters the timeouts for voter changes
 * @param healthInterval how long all members must have been connected before a membership change: 5 s, as in etcd
 * @param bootstrapTimeout how long an initial member waits for all peers to record its data directory ID. After that, a
 *     majority is enough. Members that are started together are up within three seconds, and a handshake takes only
 *     milliseconds.
 * @param leaveDelay how long a removed member keeps running to respond to the removal request: 1 s, as in etcd
 * @param shutdownTimeout how long shutdown waits for a running membership check, which may be writing a small file
 */
public record MembershipLimits(
        Duration tickInterval,
        HandshakeIntervals handshakes,
        VoterTimeouts voters,
        Duration healthInterval,
        Duration bootstrapTimeout,
        Duration leaveDelay,
        Duration shutdownTimeout) {
    public static final MembershipLimits DEFAULT = new MembershipLimits(
            Duration.ofMillis(100),
            HandshakeIntervals.DEFAULT,
            VoterTimeouts.DEFAULT,
            Duration.ofSeconds(5),
            Duration.ofSeconds(3),
            Duration.ofSeconds(1),
            Duration.ofSeconds(1));

    /**
     * The intervals between handshakes with a peer.
     *
     * @param usual the normal interval
     * @param fast a shorter interval, used while a caller is waiting for handshake responses. At startup, it is also
     *     used for peers that have not yet accepted this member.
     * @param fastPeriod how long the shorter interval applies
     */
    public record HandshakeIntervals(Duration usual, Duration fast, Duration fastPeriod) {
        static final HandshakeIntervals DEFAULT =
                new HandshakeIntervals(Duration.ofSeconds(1), Duration.ofMillis(50), Duration.ofSeconds(10));
    }

    /**
     * The timeouts for voter changes.
     *
     * @param nudge how often a no-op entry is appended while a member is being added. Ratis needs new entries to track
     *     that member's progress.
     * @param change how long a voter change may run before it is abandoned in favour of a waiting one
     * @param pause the delay before a failed step is retried. It is also the time after which replication to a voter
     *     counts as stalled.
     */
    public record VoterTimeouts(Duration nudge, Duration change, Duration pause) {
        static final VoterTimeouts DEFAULT =
                new VoterTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(10), Duration.ofSeconds(1));
    }
}
