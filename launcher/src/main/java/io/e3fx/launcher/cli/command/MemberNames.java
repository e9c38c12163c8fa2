package io.e3fx.launcher.cli.command;

import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.text.SimilarWord;
import java.util.ArrayList;
import java.util.List;

/** Resolves the member names given on the command line. */
public final class MemberNames {

    private MemberNames() {}

    /**
     * Returns the named member.
     *
     * @throws CommandFailure if it does not exist; the message suggests a similar name or lists all names
     */
    public static ClusterStatus.ObservedMember require(ClusterStatus status, String name) throws CommandFailure {
        List<String> names =
                status.members().stream().map(member -> member.member().name()).toList();
        return status.member(name)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.FAILED,
                        "unknown member '" + name + "'"
                                + SimilarWord.closest(name, names)
                                        .map(near -> ": did you mean '" + near + "'?")
                                        .orElse(": the members are " + String.join(", ", names))));
    }

    /** Returns the named members without duplicates, or all members if {@code names} is empty. */
    public static List<ClusterStatus.ObservedMember> namedOrAll(ClusterStatus status, List<String> names)
            throws CommandFailure {
        if (names.isEmpty()) {
            return status.members();
        }
        List<ClusterStatus.ObservedMember> members = new ArrayList<>();
        for (String name : names.stream().distinct().toList()) {
            members.add(require(status, name));
        }
        return members;
    }
}
