package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.MemberLayout.Origin;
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
 * The record of a cluster, which stays between two starts. Immutable.
 *
 * @param members in the order in which they came. Names are all different, also on file systems that ignore case, and so are
 *     ports
 * @param basePort the wished base port, if there was one; members may have other ports, because some were busy
 * @param settings the settings that all members start with
 */
record ClusterRecord(List<Entry> members, OptionalInt basePort, ClusterSettings settings) {

    /**
     * One member.
     *
     * @param name its name
     * @param ports its ports
     * @param ownClientPort the client port that it takes whenever that is free
     * @param origin how it became a member
     * @param unfinished the change of this member that was begun and is not done
     */
    record Entry(String name, MemberPorts ports, int ownClientPort, Origin origin, Optional<Unfinished> unfinished) {

        Entry {
            // Files are called after the member.
            if (!ClusterHome.isName(name)) {
                throw new IllegalArgumentException("invalid member name: " + name);
            }
        }

        /** A member on its own port. */
        Entry(String name, MemberPorts ports, Origin origin, Optional<Unfinished> unfinished) {
            this(name, ports, ports.clientPort(), origin, unfinished);
        }

        /** A member without an unfinished change. */
        Entry(String name, MemberPorts ports, Origin origin) {
            this(name, ports, origin, Optional.empty());
        }

        /** The same member with this change begun. */
        Entry beginning(Unfinished change) {
            return new Entry(name, ports, ownClientPort, origin, Optional.of(change));
        }

        /** The same member without an unfinished change. */
        Entry settled() {
            return new Entry(name, ports, ownClientPort, origin, Optional.empty());
        }

        /** A new member of the same name and ports, which has to join. */
        Entry joining() {
            return new Entry(name, ports, ownClientPort, Origin.JOINED, Optional.of(new Unfinished.Joining()));
        }

        /** Whether its own client port was busy when it was started. */
        boolean isDisplaced() {
            return ownClientPort != ports.clientPort();
        }

        /** The same member on other ports; a busy client port stays its own. */
        private Entry on(MemberPorts next, OptionalInt busy) {
            int own = isDisplaced() ? ownClientPort : busy.orElse(next.clientPort());
            return new Entry(name, next, own, origin, unfinished);
        }
    }

    /** A change of the membership, recorded before it is begun, so that it can be finished after a crash. */
    sealed interface Unfinished {
        /** The member must be added, and started until it serves. */
        record Joining() implements Unfinished {}

        /**
         * The member must be removed and forgotten.
         *
         * @param id of the member
         */
        record Leaving(String id) implements Unfinished {}

        /**
         * The member must be removed, lose its data, and be added again.
         *
         * @param id of the member that is removed
         */
        record Wiping(String id) implements Unfinished {}
    }

    ClusterRecord {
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

    /** A cluster whose members have the node's defaults. */
    ClusterRecord(List<Entry> members, OptionalInt basePort) {
        this(members, basePort, ClusterSettings.NONE);
    }

    /** The same without a wished base port. */
    ClusterRecord(List<Entry> members) {
        this(members, OptionalInt.empty());
    }

    /** A cluster that all of these members found. */
    static ClusterRecord founding(Map<String, MemberPorts> ports) {
        return founding(ports, OptionalInt.empty());
    }

    /** The same with a wished base port. */
    static ClusterRecord founding(Map<String, MemberPorts> ports, OptionalInt basePort) {
        List<Entry> members = new ArrayList<>();
        ports.forEach((name, chosen) -> members.add(new Entry(name, chosen, Origin.FOUNDER)));
        return new ClusterRecord(members, basePort);
    }

    /** The ports by name, in the members' order. */
    SequencedMap<String, MemberPorts> ports() {
        SequencedMap<String, MemberPorts> ports = new LinkedHashMap<>();
        members.forEach(member -> ports.put(member.name(), member.ports()));
        return ports;
    }

    /** The same ports, with the client ports that the members take whenever those are free. */
    SequencedMap<String, MemberPorts> ownPorts() {
        SequencedMap<String, MemberPorts> ports = new LinkedHashMap<>();
        members.forEach(member -> ports.put(
                member.name(),
                new MemberPorts(member.ownClientPort(), member.ports().peerPort())));
        return ports;
    }

    /** The same members on the ports of this plan. */
    ClusterRecord withPorts(PortPlan plan) {
        return new ClusterRecord(
                members.stream()
                        .map(m -> m.on(chosen(plan.ports(), m.name()), plan.busyClientPort(m.name())))
                        .toList(),
                basePort,
                settings);
    }

    /** The same members with other settings. */
    ClusterRecord with(ClusterSettings next) {
        return new ClusterRecord(members, basePort, next);
    }

    private static MemberPorts chosen(Map<String, MemberPorts> ports, String name) {
        MemberPorts chosen = ports.get(name);
        if (chosen == null) {
            throw new NoSuchElementException("no ports for " + name);
        }
        return chosen;
    }

    /** This cluster with one more member at the end, or with a new entry for a member that it has. */
    ClusterRecord with(Entry member) {
        List<Entry> next = new ArrayList<>(members);
        next.replaceAll(m -> m.name().equals(member.name()) ? member : m);
        if (!has(member.name())) {
            next.add(member);
        }
        return new ClusterRecord(next, basePort, settings);
    }

    /**
     * The entry of one member.
     *
     * @throws NoSuchElementException when no member has this name
     */
    Entry entry(String name) {
        return members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException(
                        "unknown member " + name + ": the members are " + String.join(", ", ports().keySet())));
    }

    /** The member with an unfinished change, if there is one. */
    Optional<Entry> unfinished() {
        return members.stream()
                .filter(member -> member.unfinished().isPresent())
                .findFirst();
    }

    /** This cluster without a member; the last one must stay. */
    ClusterRecord without(String name) {
        return new ClusterRecord(
                members.stream().filter(member -> !member.name().equals(name)).toList(), basePort, settings);
    }

    /** The first name of the row etcd1, etcd2, … that is free. */
    String nextName() {
        int place = 0;
        while (has(ClusterSpec.memberName(place))) {
            place++;
        }
        return ClusterSpec.memberName(place);
    }

    boolean has(String name) {
        return members.stream().anyMatch(member -> member.name().equals(name));
    }
}
