package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.process.DetachedProcess;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import io.e3fx.launcher.cluster.spec.Security;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * The command line that starts one member. Immutable.
 *
 * @param arguments the executable and its arguments for a manual start. A member started this way ignores standard
 *     input.
 * @param ownedOptions JVM options that a manual start lacks, because its user may change the addresses
 * @param detachedMarker a file whose existence lets the member keep running after its owner exits
 */
public record NodeCommand(List<String> arguments, List<String> ownedOptions, Path detachedMarker) {

    private static final String EXIT_ON_STDIN_CLOSE = "--exit-on-stdin-close";

    /**
     * The flag that names a marker file. While that file exists, the member keeps running even if its standard input
     * closes.
     */
    private static final String STAY_FILE = "--stay-file";

    /** Enables the member's fault injection API. Omitted from the command line for a manual start. */
    private static final String FAULT_INJECTION = "--fault-injection";

    /** Half of etcd's default, because local members communicate over loopback. It is five default heartbeats. */
    private static final String ELECTION_MILLIS = "500";

    /**
     * The number of v3 revisions that auto-compaction retains. Like etcd, a member keeps its whole history by default,
     * and nobody compacts a local cluster manually. The limit does not apply to a copy of a backup, whose history may be
     * what the user has come for.
     */
    private static final String RETAINED_REVISIONS = "10000";

    /**
     * The number of Raft snapshots that a member retains. It is small because each snapshot is a full copy of the data.
     */
    private static final String RETAINED_SNAPSHOTS = "2";

    /**
     * Maps the AOT cache at the address for which it was created, so that the members share its pages instead of each
     * relocating a copy. This gives up the randomization of that address.
     */
    private static final String FIXED_CACHE_ADDRESS = "-XX:ArchiveRelocationMode=0";

    private static final Pattern SECRET_FLAG = Pattern.compile("^([a-z-]*(?:token|password))=.*");

    public NodeCommand {
        arguments = List.copyOf(arguments);
        ownedOptions = List.copyOf(ownedOptions);
    }

    public static NodeCommand of(NodeRuntime runtime, ClusterLayout cluster, MemberLayout member) {
        // Peers always connect over loopback, and ExtraFlags allows no further listener.
        boolean isOnlyOnLoopback = cluster.settings().exposedAddress().isEmpty();
        return new NodeCommand(
                runtime.command(heapOptions(cluster.settings().memory()), flags(cluster, member)),
                isOnlyOnLoopback ? List.of(FIXED_CACHE_ADDRESS) : List.of(),
                new ClusterFiles(cluster.folder()).detachedMarker());
    }

    /** Returns the member's flags for display, each with its value. Tokens and passwords are masked. Reads files. */
    public static List<String> publicFlags(ClusterLayout cluster, MemberLayout member) {
        List<String> joined = new ArrayList<>();
        for (String word : flags(cluster, member)) {
            joined.add(word.startsWith("-") ? word : joined.removeLast() + "=" + word);
        }
        return joined.stream()
                .map(flag -> SECRET_FLAG.matcher(flag).replaceFirst("$1=***"))
                .toList();
    }

    private static List<String> flags(ClusterLayout cluster, MemberLayout member) {
        List<String> flags = new ArrayList<>(List.of(
                "--name",
                member.name(),
                "--data-dir",
                member.dataDirectory().toString(),
                "--listen-peer-urls",
                member.peerUrl().toString(),
                "--listen-client-urls",
                member.listenClientUrls(),
                "--initial-advertise-peer-urls",
                cluster.initialPeerUrl(member).toString(),
                "--advertise-client-urls",
                member.advertisedClientUrl().toString(),
                "--initial-cluster",
                cluster.initialCluster(member),
                "--initial-cluster-state",
                initialClusterState(member)));
        if (cluster.settings().hasMoved()) {
            flags.add("--moved-peer-urls=" + movedPeerUrls(cluster));
        }
        // If the user sets one timing or compaction flag, omit our defaults for the related flags too, so that the
        // user's flag behaves as it does in etcd.
        List<String> given =
                cluster.settings().memberFlags().stream().map(ExtraFlags::name).toList();
        if (!given.contains("heartbeat-interval") && !given.contains("election-timeout")) {
            flags.addAll(List.of("--election-timeout", ELECTION_MILLIS));
        }
        ClusterFiles files = new ClusterFiles(cluster.folder());
        if (compactsNearQuota(cluster.settings().memberFlags())) {
            if (!Files.exists(files.backupHistoryMarker())) {
                flags.addAll(List.of(
                        "--auto-compaction-mode", "revision", "--auto-compaction-retention", RETAINED_REVISIONS));
            }
            flags.add("--auto-compaction-near-quota");
        }
        flags.addAll(List.of("--max-snapshots", RETAINED_SNAPSHOTS));
        Security security = cluster.settings().security();
        if (security.tls()) {
            flags.addAll(tlsFlags("--", "member", cluster.access(), security.clientCertificates()));
            flags.addAll(tlsFlags("--peer-", "peer", cluster.access(), true));
        }
        flags.addAll(cluster.settings().flags());
        if (member.origin() == MemberLayout.Origin.INITIAL && Files.exists(files.initialSnapshot())) {
            flags.addAll(List.of("--initial-snapshot", files.initialSnapshot().toString()));
        }
        if (member.origin() == MemberLayout.Origin.INITIAL) {
            flags.addAll(InitialRevisions.flags(files));
        }
        if (Files.exists(files.setupFile())) {
            flags.addAll(List.of("--setup-file", files.setupFile().toString()));
        }
        return flags;
    }

