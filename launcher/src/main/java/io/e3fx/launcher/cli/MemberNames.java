package io.e3fx.launcher.cli;

import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.text.SimilarWord;
import java.util.ArrayList;
import java.util.List;

/** Finds members by the names that a user wrote. */
final class MemberNames {

    private MemberNames() {}

    /**
     * The member of this name.
     *
     * @throws CommandFailure when there is none; names the nearest, or all
     */
    static ClusterStatus.Sighted require(ClusterStatus seen, String name) throws CommandFailure {
        List<String> names =
                seen.members().stream().map(member -> member.member().name()).toList();
        return seen.member(name)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.FAILED,
                        "unknown member '" + name + "'"
                                + SimilarWord.to(name, names)
                                        .map(near -> ": did you mean '" + near + "'?")
                                        .orElse(": the members are " + String.join(", ", names))));
    }

    /** The members of these names, or all when none is named; each once. */
    static List<ClusterStatus.Sighted> allOr(ClusterStatus seen, List<String> names) throws CommandFailure {
        if (names.isEmpty()) {
            return seen.members();
        }
        List<ClusterStatus.Sighted> members = new ArrayList<>();
        for (String name : names.stream().distinct().toList()) {
            members.add(require(seen, name));
        }
        return members;
    }
}
