package io.e3fx.node.raft.members;

import java.time.Duration;

/**
 * The bounds of the membership.
 *
 * @param tick between two looks at it
 * @param introductions how often members introduce themselves
 * @param voters how long a change of the voters may take
 * @param health how long all members must have been connected before a change: 5 s, as etcd's
 * @param founding how long a founder waits for the others to write down its data directory, before a majority of them is
 *     enough: an introduction takes milliseconds, and founders that are started together run within three seconds
 * @param leave how long a removed member stays after it has lost its vote, to answer the request for its removal: 1 s, as
 *     etcd's
 * @param lastLook how long the end of this member waits for the look under way, which may be writing a small file
 */
public record MembershipLimits(
        Duration tick,
        Pace introductions,
        Patience voters,
        Duration health,
        Duration founding,
        Duration leave,
        Duration lastLook) {
    /** Those of a member in use. */
    public static final MembershipLimits DEFAULT = new MembershipLimits(
            Duration.ofMillis(100),
            Pace.DEFAULT,
            Patience.DEFAULT,
            Duration.ofSeconds(5),
            Duration.ofSeconds(3),
            Duration.ofSeconds(1),
            Duration.ofSeconds(1));

    /**
     * How often members introduce themselves.
     *
     * @param usual between two introductions to the same member
     * @param hurried the same while a caller waits for the answers, and at first to members that have not accepted this one
     * @param hurry how long that lasts
     */
    public record Pace(Duration usual, Duration hurried, Duration hurry) {
        static final Pace DEFAULT = new Pace(Duration.ofSeconds(1), Duration.ofMillis(50), Duration.ofSeconds(10));
    }

    /**
     * How long a change of the voters may take.
     *
     * @param nudge a change that takes longer gets another entry, because Ratis learns from entries alone how far a newcomer
     *     is
     * @param change a change that takes longer while another one waits is given up
     * @param pause before a failed step is tried again, and before a voter counts as forgotten
     */
    public record Patience(Duration nudge, Duration change, Duration pause) {
        static final Patience DEFAULT =
                new Patience(Duration.ofSeconds(1), Duration.ofSeconds(10), Duration.ofSeconds(1));
    }
}