    /** Whether members with these extra flags get the launcher's defaults for compaction. */
    static boolean compactsNearQuota(List<String> extraFlags) {
        List<String> given = extraFlags.stream().map(ExtraFlags::name).toList();
        return !given.contains("auto-compaction-mode") && !given.contains("auto-compaction-retention");
    }

    private static List<String> tlsFlags(String prefix, String name, LocalAccess access, boolean isMutual) {
        List<String> flags = new ArrayList<>(
                List.of(prefix + "cert-file=" + access.certificate(name), prefix + "key-file=" + access.key(name)));
        if (isMutual) {
            flags.addAll(List.of(prefix + "trusted-ca-file=" + access.certificate("ca"), prefix + "client-cert-auth"));
        }
        return flags;
    }

    private static List<String> heapOptions(Optional<MemberMemory> memory) {
        // Always limit the heap: by default the JVM may take a quarter of the machine's or container's memory.
        String limit = memory.map(size -> "-Xmx" + size).orElse("-XX:ErgoHeapSizeLimit=2g");
        // Use larger G1 regions if the heap is large enough. G1 rounds any object larger than half a region up to whole
        // regions. With small regions, this could waste half of the heap.
        boolean isLarge = memory.map(size -> size.mebibytes() >= 512).orElse(true);
        return isLarge ? List.of(limit, "-XX:G1HeapRegionSize=4m") : List.of(limit);
    }

    private static String initialClusterState(MemberLayout member) {
        return switch (member.origin()) {
            case INITIAL -> "new";
            case JOINED, LEARNER -> "existing";
        };
    }

    /**
     * Returns the command line for a member that exits with its owner. The member does not receive the terminal's
     * signals (SIGINT, SIGHUP), so that the owner can decide whether to stop it.
     */
    List<String> ownedArguments() {
        List<String> all = new ArrayList<>(DetachedProcess.commandPrefix());
        all.addAll(arguments);
        // These follow the option file, which unlocks them.
        all.addAll(all.indexOf("-jar"), ownedOptions);
        all.addAll(List.of(EXIT_ON_STDIN_CLOSE, STAY_FILE, detachedMarker.toString(), FAULT_INJECTION));
        return all;
    }

    /**
     * Returns a builder for a member process that exits with its owner. Unlike a manually started member, it does not
     * inherit the environment variables that configure etcd or the JVM.
     */
    ProcessBuilder processBuilder() {
        return ChildJvm.processBuilder(ownedArguments());
    }

    /**
     * Returns the value of {@code --moved-peer-urls}. An added member is listed by its ID, because a lagging peer may not
     * know its name, and a later member may reuse it.
     */
    private static String movedPeerUrls(ClusterLayout cluster) {
        List<String> entries = new ArrayList<>();
        for (MemberLayout member : cluster.members()) {
            Optional<String> key = switch (member.origin()) {
                case INITIAL -> Optional.of(member.name());
                case JOINED, LEARNER -> joinedId(member);
            };
            key.ifPresent(text -> entries.add(text + "=" + member.peerUrl()));
        }
        return String.join(",", entries);
    }

    private static Optional<String> joinedId(MemberLayout member) {
        try (Reader in = Files.newBufferedReader(member.dataDirectory().resolve("member", "identity"))) {
            Properties identity = new Properties();
            identity.load(in);
            return Optional.ofNullable(identity.getProperty("member"));
        } catch (IOException | IllegalArgumentException _) {
            // Without its identity, the member can only join again, at its current URL.
            return Optional.empty();
        }
    }
}
