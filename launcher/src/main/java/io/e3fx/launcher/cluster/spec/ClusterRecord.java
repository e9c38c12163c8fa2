package io.e3fx.launcher.cluster.spec;

import io.e3fx.launcher.cluster.spec.MemberLayout.Origin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The persistent configuration of a cluster. Immutable.
 *
 * @param members in the order in which they were added; ports are unique, and names are unique ignoring case
 * @param basePort the requested base port, if any; the actual ports differ if some were in use
 * @param settings the settings shared by all members
 */
public record ClusterRecord(List<Entry> members, OptionalInt basePort, ClusterSettings settings) {

    /**
     * The persistent configuration of a member.
     *
     * @param preferredClientPort the preferred client port, which the member uses whenever it is free
     * @param unfinished the membership change in progress for this member, if any
     */
    public record Entry(
            String name, MemberPorts ports, int preferredClientPort, Origin origin, Optional<Unfinished> unfinished) {

        public Entry {
            // Validate the name, because it becomes part of file names.
            if (!ClusterName.isValid(name)) {
                throw new IllegalArgumentException("invalid member name: " + name);
            }
        }

        /** Creates an entry for a member that uses its preferred client port. */
        public Entry(String name, MemberPorts ports, Origin origin, Optional<Unfinished> unfinished) {
            this(name, ports, ports.clientPort(), origin, unfinished);
        }

        public Entry(String name, MemberPorts ports, Origin origin) {
            this(name, ports, origin, Optional.empty());
        }

        public Entry withChange(Unfinished change) {
            return new Entry(name, ports, preferredClientPort, origin, Optional.of(change));
        }

        public Entry withoutChange() {
            return new Entry(name, ports, preferredClientPort, origin, Optional.empty());
        }

        /** Returns an entry with the same name and ports, marked as a new member that has yet to join. */
        public Entry joining() {
            return joining(origin == Origin.LEARNER);
        }

        public Entry joining(boolean isLearner) {
            Origin next = isLearner ? Origin.LEARNER : Origin.JOINED;
            return new Entry(name, ports, preferredClientPort, next, Optional.of(new Unfinished.Joining()));
        }

        /** Returns the error that tells the user how to finish the member's pending change. */
        public ClusterException unfinishedError() {
            boolean isLeaving = unfinished.orElseThrow() instanceof Unfinished.Leaving;
            return new ClusterException(ClusterRejection.of(
                    isLeaving ? ClusterRejection.Reason.REMOVAL_UNFINISHED : ClusterRejection.Reason.JOIN_UNFINISHED,
                    name));
        }

        public Entry promoted() {
            return origin == Origin.LEARNER
                    ? new Entry(name, ports, preferredClientPort, Origin.JOINED, unfinished)
                    : this;
        }

        /** Returns a copy that stays at its client port, even if that was only a substitute. */
        public Entry preferringCurrentPort() {
            return new Entry(name, ports, origin, unfinished);
        }

        /** Returns whether the member got another client port because its preferred one was in use. */
        public boolean isPortShifted() {
            return preferredClientPort != ports.clientPort();
        }

        /**
         * Returns a copy with new ports. If the member had to give up its preferred client port because it was in use,
         * the copy still prefers that port.
         *
         * @param busy the client port that was found to be in use, if any
         */
        public Entry withPorts(MemberPorts next, OptionalInt busy) {
            int own = isPortShifted() ? preferredClientPort : busy.orElse(next.clientPort());
            return new Entry(name, next, own, origin, unfinished);
        }
    }

    /** A membership change, recorded in advance so that it can be completed after a crash. */
    public sealed interface Unfinished {
        /** An unfinished addition: the member must still be added to the cluster, be started, and become ready. */
        record Joining() implements Unfinished {}

        /**
         * An unfinished removal: the member with this ID must still be removed from the cluster and from
         * {@code cluster.json}.
         */
        record Leaving(String id) implements Unfinished {}

        /**
         * An unfinished wipe: the member with this ID must still be removed, have its data deleted, and be added again.
         */
        record Wiping(String id) implements Unfinished {}
    }

    public ClusterRecord {
        members = List.copyOf(members);
        if (members.isEmpty()) {
            throw new IllegalArgumentException("no members");
        }
        Set<Object> seen = new HashSet<>();
        for (Entry member : members) {
            boolean isNew = seen.add(member.name().toLowerCase(Locale.ROOT))
                    && seen.add(member.ports().clientPort())
                    && seen.add(member.ports().peerPort());
            if (!isNew) {
                throw new IllegalArgumentException("the name or a port of " + member.name() + " is already in use");
            }
        }
    }

