package io.e3fx.app.cluster.health;

import io.e3fx.launcher.health.HealthHistory;
import io.e3fx.launcher.health.KnownCause;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Recognizes the elections of a local cluster that follow an action of the user. Not thread-safe. */
final class PlannedElections {

    /** An election this close to an action is attributed to it. Either of them can be noticed first. */
    private static final Duration MARGIN = Duration.ofSeconds(10);

    private Map<String, KnownCause> previousCauses = Map.of();
    private Instant previousPoll = Instant.EPOCH;
    private Instant actedAt = Instant.MIN;

    void userActed(Instant at) {
        actedAt = at.isAfter(actedAt) ? at : actedAt;
    }

    /** Removes the planned elections after a poll. The causes also reveal the faults that a terminal has injected. */
    HealthHistory removeFrom(HealthHistory history, Map<String, KnownCause> causes, Instant now) {
        Map<String, KnownCause> deliberate = new HashMap<>(causes);
        deliberate.values().removeIf(KnownCause.FAILED::equals);
        if (!deliberate.equals(previousCauses)
                || causes.values().stream().anyMatch(PlannedElections::keepsDisturbing)) {
            userActed(now);
        }
        previousCauses = deliberate;
        // Compare with the previous poll, because a hidden tab notices an election long after it has happened.
        boolean isPlanned = actedAt.plus(MARGIN).isAfter(previousPoll);
        previousPoll = now;
        return isPlanned ? history.withoutElectionsSince(actedAt.minus(MARGIN)) : history;
    }

    private static boolean keepsDisturbing(KnownCause cause) {
        return switch (cause) {
            case ISOLATED, PARTITIONED, DELAYED, STARTING, STOPPING -> true;
            case KILLED, STOPPED, FAILED, PAUSED, CLUSTER_STOPPED -> false;
        };
    }
}
