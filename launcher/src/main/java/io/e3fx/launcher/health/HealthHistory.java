package io.e3fx.launcher.health;

import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * The data that health checks need from earlier polls.
 *
 * @param leaderlessSince when the responding members were first seen without a leader
 * @param raftTerm the last term that had a leader, or 0 if none was seen
 * @param elections when new terms with a leader were first seen
 * @param progress the cluster's Raft index at recent polls, oldest first
 * @param resting where each connected member stands, by name
 * @param absences when members last did not respond, by ID, within the {@link #ELECTION_WINDOW}
 */
public record HealthHistory(
        Optional<Instant> leaderlessSince,
        long raftTerm,
        List<Instant> elections,
        List<Progress> progress,
        Map<String, Resting> resting,
        Map<String, Instant> absences) {

    public static final HealthHistory EMPTY =
            new HealthHistory(Optional.empty(), 0, List.of(), List.of(), Map.of(), Map.of());
    public static final Duration ELECTION_WINDOW = Duration.ofMinutes(10);

    /**
     * How far a member may trail the cluster. The limit is a time, not a number of entries: on a busy cluster, even
     * healthy members differ by many entries if they are polled a moment apart.
     */
    private static final Duration MAX_LAG = Duration.ofSeconds(5);

    /** A member does not read its index and revision atomically, so they are compared only after this long at rest. */
    private static final Duration MIN_REST = Duration.ofSeconds(2);

    record Progress(Instant at, long raftIndex) {}

    /** A member's applied Raft index and its v3 revision. */
    record Position(long raftIndex, long revision) {

        static Optional<Position> of(ObservedMember member) {
            return member.status().isPresent()
                            && member.raftIndex().isPresent()
                            && member.etcdIndex().isPresent()
                    ? Optional.of(new Position(
                            member.raftIndex().getAsLong(), member.etcdIndex().getAsLong()))
                    : Optional.empty();
        }
    }

    record Resting(Position position, Instant since) {}

    public HealthHistory withObservation(ObservedCluster cluster, Instant now) {
        List<ObservedMember> connected = cluster.members().stream()
                .filter(member -> member.observedState().isConnected())
                .toList();
        long term = connected.stream()
                .flatMapToLong(member -> member.raftTerm().stream())
                .max()
                .orElse(raftTerm);
        List<Instant> recent = new ArrayList<>(elections);
        recent.removeIf(now.minus(ELECTION_WINDOW)::isAfter);
        if (raftTerm > 0 && term > raftTerm) {
            recent.add(now);
        }
        List<Progress> indexes = new ArrayList<>(progress);
        cluster.raftIndex().ifPresent(index -> indexes.add(new Progress(now, index)));
        while (indexes.size() > 1 && isOld(indexes.get(1), now)) {
            indexes.removeFirst();
        }
        boolean isLeaderless = connected.isEmpty() && cluster.upCount() > 0;
        return new HealthHistory(
                isLeaderless ? Optional.of(leaderlessSince.orElse(now)) : Optional.empty(),
                Math.max(term, raftTerm),
                List.copyOf(recent),
                List.copyOf(indexes),
                resting(connected, now),
                absences(cluster, now));
    }

    public HealthHistory withoutElectionsSince(Instant start) {
        List<Instant> earlier = elections.stream().filter(start::isAfter).toList();
        return new HealthHistory(leaderlessSince, raftTerm, earlier, progress, resting, absences);
    }

    private Map<String, Instant> absences(ObservedCluster cluster, Instant now) {
        Map<String, Instant> next = new HashMap<>(absences);
        next.values().removeIf(now.minus(ELECTION_WINDOW)::isAfter);
        for (ObservedMember member : cluster.members()) {
            if (!member.observedState().isUp()) {
                next.put(member.id(), now);
            }
        }
        return Map.copyOf(next);
    }

    private Map<String, Resting> resting(List<ObservedMember> members, Instant now) {
        Map<String, Resting> next = new TreeMap<>();
        for (ObservedMember member : members) {
            Position.of(member)
                    .ifPresent(position -> next.put(
                            member.name(),
                            Optional.ofNullable(resting.get(member.name()))
                                    .filter(known -> known.position().equals(position))
                                    .orElse(new Resting(position, now))));
        }
        return next;
    }

    /** Returns the revisions of the members that rest at one applied index, if they differ. */
    Map<String, Long> divergedRevisions(Instant now) {
        Map<Long, Map<String, Long>> byIndex = new TreeMap<>();
        resting.forEach((name, rest) -> {
            if (!rest.since().plus(MIN_REST).isAfter(now)) {
                byIndex.computeIfAbsent(rest.position().raftIndex(), _ -> new TreeMap<>())
                        .put(name, rest.position().revision());
            }
        });
        return byIndex.values().stream()
                .filter(revisions -> Set.copyOf(revisions.values()).size() > 1)
                .findFirst()
                .orElse(Map.of());
    }

    /** Whether there is no leader, but not yet for longer than an election takes. */
    boolean isElecting(Instant now) {
        return leaderlessSince
                .filter(start -> start.plus(Observations.MAX_ELECTION).isAfter(now))
                .isPresent();
    }

    /** Returns the Raft index below which a member counts as lagging; empty until there are enough polls. */
    OptionalLong expectedRaftIndex(Instant now) {
        return progress.stream()
                .limit(1)
                .filter(first -> isOld(first, now))
                .mapToLong(Progress::raftIndex)
                .findFirst();
    }

    private static boolean isOld(Progress progress, Instant now) {
        return !progress.at().plus(MAX_LAG).isAfter(now);
    }
}
