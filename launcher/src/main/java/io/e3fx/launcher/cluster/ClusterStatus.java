package io.e3fx.launcher.cluster;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A cluster at one moment, as it looks from outside. Immutable.
 *
 * @param layout its members and their ports
 * @param keeping what keeps its members running
 * @param ownerPid the process that owns it, where that is known
 * @param members in the order in which they came
 */
public record ClusterStatus(ClusterLayout layout, Keeping keeping, OptionalLong ownerPid, List<Sighted> members) {

    /** What keeps the members of a cluster running. */
    public enum Keeping {
        /** A process owns the cluster, and ends its members when it ends itself. */
        OWNED,
        /** No process: the members are marked to stay without an owner. */
        DETACHED,
        /** No process. Members that still run have just lost their owner. */
        NONE
    }

    /**
     * One member.
     *
     * @param member its name, ports and files
     * @param state what its process does
     */
    public record Sighted(MemberLayout member, ProcessState state) {}

    public ClusterStatus {
        members = List.copyOf(members);
    }

    /** Whether any member has a process. */
    public boolean isRunning() {
        return members.stream().anyMatch(member -> member.state().processId().isPresent());
    }

    /** How many members run. */
    public Quorum quorum() {
        long awake = members.stream()
                .filter(seen -> seen.state() instanceof ProcessState.Up)
                .count();
        return new Quorum(members.size(), (int) awake);
    }

    /** One member; absent when none has this name. */
    public Optional<Sighted> member(String name) {
        return members.stream()
                .filter(seen -> seen.member().name().equals(name))
                .findFirst();
    }
}
