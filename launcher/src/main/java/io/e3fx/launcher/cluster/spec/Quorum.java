package io.e3fx.launcher.cluster.spec;

/** The size of a cluster, and the number of its members that are running and not paused. Immutable. */
public record Quorum(int members, int running) {

    /** Returns whether a majority of the members is running. */
    public boolean hasMajority() {
        return running > members / 2;
    }

    /** Describes the quorum for the user, in one line. */
    public String message() {
        String count = running + " of " + members + (members == 1 ? " member running" : " members running");
        return hasMajority() ? count : count + "; without a quorum, reads and writes fail";
    }
}
