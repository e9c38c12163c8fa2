package io.e3fx.launcher.cluster.spec;

/**
 * The size of a cluster, and the number of its members that are running and not paused. Immutable.
 *
 * @param hasMajority whether a majority of the voters is running
 */
public record Quorum(int members, int running, boolean hasMajority) {

    /** Describes a cluster without learners. */
    public Quorum(int members, int running) {
        this(members, running, running > members / 2);
    }

    /** Describes the quorum for the user, in one line. */
    public String message() {
        String count = running + " of " + members + (members == 1 ? " member running" : " members running");
        return hasMajority ? count : count + "; without a quorum, reads and writes fail";
    }
}
