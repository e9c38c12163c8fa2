package io.e3fx.launcher.health;

/** Why a local member is impaired, as known from its process and its injected faults. */
public enum KnownCause {
    KILLED,
    STOPPED,
    FAILED,
    PAUSED,
    ISOLATED,
    /** Only some links, or one direction, are cut. */
    PARTITIONED,
    DELAYED,
    STARTING,
    STOPPING,
    CLUSTER_STOPPED
}
