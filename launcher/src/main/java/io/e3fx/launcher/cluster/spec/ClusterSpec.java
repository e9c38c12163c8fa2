package io.e3fx.launcher.cluster.spec;

import io.e3fx.keyspace.formats.SpooledFile;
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
 * @param snapshot the snapshot to restore into a new cluster, which otherwise starts empty
 * @param seed the keys to import into a new cluster before it is ready; the file is closed after the import
 * @param values the requested flags, which also apply to an existing cluster. It must already have the requested TLS,
 *     and be stopped for another listen address
 */
public record ClusterSpec(
        OptionalInt members,
        OptionalInt basePort,
        Optional<SavedCluster> snapshot,
        Optional<SpooledFile> seed,
        ClusterFlagValues values) {

    private static final Set<Integer> SIZES = Set.of(1, 3, 5, 7);
    private static final int DEFAULT_SIZE = 3;
    private static final int STEP = 10;
    private static final int MAX_PORT = 65_535;
    public static final int MIN_PORT = 1024;

    /**
     * The default client port of each member. The first three are those of etcd's examples, and each further port is
     * 10,000 higher. The seventh is 12379 instead, because 72379 is not a valid port.
     */
    private static final List<Integer> DEFAULT_CLIENT_PORTS = List.of(2379, 22379, 32379, 42379, 52379, 62379, 12379);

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
            // The highest valid base port depends on the number of members. If that is not given, use the most lenient
            // limit, because the spec may refer to an existing cluster with only one member.
            int highestPort = maxBasePort(members.orElse(1));
            if (basePort.getAsInt() < MIN_PORT || basePort.getAsInt() > highestPort) {
                throw new IllegalArgumentException(basePortError(members.orElse(DEFAULT_SIZE), basePort.getAsInt()));
            }
        }
    }

    public ClusterSpec(OptionalInt members, OptionalInt basePort) {
        this(members, basePort, Optional.empty());
    }

    public ClusterSpec(OptionalInt members, OptionalInt basePort, Optional<SavedCluster> snapshot) {
        this(members, basePort, snapshot, Optional.empty(), ClusterFlagValues.NONE);
    }

    public static ClusterSpec of(int members, int basePort) {
        return new ClusterSpec(OptionalInt.of(members), OptionalInt.of(basePort));
    }

    public Optional<MemberMemory> memory() {
        return values.get(ClusterFlag.MEMORY);
    }

    public Security security() {
        return values.get(ClusterFlag.SECURITY).orElse(Security.NONE);
    }

    public Optional<List<String>> memberFlags() {
        return values.get(ClusterFlag.MEMBER_FLAGS);
    }

    public Optional<ListenAddress> listen() {
        return values.get(ClusterFlag.LISTEN);
    }

    /** Returns a copy that requests the value. An empty value leaves the cluster's flag unchanged. */
    public <T> ClusterSpec with(ClusterFlag<T> flag, Optional<T> value) {
        return new ClusterSpec(members, basePort, snapshot, seed, values.with(flag, value));
    }

    /** Returns a copy that requests the given heap size. An empty size leaves the cluster's heap size unchanged. */
    public ClusterSpec withMemory(Optional<MemberMemory> size) {
        return with(ClusterFlag.MEMORY, size);
    }

    public ClusterSpec withBasePort(int port) {
        return new ClusterSpec(members, OptionalInt.of(port), snapshot, seed, values);
    }

    public ClusterSpec withSnapshot(SavedCluster file) {
        return new ClusterSpec(members, basePort, Optional.of(file), seed, values);
    }

    public ClusterSpec withSeed(Optional<SpooledFile> keys) {
        return new ClusterSpec(members, basePort, snapshot, keys, values);
    }

    public ClusterSpec withSecurity(Security other) {
        return with(ClusterFlag.SECURITY, Optional.of(other).filter(wanted -> !wanted.equals(Security.NONE)));
    }

    public ClusterSpec withListen(Optional<ListenAddress> address) {
        return with(ClusterFlag.LISTEN, address);
    }

    /** Returns a copy that also requests {@code --listen 0.0.0.0 --auth}. */
    public ClusterSpec shared() {
        return withListen(Optional.of(ListenAddress.ALL))
                .withSecurity(new Security(security().transport(), true));
    }

    /** Returns a copy that also requests {@code --listen 127.0.0.1}. */
    public ClusterSpec unshared() {
        return withListen(Optional.of(ListenAddress.HOME));
    }

    public ClusterSpec withMemberFlags(Optional<List<String>> flags) {
        return with(ClusterFlag.MEMBER_FLAGS, flags.map(List::copyOf));
    }

    /**
     * Validates the snapshot to restore, if any. Call this before creating or deleting anything.
     *
     * @throws ClusterException with a message for the user
     */
    public void checkSnapshot() throws ClusterException, InterruptedException {
        if (snapshot.isPresent()) {
            var _ = snapshot.get().check(memory(), members.orElse(DEFAULT_SIZE));
        }
    }

    public static int maxBasePort(int members) {
        return MAX_PORT - (members - 1) * STEP - 1;
    }

    private static String basePortError(int members, int basePort) {
        return "the base port for " + members + " members must be between " + MIN_PORT + " and " + maxBasePort(members)
                + ", not " + basePort;
    }

    /**
     * Returns the record for a new cluster, with the requested ports.
     *
     * @param stored the record left by an earlier cluster whose data was deleted
     * @throws ClusterException if the base port is too high for the number of members
     */
    public ClusterRecord initialRecord(Optional<ClusterRecord> stored) throws ClusterException {
        int before = stored.map(cluster -> cluster.members().size()).orElse(DEFAULT_SIZE);
        int size = members.orElse(before);
        OptionalInt base = basePort.isPresent()
                ? basePort
                : stored.map(ClusterRecord::basePort).orElse(OptionalInt.empty());
        if (stored.isPresent() && size == before && matchesBasePort(stored.get())) {
            return ClusterRecord.bootstrap(stored.get().preferredPorts(), base);
        }
        List<String> names = stored.isPresent() && size == before
                ? List.copyOf(stored.get().ports().sequencedKeySet())
                : defaultNames(size);
        return ClusterRecord.bootstrap(wantedPorts(names, base), base);
    }

    /** Returns true if no base port was requested, or if the cluster has the requested one. */
    public boolean matchesBasePort(ClusterRecord cluster) {
        if (basePort.isEmpty() || basePort.equals(cluster.basePort())) {
            return true;
        }
        // Earlier e3fx releases did not store the base port. A cluster that they created matches if the requested base
        // port would produce its actual peer ports.
        return cluster.basePort().isEmpty()
                && basePort.getAsInt() <= maxBasePort(cluster.members().size())
                && peerPorts(portSequence(cluster.ports().sequencedKeySet(), basePort.getAsInt()))
                        .equals(peerPorts(cluster.ports()));
    }

    private static List<Integer> peerPorts(SequencedMap<String, MemberPorts> ports) {
        return ports.values().stream().map(MemberPorts::peerPort).toList();
    }

    /** Returns empty if the default ports start at {@code firstPort}, and are enough for the members. */
    static OptionalInt basePortFor(int firstPort, int members) {
        boolean isDefault = firstPort == DEFAULT_CLIENT_PORTS.getFirst() && members <= DEFAULT_CLIENT_PORTS.size();
        return isDefault ? OptionalInt.empty() : OptionalInt.of(firstPort);
    }

    static SequencedMap<String, MemberPorts> wantedPorts(List<String> names, OptionalInt base) throws ClusterException {
        if (base.isEmpty()) {
            return defaultPorts(names);
        }
        int first = base.getAsInt();
        if (first < MIN_PORT || first > maxBasePort(names.size())) {
            throw new ClusterException(basePortError(names.size(), first));
        }
        return portSequence(names, first);
    }

    private static SequencedMap<String, MemberPorts> portSequence(SequencedCollection<String> names, int first) {
        SequencedMap<String, MemberPorts> portSequence = new LinkedHashMap<>();
        int clientPort = first;
        for (String name : names) {
            portSequence.put(name, new MemberPorts(clientPort, clientPort + 1));
            clientPort += STEP;
        }
        return portSequence;
    }

    /** Returns the default ports of a new three-member cluster, as in etcd's examples. */
    public static SequencedMap<String, MemberPorts> defaultPorts() {
        return defaultPorts(defaultNames(DEFAULT_SIZE));
    }

    private static SequencedMap<String, MemberPorts> defaultPorts(List<String> names) {
        SequencedMap<String, MemberPorts> usual = new LinkedHashMap<>();
        names.forEach(name -> usual.put(name, defaultPorts(usual.size())));
        return usual;
    }

    private static List<String> defaultNames(int size) {
        return IntStream.range(0, size).mapToObj(ClusterSpec::memberName).toList();
    }

    /**
     * Returns the preferred ports of an additional member. If all other members use their default ports, the new member
     * gets the default ports for its name. Otherwise it gets the last member's ports plus ten.
     */
    public static MemberPorts portsForNewMember(SequencedMap<String, MemberPorts> others, String name) {
        for (int index = 0; index < DEFAULT_CLIENT_PORTS.size(); index++) {
            if (memberName(index).equals(name) && useDefaultPorts(others)) {
                return defaultPorts(index);
            }
        }
        MemberPorts last = others.lastEntry().getValue();
        int clientPort = last.clientPort() + STEP;
        int peerPort = last.peerPort() + STEP;
        return Math.max(clientPort, peerPort) <= MAX_PORT ? new MemberPorts(clientPort, peerPort) : defaultPorts(0);
    }

    private static boolean useDefaultPorts(SequencedMap<String, MemberPorts> members) {
        List<String> names = defaultNames(DEFAULT_CLIENT_PORTS.size());
        return members.entrySet().stream()
                .allMatch(member -> names.contains(member.getKey())
                        && defaultPorts(names.indexOf(member.getKey())).peerPort()
                                == member.getValue().peerPort());
    }

    private static MemberPorts defaultPorts(int index) {
        int clientPort = DEFAULT_CLIENT_PORTS.get(index);
        return new MemberPorts(clientPort, clientPort + 1);
    }

    /**
     * Infers a member's preferred client port, which older e3fx releases did not store.
     *
     * <p>The preferred port is normally {@code peerPort - 1}. If it was in use, the launcher moved the client port in
     * steps of ten.
     *
     * @return {@code peerPort - 1} if that is a default client port and such steps lead to the actual client port;
     *     otherwise the actual client port
     */
    public static int preferredClientPort(MemberPorts ports) {
        int usual = ports.peerPort() - 1;
        boolean isShifted = (ports.clientPort() - usual) % STEP == 0;
        return isShifted && DEFAULT_CLIENT_PORTS.contains(usual) ? usual : ports.clientPort();
    }

    /** Returns the default name of the member at the given zero-based index. */
    static String memberName(int index) {
        return "etcd" + (index + 1);
    }
}
