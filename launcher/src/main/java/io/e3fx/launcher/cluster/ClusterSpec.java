package io.e3fx.launcher.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The wishes of a caller who opens a cluster. Where there is no wish, an existing cluster stays as it is, and a new one is as
 * people expect of etcd. Immutable.
 *
 * @param members how many: 1, 3, 5 or 7, since an even number fails no later than the odd one below it; 3 for a new cluster
 *     without a wish
 * @param basePort the first member's client port; each peer port is one above its client port, each next member ten above the
 *     last; without it members of a new cluster have the ports of every etcd example
 * @param hostWhitelist host names that requests may ask for, separated by commas; also changes an existing cluster
 * @param memory also changes an existing cluster
 * @param from the snapshot that a new cluster begins with; without it the cluster begins empty
 */
public record ClusterSpec(
        OptionalInt members,
        OptionalInt basePort,
        Optional<String> hostWhitelist,
        Optional<MemberMemory> memory,
        Optional<SavedCluster> from) {

    private static final Set<Integer> SIZES = Set.of(1, 3, 5, 7);
    private static final int USUAL_SIZE = 3;
    private static final int STEP = 10;
    private static final int MAX_PORT = 65_535;
    private static final int MIN_PORT = 1024;

    /** The ports of etcd's examples, and more in the same steps; no port above the sixth is left for the seventh member. */
    private static final List<Integer> USUAL_CLIENT_PORTS = List.of(2379, 22379, 32379, 42379, 52379, 62379, 12379);

    /** No wish: an existing cluster as it is, or three members on the ports of every etcd example. */
    public static final ClusterSpec ANY = new ClusterSpec(OptionalInt.empty(), OptionalInt.empty());

    /**
     * Checks the wish.
     *
     * @throws IllegalArgumentException with one line for the user
     */
    public ClusterSpec {
        if (members.isPresent() && !SIZES.contains(members.getAsInt())) {
            throw new IllegalArgumentException("a cluster must have 1, 3, 5 or 7 members, not " + members.getAsInt());
        }
        if (basePort.isPresent()) {
            // An existing cluster may be smaller than a new one.
            int room = mostBasePort(members.orElse(1));
            if (basePort.getAsInt() < MIN_PORT || basePort.getAsInt() > room) {
                throw new IllegalArgumentException(noRoom(members.orElse(USUAL_SIZE), basePort.getAsInt()));
            }
        }
    }

    /** A wish for members and ports alone. */
    public ClusterSpec(OptionalInt members, OptionalInt basePort) {
        this(members, basePort, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** A wish for this number of members and this base port. */
    public static ClusterSpec of(int members, int basePort) {
        return new ClusterSpec(OptionalInt.of(members), OptionalInt.of(basePort));
    }

    /** The same with this memory; empty leaves it as it is. */
    public ClusterSpec withMemory(Optional<MemberMemory> size) {
        return new ClusterSpec(members, basePort, hostWhitelist, size, from);
    }

    /**
     * Checks the file that the cluster is to start from, if there is one, before anything is created or deleted.
     *
     * @throws ClusterException with a line for the user
     */
    public void checkSnapshot() throws ClusterException, InterruptedException {
        if (from.isPresent()) {
            var _ = from.get().check(memory, members.orElse(USUAL_SIZE));
        }
    }

    private static int mostBasePort(int members) {
        return MAX_PORT - (members - 1) * STEP - 1;
    }

    private static String noRoom(int members, int basePort) {
        return "the base port for " + members + " members must be between " + MIN_PORT + " and " + mostBasePort(members)
                + ", not " + basePort;
    }

    /**
     * The base port and the wished ports of a new cluster.
     *
     * @param remembered the record of a cluster that has no data any more
     * @throws ClusterException when the base port leaves no room for the members
     */
    ClusterRecord founding(Optional<ClusterRecord> remembered) throws ClusterException {
        int before = remembered.map(cluster -> cluster.members().size()).orElse(USUAL_SIZE);
        int size = members.orElse(before);
        OptionalInt base = basePort.isPresent()
                ? basePort
                : remembered.map(ClusterRecord::basePort).orElse(OptionalInt.empty());
        if (remembered.isPresent() && size == before && isWhereWished(remembered.get())) {
            return ClusterRecord.founding(remembered.get().ownPorts(), base);
        }
        List<String> names = remembered.isPresent() && size == before
                ? List.copyOf(remembered.get().ports().sequencedKeySet())
                : usualNames(size);
        return ClusterRecord.founding(wantedPorts(names, base), base);
    }

    /** Whether this cluster has the wished base port, or none is wished. */
    boolean isWhereWished(ClusterRecord cluster) {
        if (basePort.isEmpty() || basePort.equals(cluster.basePort())) {
            return true;
        }
        // Files of earlier versions lack the base port.
        return cluster.basePort().isEmpty()
                && basePort.getAsInt() <= mostBasePort(cluster.members().size())
                && peerPorts(row(cluster.ports().sequencedKeySet(), basePort.getAsInt()))
                        .equals(peerPorts(cluster.ports()));
    }

    private static List<Integer> peerPorts(SequencedMap<String, MemberPorts> ports) {
        return ports.values().stream().map(MemberPorts::peerPort).toList();
    }

    private static SequencedMap<String, MemberPorts> wantedPorts(List<String> names, OptionalInt base)
            throws ClusterException {
        if (base.isEmpty()) {
            return usualPorts(names);
        }
        int first = base.getAsInt();
        if (first > mostBasePort(names.size())) {
            throw new ClusterException(noRoom(names.size(), first));
        }
        return row(names, first);
    }

    private static SequencedMap<String, MemberPorts> row(SequencedCollection<String> names, int first) {
        SequencedMap<String, MemberPorts> row = new LinkedHashMap<>();
        int clientPort = first;
        for (String name : names) {
            row.put(name, new MemberPorts(clientPort, clientPort + 1));
            clientPort += STEP;
        }
        return row;
    }

    /** The ports of every etcd example, for a new cluster without a wish. */
    static SequencedMap<String, MemberPorts> usualPorts() {
        return usualPorts(usualNames(USUAL_SIZE));
    }

    private static SequencedMap<String, MemberPorts> usualPorts(List<String> names) {
        SequencedMap<String, MemberPorts> usual = new LinkedHashMap<>();
        names.forEach(name -> usual.put(name, usualPorts(usual.size())));
        return usual;
    }

    private static List<String> usualNames(int size) {
        return IntStream.range(0, size).mapToObj(ClusterSpec::memberName).toList();
    }

    /**
     * The wished ports of one more member: the usual ones of its name where the others have theirs, else ten above the last
     * member's.
     */
    static MemberPorts wantedBeside(SequencedMap<String, MemberPorts> others, String name) {
        for (int place = 0; place < USUAL_CLIENT_PORTS.size(); place++) {
            if (memberName(place).equals(name) && areUsual(others)) {
                return usualPorts(place);
            }
        }
        MemberPorts last = others.lastEntry().getValue();
        int clientPort = last.clientPort() + STEP;
        int peerPort = last.peerPort() + STEP;
        return Math.max(clientPort, peerPort) <= MAX_PORT ? new MemberPorts(clientPort, peerPort) : usualPorts(0);
    }

    private static boolean areUsual(SequencedMap<String, MemberPorts> members) {
        List<String> names = usualNames(USUAL_CLIENT_PORTS.size());
        return members.entrySet().stream()
                .allMatch(member -> names.contains(member.getKey())
                        && usualPorts(names.indexOf(member.getKey())).peerPort()
                                == member.getValue().peerPort());
    }

    private static MemberPorts usualPorts(int place) {
        int clientPort = USUAL_CLIENT_PORTS.get(place);
        return new MemberPorts(clientPort, clientPort + 1);
    }

    /**
     * The own client port of a member whose record, of an earlier version, lacks it. The peer port tells it, where that is a
     * usual one, because busy ports were shifted by tens.
     */
    static int ownClientPort(MemberPorts ports) {
        int usual = ports.peerPort() - 1;
        boolean isShifted = (ports.clientPort() - usual) % STEP == 0;
        return isShifted && USUAL_CLIENT_PORTS.contains(usual) ? usual : ports.clientPort();
    }

    /** The name of the member at this place, counted from 0. */
    static String memberName(int place) {
        return "etcd" + (place + 1);
    }
}