    /** Returns the record of a new cluster with the given initial members. */
    public static ClusterRecord bootstrap(Map<String, MemberPorts> ports) {
        return bootstrap(ports, OptionalInt.empty());
    }

    static ClusterRecord bootstrap(Map<String, MemberPorts> ports, OptionalInt basePort) {
        List<Entry> members = new ArrayList<>();
        ports.forEach((name, assigned) -> members.add(new Entry(name, assigned, Origin.INITIAL)));
        return new ClusterRecord(members, basePort, ClusterSettings.NONE);
    }

    /** The ports by name, in the members' order. */
    public SequencedMap<String, MemberPorts> ports() {
        SequencedMap<String, MemberPorts> ports = new LinkedHashMap<>();
        members.forEach(member -> ports.put(member.name(), member.ports()));
        return ports;
    }

    /** Returns each member's preferred client port and its peer port, by name. */
    SequencedMap<String, MemberPorts> preferredPorts() {
        SequencedMap<String, MemberPorts> ports = new LinkedHashMap<>();
        members.forEach(member -> ports.put(
                member.name(),
                new MemberPorts(member.preferredClientPort(), member.ports().peerPort())));
        return ports;
    }

    /** Returns the preferred client port of the first member. */
    public int firstPort() {
        return members.getFirst().preferredClientPort();
    }

    /**
     * Returns the cluster on the ports that start at {@code firstPort}. 2379 selects the default ports.
     *
     * @throws ClusterException if the port is out of range for the number of members
     */
    public ClusterRecord movedTo(int firstPort) throws ClusterException {
        OptionalInt base = ClusterSpec.basePortFor(firstPort, members.size());
        Map<String, Integer> peerPorts = new LinkedHashMap<>();
        List<Entry> moved = new ArrayList<>();
        ClusterSpec.wantedPorts(List.copyOf(ports().keySet()), base).forEach((name, next) -> {
            Entry member = entry(name);
            peerPorts.put(name, member.ports().peerPort());
            moved.add(new Entry(name, next, member.origin(), member.unfinished()));
        });
        return new ClusterRecord(
                moved, base, settings.hasMoved() ? settings : settings.withInitialPeerPorts(peerPorts));
    }

    public ClusterRecord with(ClusterSettings next) {
        return new ClusterRecord(members, basePort, next);
    }

    /** Returns a copy in which the entry replaces the one with the same name, or is appended if there is none. */
    public ClusterRecord with(Entry member) {
        List<Entry> next = new ArrayList<>(members);
        next.replaceAll(m -> m.name().equals(member.name()) ? member : m);
        if (!has(member.name())) {
            next.add(member);
        }
        return new ClusterRecord(next, basePort, settings);
    }

    /**
     * Returns the entry of the named member.
     *
     * @throws NoSuchElementException if there is no such member
     */
    public Entry entry(String name) {
        return members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException(
                        "unknown member " + name + ": the members are " + String.join(", ", ports().keySet())));
    }

    /** The member with an unfinished change, if there is one. */
    public Optional<Entry> unfinished() {
        return members.stream()
                .filter(member -> member.unfinished().isPresent())
                .findFirst();
    }

    /** Returns a copy without the named member, which must not be the only one. */
    public ClusterRecord without(String name) {
        return new ClusterRecord(
                members.stream().filter(member -> !member.name().equals(name)).toList(), basePort, settings);
    }

    /** Returns a copy without the members that the cluster in this directory has removed. Reads files. */
    public ClusterRecord withoutRemoved(Path folder) {
        ClusterLayout layout = ClusterLayout.read(folder, this);
        return new ClusterRecord(
                members.stream()
                        .filter(member -> !layout.isRemoved(member.name()))
                        .toList(),
                basePort,
                settings);
    }

    /** Returns a copy in which those members come last, so that the first port is that of a current member. */
    public ClusterRecord withRemovedLast(Path folder) {
        ClusterRecord ordered = this;
        for (MemberLayout member : ClusterLayout.read(folder, this).removed()) {
            ordered = ordered.without(member.name()).with(entry(member.name()));
        }
        return ordered;
    }

    /** Returns the first unused name of etcd1, etcd2, and so on. */
    public String nextName() {
        int index = 0;
        while (has(ClusterSpec.memberName(index))) {
            index++;
        }
        return ClusterSpec.memberName(index);
    }

    public boolean has(String name) {
        return members.stream().anyMatch(member -> member.name().equals(name));
    }
}
