package io.e3fx.launcher.cli.command;

import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.MemberRoles;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.text.SimilarWord;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Resolves the member names given on the command line. */
public final class MemberNames {

    private MemberNames() {}

    /**
     * Returns the named member.
     *
     * @throws CommandFailure if it does not exist; the message suggests a similar name or lists all names
     */
    public static ClusterStatus.ObservedMember require(ClusterStatus status, String name) throws CommandFailure {
        if (status.layout().isRemoved(name)) {
            throw new CommandFailure(status.layout().removalAdvice(name));
        }
        List<String> names =
                status.members().stream().map(member -> member.member().name()).toList();
        return status.member(name)
                .orElseThrow(() -> new CommandFailure("unknown member '" + name + "'"
                        + SimilarWord.closest(name, names)
                                .map(near -> ": did you mean '" + near + "'?")
                                .orElse(": the members are " + String.join(", ", names))));
    }

    /**
     * Returns the names of existing members, without duplicates, for names that may be {@code leader} or {@code follower}.
     */
    public static List<String> resolve(ClusterStatus status, List<String> words, MemberRoles.Need need)
            throws CommandFailure, ClusterException, InterruptedException {
        MemberRoles roles = new MemberRoles(status);
        Set<String> names = new LinkedHashSet<>();
        for (String word : words) {
            if (roles.isRole(word)) {
                status.requireRunning();
            }
            names.add(require(status, roles.resolve(word, need)).member().name());
        }
        return List.copyOf(names);
    }

    /**
     * Returns the named members without duplicates, or all members if {@code words} is empty. Reports on standard error
     * which member has a role that was given in place of a name.
     */
    public static List<ClusterStatus.ObservedMember> namedOrAll(
            CommandContext context, ClusterStatus status, List<String> words)
            throws CommandFailure, ClusterException, InterruptedException {
        Set<ClusterStatus.ObservedMember> members = new LinkedHashSet<>();
        for (String word : words) {
            if (status.layout().isRemoved(word)) {
                members.add(new ClusterStatus.ObservedMember(status.layout().member(word), new ProcessState.Stopped()));
                continue;
            }
            String name =
                    resolve(status, List.of(word), MemberRoles.Need.CONNECTED).getFirst();
            if (!name.equals(word)) {
                context.console().err().println("e3fx: " + word + " is " + name);
            }
            members.add(require(status, name));
        }
        return words.isEmpty() ? status.members() : List.copyOf(members);
    }
}
