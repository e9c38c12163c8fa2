package io.e3fx.node.raft.members;

import java.util.Optional;

/** Decides which ticks check the membership, so that an idle member skips most checks. Used by one thread. */
final class CheckPace {

    /** A check can start work that only the following ones continue, such as pausing elections. */
    static final int TICKS_UNTIL_QUIET = 10;

    private Optional<VoterConfiguration> lastVoters = Optional.empty();
    private long lastRaftIndex;
    private int quietTicks;

    /**
     * Counts a tick, and returns whether nothing has changed for so long that a check would find no work.
     *
     * @param isWaiting whether the member waits for something that changes neither the applied index nor the voters
     */
    boolean isQuiet(long appliedRaftIndex, VoterConfiguration voters, boolean isWaiting) {
        boolean hasChanged = appliedRaftIndex != lastRaftIndex || !lastVoters.equals(Optional.of(voters));
        lastRaftIndex = appliedRaftIndex;
        lastVoters = Optional.of(voters);
        if (hasChanged || isWaiting) {
            quietTicks = 0;
        } else if (quietTicks < TICKS_UNTIL_QUIET) {
            quietTicks++;
        }
        return quietTicks == TICKS_UNTIL_QUIET;
    }
}
