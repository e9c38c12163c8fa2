package io.e3fx.launcher.experiment;

import io.e3fx.client.admin.RaftStatus;
import io.e3fx.launcher.experiment.Outcome.Reason;
import io.e3fx.launcher.experiment.Outcome.Rejected;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The state of the members before an experiment. It is used to decide whether the experiment is safe to run. Immutable.
 *
 * @param names all members, in the cluster's order
 * @param statuses the Raft statuses by member name, only for the members that accepted a test write
 */
record Baseline(List<String> names, Map<String, RaftStatus> statuses) {

    Baseline {
        names = List.copyOf(names);
        statuses = Map.copyOf(statuses);
    }

    /** Returns why the experiment must not run, or empty if it may. Call the other methods only if it may run. */
    Optional<Rejected> blocker(Experiment experiment) {
        List<String> unresponsive =
                names.stream().filter(name -> !statuses.containsKey(name)).toList();
        if (!unresponsive.isEmpty()) {
            return Optional.of(new Rejected(Reason.UNHEALTHY, unresponsive));
        }
        Set<String> ids = statuses.values().stream().map(RaftStatus::memberId).collect(Collectors.toSet());
        if (!membersMatching(status -> !Set.copyOf(status.voterIds()).equals(ids))
                .isEmpty()) {
            return Optional.of(new Rejected(Reason.OTHER_VOTERS));
        }
        if (membersMatching(RaftStatus::isLeader).size() != 1) {
            return Optional.of(new Rejected(Reason.UNHEALTHY, names));
        }
        RaftStatus leader = status(leader());
        List<String> disagreeing = membersMatching(status -> !status.leaderId().equals(leader.leaderId()));
        if (!disagreeing.isEmpty()) {
            return Optional.of(new Rejected(Reason.UNHEALTHY, disagreeing));
        }
        return experiment == Experiment.WIPE_AND_REJOIN ? wipeBlocker() : Optional.empty();
    }

    private Optional<Rejected> wipeBlocker() {
        if (!status(leader()).learnerIds().isEmpty()) {
            return Optional.of(new Rejected(Reason.LEARNERS));
        }
        long committedIndex = status(target()).committedIndex();
        List<String> behind = others(target()).stream()
                .filter(name -> status(name).flushedIndex() < committedIndex)
                .toList();
        return behind.isEmpty() ? Optional.empty() : Optional.of(new Rejected(Reason.NOT_REPLICATED, behind));
    }

    String leader() {
        return membersMatching(RaftStatus::isLeader).getFirst();
    }

    long raftTerm() {
        return status(leader()).raftTerm();
    }

    List<String> followers() {
        return others(leader());
    }

    /** The follower that is slowed down or wiped. */
    String target() {
        return followers().getLast();
    }

    /** Returns the smallest set of followers whose loss breaks the quorum. */
    List<String> quorumBreakers() {
        return followers().subList(0, names.size() - names.size() / 2);
    }

    List<String> others(String member) {
        return names.stream().filter(name -> !name.equals(member)).toList();
    }

    private RaftStatus status(String member) {
        return Objects.requireNonNull(statuses.get(member));
    }

    private List<String> membersMatching(Predicate<RaftStatus> condition) {
        return names.stream().filter(name -> condition.test(status(name))).toList();
    }
}
