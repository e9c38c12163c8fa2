package io.e3fx.launcher.cluster.ports;

import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterEvent.PortShifted;
import io.e3fx.launcher.cluster.spec.ClusterEvent.PortUse;
import io.e3fx.launcher.cluster.spec.ClusterEvent.PortsOwnedByOtherCluster;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * An assignment of ports to members. Immutable.
 *
 * @param ports by member name, in member order
 * @param shifts events that report the ports that were replaced because they are in use or belong to another cluster
 */
public record PortPlan(SequencedMap<String, MemberPorts> ports, List<ClusterEvent> shifts) {

    /** The distance between the ports that are tried if a port is taken: 2379, 2389, 2399. */
    private static final int STEP = 10;

    /**
     * How many higher ports are tried if the requested port is taken. The limit ensures that the ports tried for a
     * default cluster's third member stay below the ephemeral range, which starts at 32768.
     */
    private static final int MAX_STEPS = 35;

    /**
     * How many lower ports are tried if the requested port and the higher candidates are all taken. This leaves ports
     * for at least 127 clusters that all request the default ports.
     */
    private static final int MAX_STEPS_DOWN = 100;

    private static final int MIN_PORT = 1024;
    private static final int MAX_PORT = 65_535;

    public PortPlan {
        ports = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(ports));
        shifts = List.copyOf(shifts);
    }

    /** Assigns ports to a new cluster, skipping those that are in use or belong to another cluster. */
    public static PortPlan bootstrapping(
            SequencedMap<String, MemberPorts> wanted, OtherClusterPorts otherPorts, PortProbe probe)
            throws ClusterException {
        Planner planner = new Planner(probe, otherPorts, wanted);
        for (Map.Entry<String, MemberPorts> member : wanted.entrySet()) {
            int clientPort = planner.choose(
                    member.getKey(), PortUse.CLIENT, member.getValue().clientPort());
            int peerPort = planner.choose(
                    member.getKey(), PortUse.PEER, member.getValue().peerPort());
            planner.ports.put(member.getKey(), new MemberPorts(clientPort, peerPort));
        }
        return planner.plan(planner.ports);
    }

    /**
     * Assigns ports for a restart. Peer ports do not change, because the other members connect to them. A client
     * port changes only if it is in use, or if the member's preferred port is free again.
     *
     * @param starting the members about to be started; only their ports are checked
     */
    public static PortPlan restarting(
            ClusterRecord cluster, Collection<String> starting, OtherClusterPorts otherPorts, PortProbe probe)
            throws ClusterException {
        SequencedMap<String, MemberPorts> stored = cluster.ports();
        Planner planner = new Planner(probe, otherPorts, cluster);
        SequencedMap<String, MemberPorts> ports = new LinkedHashMap<>(stored);
        for (String member : starting) {
            MemberPorts current = portsOf(stored, member);
            if (!probe.isFree(current.peerPort())) {
                continue; // Skip the member: it cannot start without its peer port. PeerPort reports why.
            }
            int own = cluster.entry(member).preferredClientPort();
            int clientPort = own != current.clientPort() && planner.isAvailable(own)
                    ? own
                    : planner.keep(member, PortUse.CLIENT, current.clientPort());
            if (own != current.clientPort() && own != clientPort) {
                // Report it at every start, because clients that use the usual port still reach another program.
                planner.reportShift(member, PortUse.CLIENT, own, clientPort);
            }
            ports.put(member, new MemberPorts(clientPort, current.peerPort()));
        }
        return planner.plan(ports);
    }

    /**
     * Assigns ports to a joining member, skipping those that are in use or belong to any cluster, running or stopped.
     */
    public static PortPlan joining(ClusterRecord cluster, String name, OtherClusterPorts otherPorts, PortProbe probe)
            throws ClusterException {
        MemberPorts wanted = ClusterSpec.portsForNewMember(cluster.ports(), name);
        Planner planner = new Planner(probe, otherPorts, cluster);
        int clientPort = planner.chooseNew(name, PortUse.CLIENT, wanted.clientPort());
        int peerPort = planner.chooseNew(name, PortUse.PEER, wanted.peerPort());
        planner.ports.put(name, new MemberPorts(clientPort, peerPort));
        return planner.plan(planner.ports);
    }

    /** If the member had to get another client port because the requested one is in use, returns the requested port. */
    OptionalInt busyClientPort(String member) {
        return shifts.stream()
                .filter(PortShifted.class::isInstance)
                .map(PortShifted.class::cast)
                .filter(shift -> shift.member().equals(member) && shift.use() == PortUse.CLIENT)
                .mapToInt(PortShifted::wantedPort)
                .findFirst();
    }

    /** Whether {@link #restarting} may give one of these members another port. */
    public static boolean mayMove(ClusterRecord cluster, Collection<String> starting, PortProbe probe) {
        return starting.stream().map(cluster::entry).anyMatch(ClusterRecord.Entry::isPortShifted)
                || isAnyBusy(cluster.ports(), starting, probe);
    }

    /** Whether a port of these members is busy. */
    public static boolean isAnyBusy(Map<String, MemberPorts> ports, Collection<String> members, PortProbe probe) {
        return members.stream()
                .map(member -> portsOf(ports, member))
                .anyMatch(p -> !probe.isFree(p.clientPort()) || !probe.isFree(p.peerPort()));
    }

    /** Builds a plan one port at a time. */
    private static final class Planner {
        private final PortProbe probe;
        private final OtherClusterPorts otherPorts;
        private final Set<Integer> taken = new HashSet<>();
        private final SequencedMap<String, MemberPorts> ports = new LinkedHashMap<>();
        private final List<PortShifted> shifts = new ArrayList<>();

        /** The first requested client port that turned out to belong to another cluster. */
        private Optional<Integer> portOfOtherCluster = Optional.empty();

        /**
         * Creates a planner for a new cluster. The {@code wanted} ports are reserved, so they are never used as a
         * substitute for a busy port.
         */
        Planner(PortProbe probe, OtherClusterPorts otherPorts, Map<String, MemberPorts> wanted) {
            this.probe = probe;
            this.otherPorts = otherPorts;
            wanted.values().forEach(p -> {
                taken.add(p.clientPort());
                taken.add(p.peerPort());
            });
        }

        /**
         * Creates a planner for an existing cluster. The members' current and preferred ports are reserved, so they are
         * never used as a substitute for a busy port.
         */
        Planner(PortProbe probe, OtherClusterPorts otherPorts, ClusterRecord cluster) {
            this(probe, otherPorts, cluster.ports());
            cluster.members().forEach(member -> taken.add(member.preferredClientPort()));
        }

        int choose(String member, PortUse use, int wanted) throws ClusterException {
            return isAvailable(wanted) ? wanted : next(member, use, wanted);
        }

        /** Keeps the member's current port if it is free, and otherwise selects the next free port. */
        int keep(String member, PortUse use, int current) throws ClusterException {
            return probe.isFree(current) ? current : next(member, use, current);
        }

        /** Selects a port for a joining member, avoiding the ports of the existing members. */
        int chooseNew(String member, PortUse use, int wanted) throws ClusterException {
            return taken.add(wanted) && isAvailable(wanted) ? wanted : next(member, use, wanted);
        }

        /** Builds the plan. All conflicts with other clusters' ports are reported in a single event. */
        PortPlan plan(SequencedMap<String, MemberPorts> assigned) {
            List<ClusterEvent> events = new ArrayList<>(shifts);
            portOfOtherCluster.ifPresent(port -> events.addFirst(new PortsOwnedByOtherCluster(
                    port,
                    otherPorts.owner(port).orElseThrow(),
                    assigned.values().stream().map(MemberPorts::clientPort).toList())));
            return new PortPlan(assigned, events);
        }

        private boolean isAvailable(int port) {
            return otherPorts.owner(port).isEmpty() && probe.isFree(port);
        }

        private int next(String member, PortUse use, int wanted) throws ClusterException {
            int[] candidates = candidates(wanted);
            for (int candidate : candidates) {
                if (!taken.contains(candidate) && isAvailable(candidate)) {
                    taken.add(candidate);
                    reportShift(member, use, wanted, candidate);
                    return candidate;
                }
            }
            boolean isCrowded = IntStream.of(candidates)
                    .anyMatch(port -> otherPorts.owner(port).isPresent());
            throw new ClusterException("no free port for " + member + " between "
                    + IntStream.of(candidates).min().orElse(wanted) + " and "
                    + IntStream.of(candidates).max().orElse(wanted) + ": stop a program that uses one of them"
                    + (isCrowded ? ", or delete a cluster with 'e3fx reset NAME --forget'" : ""));
        }

        private void reportShift(String member, PortUse use, int wanted, int assigned) {
            if (otherPorts.owner(wanted).isEmpty()) {
                shifts.add(new PortShifted(member, use, wanted, assigned, probe.holder(wanted)));
            } else if (use == PortUse.CLIENT && portOfOtherCluster.isEmpty()) {
                portOfOtherCluster = Optional.of(wanted);
            }
        }

        private static int[] candidates(int wanted) {
            IntStream above = IntStream.rangeClosed(1, MAX_STEPS).map(step -> wanted + step * STEP);
            IntStream below = IntStream.rangeClosed(1, MAX_STEPS_DOWN).map(step -> wanted - step * STEP);
            return IntStream.concat(above, below)
                    .filter(port -> port >= MIN_PORT && port <= MAX_PORT)
                    .toArray();
        }
    }

    /** Returns the cluster with its members on the ports of this plan. */
    public ClusterRecord applyTo(ClusterRecord cluster) {
        return new ClusterRecord(
                cluster.members().stream()
                        .map(m -> m.withPorts(portsOf(ports, m.name()), busyClientPort(m.name())))
                        .toList(),
                cluster.basePort(),
                cluster.settings());
    }

    private static MemberPorts portsOf(Map<String, MemberPorts> ports, String name) {
        MemberPorts found = ports.get(name);
        if (found == null) {
            throw new NoSuchElementException("no ports for " + name);
        }
        return found;
    }
}
