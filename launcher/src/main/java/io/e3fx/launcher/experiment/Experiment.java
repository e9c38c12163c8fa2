package io.e3fx.launcher.experiment;

import java.time.Duration;
import java.util.Locale;

/** A failure that {@link ExperimentRun} injects, measures and heals. */
public enum Experiment {
    KILL_LEADER,
    PARTITION_LEADER,
    LOSE_QUORUM,
    ROLLING_RESTART,
    SLOW_FOLLOWER,
    WIPE_AND_REJOIN;

    /** The smallest cluster that tolerates a failure. */
    public static final int MIN_MEMBERS = 3;

    public static final Duration DEFAULT_HOLD = Duration.ofSeconds(10);
    public static final Duration MAX_HOLD = Duration.ofMinutes(30);

    /**
     * The delay added to each message of a slow follower. It is short enough that a round trip stays below the election
     * timeout of local clusters.
     */
    public static final Duration DELAY = Duration.ofMillis(200);

    /**
     * Whether the fault stays in effect for a configurable time. This is false for a wipe, because the member rejoins
     * at once.
     */
    public boolean hasHold() {
        return this != WIPE_AND_REJOIN;
    }

    /** The name on the command line, such as {@code kill-leader}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
