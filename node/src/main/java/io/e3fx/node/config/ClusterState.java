package io.e3fx.node.config;

/** Whether a member bootstraps or joins a cluster on its first start. */
public enum ClusterState {
    /** The member bootstraps the cluster together with the other initial members. */
    NEW,
    /** The member joins a running cluster to which it was added. */
    EXISTING
}
