package io.e3fx.launcher.cli;

import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.ClusterLayout;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.MemberLayout;
import io.e3fx.launcher.cluster.ProcessState;
import io.e3fx.launcher.cluster.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The message about a member that ended by itself or could not be started, and about the way back. */
final class FailedMember {

    private FailedMember() {}

    /**
     * The lines about one member: the failure, its log, and, where others run, what helps.
     *
     * @param sentence the failure
     */
    static List<String> lines(ClusterLayout cluster, MemberLayout member, String sentence, Quorum quorum) {
        List<String> lines = new ArrayList<>();
        lines.add(sentence);
        lines.add("  log: " + member.logFile());
        if (quorum.running() > 0) {
            String again = "  '" + command("start", cluster, member) + "' retries";
            lines.add(
                    quorum.isThere()
                            ? again
                                    + "; '"
                                    + command("wipe", cluster, member)
                                    + "' deletes its data and resyncs it from the other members"
                            : again);
        }
        return lines;
    }

    /** The lines about all failed members of a cluster. */
    static List<String> lines(ClusterStatus cluster) {
        List<String> lines = new ArrayList<>();
        for (ClusterStatus.Sighted seen : cluster.members()) {
            sentence(seen)
                    .ifPresent(line -> lines.addAll(lines(cluster.layout(), seen.member(), line, cluster.quorum())));
        }
        return lines;
    }

    /** The failure of each, in one line, while others run. */
    static List<String> sentences(ClusterStatus cluster) {
        return cluster.isRunning()
                ? cluster.members().stream()
                        .flatMap(seen -> sentence(seen).stream())
                        .toList()
                : List.of();
    }

    /** The failure as a sentence; absent also for a killed member, whose state says all. */
    private static Optional<String> sentence(ClusterStatus.Sighted seen) {
        return seen.state() instanceof ProcessState.Failed died
                        && died.lastWords().isPresent()
                ? Optional.of(died.sentence(seen.member().name()))
                : Optional.empty();
    }

    private static String command(String verb, ClusterLayout cluster, MemberLayout member) {
        String name = String.valueOf(cluster.folder().getFileName());
        String where = name.equals(ClusterHome.DEFAULT_CLUSTER) ? "" : "-c " + name + " ";
        return "e3fx " + verb + " " + where + member.name();
    }
}
