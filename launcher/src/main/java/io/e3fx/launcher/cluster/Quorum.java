package io.e3fx.launcher.cluster;

/**
 * How many members of a cluster run. Immutable.
 *
 * @param members how many there are
 * @param running how many have a process that is not paused
 */
public record Quorum(int members, int running) {

    /** Whether the members that run are a majority. */
    public boolean isThere() {
        return running > members / 2;
    }

    /** A line for the user. */
    public String sentence() {
        String count = running + " of " + members + (members == 1 ? " member running" : " members running");
        return isThere() ? count : count + "; without a quorum, reads and writes fail";
    }
}
