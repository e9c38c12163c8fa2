package io.e3fx.client.members;

import io.e3fx.client.members.ObservedMember.ObservedState;
import java.util.List;
import java.util.Optional;

/**
 * How many more voters may fail before a cluster loses its quorum.
 *
 * @param working the voters that are known to take part in Raft
 * @param unknown those that cannot be reached from here, and about which no peer reports anything
 */
public record FaultTolerance(int voters, int working, int unknown) {

    /** Returns the tolerance of a cluster that lacks a voter but has a quorum; empty for any other. */
    public static Optional<FaultTolerance> ifReduced(ObservedCluster cluster) {
        List<ObservedMember> voters = cluster.voters();
        int working = (int) voters.stream().filter(FaultTolerance::isWorking).count();
        int unknown = (int) voters.stream().filter(FaultTolerance::isUnknown).count();
        if (!cluster.hasQuorum() || working + unknown == voters.size()) {
            return Optional.empty();
        }
        // A leader that has just lost its majority has yet to step down.
        return Optional.of(new FaultTolerance(voters.size(), working, unknown))
                .filter(found -> working + unknown >= found.quorum());
    }

    public int quorum() {
        return voters / 2 + 1;
    }

    /** The number of further failures that the cluster is certain to survive. */
    public int spareVoters() {
        return Math.max(0, working - quorum());
    }

    /** Whether the next failure is certain to stop the cluster. */
    public boolean isExhausted() {
        return working + unknown <= quorum();
    }

    private static boolean isWorking(ObservedMember voter) {
        return voter.observedState().isConnected()
                || (isOutOfReach(voter) && voter.route().report().isRunning());
    }

    private static boolean isUnknown(ObservedMember voter) {
        return isOutOfReach(voter) && voter.route().report() == MemberRoute.Report.NONE;
    }

    /** Excludes a member that has stopped responding, because its peers stay connected to a frozen process. */
    private static boolean isOutOfReach(ObservedMember voter) {
        return voter.observedState() == ObservedState.UNREACHABLE
                && voter.clientUrl().isEmpty();
    }
}
