package io.e3fx.node.faults;

/**
 * The direction of the peer calls that an injected fault affects. A response counts as having the direction of its
 * request.
 */
public enum Direction {
    /** Calls from other members to this member. */
    IN,
    /** Calls from this member to other members. */
    OUT
}
