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
 * The settings requested when opening a cluster. An empty value leaves an existing cluster unchanged, and selects the
 * default for a new one. Immutable.
 *
 * @param members 1, 3, 5 or 7 (default 3); an even size tolerates no more failures than the next smaller size
 * @param basePort the first member's client port; client ports are ten apart, and each peer port is one above its
 *     client port; the default is the ports used in etcd's examples
 * @param hostWhitelist the comma-separated host names accepted in requests; also applies to an existing cluster
 * @param memory the heap size of each member; also applies to an existing cluster
 * @param from the snapshot to restore into a new cluster, which otherwise starts empty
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

    /** The ports of etcd's examples, continued in steps of 10,000. The seventh wraps around to stay a valid port. */
    private static final List<Integer> USUAL_CLIENT_PORTS = List.of(2379, 22379, 32379, 42379, 52379, 62379, 12379);

    /** Opens an existing cluster unchanged, or creates three members on the default ports. */
    public static final ClusterSpec ANY = new ClusterSpec(OptionalInt.empty(), OptionalInt.empty());

    /**
     * Validates the member count and the base port.
     *
     * @throws IllegalArgumentException with a one-line message for the user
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

    public ClusterSpec(OptionalInt members, OptionalInt basePort) {
        this(members, basePort, Optional.empty(), Optional.empty(), Optional.empty());
    }

    public static ClusterSpec of(int members, int basePort) {
        return new ClusterSpec(OptionalInt.of(members), OptionalInt.of(basePort));
    }

    /** Returns a copy that requests the given heap size, or no change if it is empty. */
    public ClusterSpec withMemory(Optional<MemberMemory> size) {
        return new ClusterSpec(members, basePort, hostWhitelist, size, from);
    }

    /**
     * Validates the snapshot to restore, if any. Call this before creating or deleting anything.
     *
     * @throws ClusterException with a message for the user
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
     * Returns the record for a new cluster, with the requested ports.
     *
     * @param remembered the record left by an earlier cluster whose data was deleted
     * @throws ClusterException if the base port is too high for the number of members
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

    /** Returns whether the cluster has the requested base port, or none was requested. */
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

    /** Returns the default ports of a new three-member cluster, as in etcd's examples. */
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
     * Returns the preferred ports of an additional member: the defaults for its name if all other members use theirs,
     * and otherwise the last member's ports plus ten.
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
     * Infers the preferred client port for a record of an older version, which lacks it. Busy ports were shifted by
     * multiples of ten, so a default peer port identifies the original client port.
     */
    static int ownClientPort(MemberPorts ports) {
        int usual = ports.peerPort() - 1;
        boolean isShifted = (ports.clientPort() - usual) % STEP == 0;
        return isShifted && USUAL_CLIENT_PORTS.contains(usual) ? usual : ports.clientPort();
    }

    /** Returns the default name of the member at the given zero-based index. */
    static String memberName(int place) {
        return "etcd" + (place + 1);
    }
}
