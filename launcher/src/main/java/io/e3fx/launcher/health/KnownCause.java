package io.e3fx.launcher.health;

/** Why a local member is impaired, as known from its process and its injected faults. */
public enum KnownCause {
    KILLED,
    STOPPED,
    FAILED,
    PAUSED,
    ISOLATED,
    /** The member is partly cut off: from only some of its peers, or in only one direction. */
    PARTITIONED,
    DELAYED,
    STARTING,
    STOPPING,
    CLUSTER_STOPPED
}
