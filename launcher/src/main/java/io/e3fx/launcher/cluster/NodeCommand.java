package io.e3fx.launcher.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The command that starts one member. Immutable.
 *
 * @param arguments the executable and its arguments, as a person would start the member by hand: the member ignores its
 *     standard input then
 * @param stay the file that lets a member of ours outlive its owner, while it exists
 */
public record NodeCommand(List<String> arguments, Path stay) {

    /** Ends a node when its standard input closes. */
    private static final String ENDS_WITH_OWNER = "--exit-on-stdin-close";

    /** Lets the node live on while this file exists. */
    private static final String UNLESS = "--stay-file";

    /** For {@link Order.Isolate} and {@link Order.Slow}; a member that is started by hand has no use for it. */
    private static final String TAKES_FAULTS = "--fault-injection";

    /** Variables that any Java program obeys, the one of a packaged program, and the socket of systemd. */
    private static final Set<String> FOR_OTHERS =
            Set.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS", "_JPACKAGE_LAUNCHER", "NOTIFY_SOCKET");

    private static final Pattern PLAIN_IN_SH = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");
    private static final Pattern PLAIN_IN_CMD = Pattern.compile("[A-Za-z0-9_+=:./\\\\-]+");

    // etcd's defaults are for networks; on loopback a new leader may come sooner.
    private static final String HEARTBEAT_MILLIS = "50";
    private static final String ELECTION_MILLIS = "500";

    /** By default a node keeps the whole history of the v3 keys, as etcd does; no operator compacts a local cluster. */
    private static final String KEPT_REVISIONS = "10000";

    /** Each is as large as the data. */
    private static final String KEPT_SNAPSHOTS = "2";

    public NodeCommand {
        arguments = List.copyOf(arguments);
    }

    /** The command of one member of a cluster. */
    public static NodeCommand of(NodeRuntime runtime, ClusterLayout cluster, MemberLayout member) {
        String client = member.endpoint().toString();
        String peer = member.peerUrl().toString();
        List<String> flags = new ArrayList<>(List.of(
                "--name",
                member.name(),
                "--data-dir",
                member.dataDirectory().toString(),
                "--listen-peer-urls",
                peer,
                "--listen-client-urls",
                client,
                "--initial-advertise-peer-urls",
                peer,
                "--advertise-client-urls",
                client,
                "--initial-cluster",
                cluster.initialCluster(member),
                "--initial-cluster-state",
                state(member),
                "--heartbeat-interval",
                HEARTBEAT_MILLIS,
                "--election-timeout",
                ELECTION_MILLIS,
                "--auto-compaction-mode",
                "revision",
                "--auto-compaction-retention",
                KEPT_REVISIONS,
                "--auto-compaction-near-quota",
                "--max-snapshots",
                KEPT_SNAPSHOTS));
        flags.addAll(cluster.settings().flags());
        ClusterFiles files = new ClusterFiles(cluster.folder());
        if (member.origin() == MemberLayout.Origin.FOUNDER && Files.exists(files.initialSnapshot())) {
            flags.addAll(List.of("--initial-snapshot", files.initialSnapshot().toString()));
        }
        return new NodeCommand(runtime.command(heapOptions(cluster.settings().memory()), flags), files.stay());
    }

    private static List<String> heapOptions(Optional<MemberMemory> memory) {
        // The JVM's own default is a quarter of the RAM, or of a container's limit.
        String limit = memory.map(size -> "-Xmx" + size).orElse("-XX:ErgoHeapSizeLimit=2g");
        // G1 gives a value of more than half a region whole regions, which would waste up to half of the heap.
        boolean isLarge = memory.map(size -> size.mebibytes() >= 512).orElse(true);
        return isLarge ? List.of(limit, "-XX:G1HeapRegionSize=4m") : List.of(limit);
    }

    private static String state(MemberLayout member) {
        return switch (member.origin()) {
            case FOUNDER -> "new";
            case JOINED -> "existing";
        };
    }

    /**
     * The same command, for a process that must not outlive its starter. Signals of the terminal to the starter (an
     * interrupt, a hang-up) do not reach the process: the starter decides what happens to it.
     */
    List<String> owned() {
        List<String> all = new ArrayList<>(DetachedProcess.awayFrom());
        all.addAll(arguments);
        all.addAll(List.of(ENDS_WITH_OWNER, UNLESS, stay.toString(), TAKES_FAULTS));
        return all;
    }

    /**
     * A process of this command that ends with its starter. It does not get the variables that configure nodes or other Java
     * programs of the user; a member that is started by hand does.
     */
    ProcessBuilder process() {
        ProcessBuilder builder = new ProcessBuilder(owned());
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_") || FOR_OTHERS.contains(name));
        return builder;
    }

    /** One line to paste into this platform's shell. */
    public String shellLine() {
        return NodeRuntime.isWindows() ? windowsLine() : posixLine();
    }

    /** One line for a POSIX shell. */
    String posixLine() {
        return arguments.stream().map(NodeCommand::quoteForSh).collect(Collectors.joining(" "));
    }

    /** One line for Windows' cmd. */
    String windowsLine() {
        return arguments.stream()
                .map(a -> PLAIN_IN_CMD.matcher(a).matches() ? a : "\"" + a + "\"")
                .collect(Collectors.joining(" "));
    }

    private static String quoteForSh(String argument) {
        return PLAIN_IN_SH.matcher(argument).matches() ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }
}
