package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.Quorum;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * What a list of clusters shows about one of them. It follows from files and processes, without a request to a member,
 * so it does not reflect partitions or alarms. Immutable.
 *
 * @param paused the number of paused members, which the quorum does not count as running
 * @param isDetached whether the members outlive their owner, if they have one
 */
public record ClusterSummary(
        Condition condition, Quorum quorum, int paused, OptionalLong ownerPid, boolean isDetached) {
    /** The state of the cluster as a whole. The first one that applies is used. */
    public enum Condition {
        /** No member has a process. */
        STOPPED,
        /** The members have lost their owner, and are about to exit. */
        STOPPING,
        /** All remaining processes are paused. */
        PAUSED,
        /** The members reject clients, because the seed or auth is not in place yet. */
        NOT_READY,
        NO_QUORUM,
        /** A majority of the members is running, but not all of them. */
        DEGRADED,
        RUNNING
    }

    /** Summarizes the status, together with the marker files in the cluster's directory. */
    public static ClusterSummary read(ClusterStatus status) {
        Path folder = status.layout().folder();
        List<ProcessState> states = status.members().stream()
                .map(ClusterStatus.ObservedMember::state)
                .toList();
        int paused = (int)
                states.stream().filter(ProcessState.Paused.class::isInstance).count();

        return new ClusterSummary(
                condition(status, new ClusterSetup(folder).isPending()),
                status.quorum(),
                paused,
                status.ownerPid(),
                new ClusterFiles(folder).isDetached());
    }

    private static Condition condition(ClusterStatus status, boolean isInSetup) {
        if (!status.isRunning()) {
            return Condition.STOPPED;
        }
        if (status.ownership() == ClusterStatus.Ownership.NONE) {
            return Condition.STOPPING;
        }
        Quorum quorum = status.quorum();
        if (quorum.running() == 0) {
            return Condition.PAUSED;
        }
        if (isInSetup) {
            return Condition.NOT_READY;
        }
        if (!quorum.hasMajority()) {
            return Condition.NO_QUORUM;
        }
        long beingAdded = status.members().stream()
                .filter(member ->
                        member.isStartingLearner() && member.state().processId().isEmpty())
                .count();
        return quorum.running() + beingAdded < quorum.members() ? Condition.DEGRADED : Condition.RUNNING;
    }
}
