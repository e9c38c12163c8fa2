package io.e3fx.launcher.health;

/** A property that must be proven by recent evidence before a cluster is called healthy. */
public enum HealthCheck {
    /** Every entered address and every reachable member belongs to the same cluster. */
    CLUSTER,
    /** Every member that responds follows the same leader. */
    LEADER,
    /** A linearizable read succeeds at every voter that responds. */
    READS,
    /** A proposal commits. */
    COMMITS,
    /** No alarm is active, and no member reports another error. */
    ALARMS,
    /** Members that have applied the same entries are at the same revision. */
    REVISIONS
}
