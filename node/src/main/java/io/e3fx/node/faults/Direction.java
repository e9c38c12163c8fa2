package io.e3fx.node.faults;

/** The direction of the peer calls that a fault affects. A response is treated like its request. */
public enum Direction {
    /** Calls from other members to this member. */
    IN,
    /** Calls from this member to other members. */
    OUT
}
