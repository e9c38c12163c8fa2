package io.e3fx.launcher.cli.cluster;

import io.e3fx.client.cluster.Member;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes a member that crashed or failed to start, and how to recover it. */
final class FailedMember {

    private FailedMember() {}

    /**
     * Returns the failure, the path of the log and, if any member is running, the recovery commands.
     */
    static List<String> lines(ClusterLayout cluster, MemberLayout member, ProcessState.Failed failed, Quorum quorum) {
        List<String> lines = new ArrayList<>();
        lines.add(failed.message(member.name()));
        lines.add("  log: " + member.logFile());
        if (quorum.running() > 0) {
            String again = "  '" + command("start", cluster, member) + "' retries";
            lines.add(
                    failed.isRepairedByWipe(quorum)
                            ? again
                                    + "; '"
                                    + command("wipe", cluster, member)
                                    + "' deletes its data and resyncs it from the other members"
                            : again);
        }
        return lines;
    }

    /** Describes all failed members of a cluster, and those that other clients have removed or added. */
    static List<String> lines(ClusterStatus cluster) {
        List<String> lines = new ArrayList<>();
        for (ClusterStatus.ObservedMember status : cluster.members()) {
            if (status.state() instanceof ProcessState.Failed failed
                    && message(status).isPresent()) {
                lines.addAll(lines(cluster.layout(), status.member(), failed, cluster.quorum()));
            }
        }
        lines.addAll(outsideChanges(cluster.layout()));
        return lines;
    }

    static List<String> outsideChanges(ClusterLayout cluster) {
        List<String> lines = new ArrayList<>();
        cluster.removed().forEach(member -> lines.add(cluster.removalAdvice(member.name())));
        for (Member member : cluster.external()) {
            lines.add((member.isLearner() ? "learner " : "member ")
                    + (member.isUnstarted()
                            ? member.id() + " has never started"
                            : member.name() + " is not run by e3fx")
                    + ": another client added it with the peer URL "
                    + member.peerUrls().getFirst());
        }
        return lines;
    }

    /** Returns one line per failed member, or an empty list if the cluster is not running. */
    static List<String> failureLines(ClusterStatus cluster) {
        return cluster.isRunning()
                ? cluster.members().stream()
                        .flatMap(status -> message(status).stream())
                        .toList()
                : List.of();
    }

    /** Describes the member's failure, if any. Empty for a killed member, whose state needs no explanation. */
    private static Optional<String> message(ClusterStatus.ObservedMember status) {
        return status.state() instanceof ProcessState.Failed died
                        && died.failureMessage().isPresent()
                ? Optional.of(died.message(status.member().name()))
                : Optional.empty();
    }

    private static String command(String verb, ClusterLayout cluster, MemberLayout member) {
        return ClusterName.optionCommandLine(verb, cluster.name()) + " " + member.name();
    }
}
