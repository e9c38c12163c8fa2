package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClustersLock;
import io.e3fx.launcher.cluster.files.ProcessTableFile;
import io.e3fx.launcher.cluster.ports.OtherClusterPorts;
import io.e3fx.launcher.cluster.ports.PortProbe;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import java.io.IOException;
import java.io.Reader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.Set;

/**
 * Moves a stopped cluster to other ports. The move is one atomic write of {@code cluster.json}, and changes no member's
 * data. Every later start passes the new peer URLs to the members, which register them before they become ready.
 */
public final class ClusterMove {

    /** The first ports that are offered: 2479, 2579 and so on, below those of temporary clusters. */
    private static final int MIN_OFFERED_PORT = 2479;

    private static final int MAX_OFFERED_PORT = 9879;
    private static final int OFFER_STEP = 100;

    private ClusterMove() {}

    /**
     * Moves the cluster. Does nothing if its ports already start at {@code firstPort}, even if it is running.
     *
     * @return whether it has moved
     * @throws ClusterException if the cluster is missing or running, a port is taken, or a membership change is unfinished
     */
    public static boolean run(KnownCluster cluster, int firstPort) throws ClusterException, InterruptedException {
        ClusterFiles files = new ClusterFiles(cluster.folder());
        ClusterRecord stored = record(files);
        if (stored.firstPort() == firstPort
                && stored.members().getFirst().ports().peerPort() == firstPort + 1) {
            return false;
        }
        try (FileChannel _ = OwnerLock.acquire(files)) {
            ClusterOpening.requireStopped(files, cluster.name());
            save(files, record(files), firstPort);
            return true;
        } catch (IOException e) {
            throw ClusterOpening.unusable(cluster.folder(), e);
        }
    }

    /** Stores the record with its new ports. The caller owns the stopped cluster. */
    static void save(ClusterFiles files, ClusterRecord cluster, int firstPort)
            throws IOException, ClusterException, InterruptedException {
        if (cluster.unfinished().isPresent()) {
            // A joining member is known only by its peer URL.
            throw MemberChanges.unfinishedChange(cluster.unfinished().get());
        }
        ClusterRecord moved = cluster.movedTo(firstPort);
        try (ClustersLock _ = ClustersLock.acquire(files.clustersFolder())) {
            requireFree(files.folder(), moved, Set.of());
            files.save(moved);
        }
        // The recorded failures may name the old ports.
        moved.ports().keySet().forEach(new ProcessTableFile(files)::forget);
    }

    /** Checks the ports of a move while the cluster may still be running, so that it need not stop for a rejected one. */
    public static void check(KnownCluster cluster, int firstPort) throws ClusterException {
        Set<Integer> own = new HashSet<>();
        cluster.ports().forEach(ports -> own.addAll(List.of(ports.clientPort(), ports.peerPort())));
        // Only loopback is probed, because the same change may replace a listen address that the machine has lost.
        ClusterRecord moved = record(new ClusterFiles(cluster.folder())).movedTo(firstPort);
        requireFree(cluster.folder(), moved.with(ClusterSettings.NONE), own);
    }

    /** Checks that a new cluster would get exactly the ports of its spec. */
    public static void checkNew(Path folder, ClusterSpec spec) throws ClusterException {
        requireFree(folder, spec.initialRecord(Optional.empty()).with(ClusterSettings.NONE.changedBy(spec)), Set.of());
    }

    private static void requireFree(Path folder, ClusterRecord wanted, Set<Integer> own) throws ClusterException {
        try {
            OtherClusterPorts others = ClusterHome.portsOfOtherClusters(folder);
            OptionalInt taken = takenPort(wanted, others, own);
            if (taken.isPresent()) {
                int free = freeFirstPort(wanted, others)
                        .orElseThrow(() -> new ClusterException("port " + taken.getAsInt() + " is not free"));
                throw new ClusterException(
                        ClusterRejection.of(ClusterRejection.Reason.PORT_TAKEN, taken.getAsInt(), free));
            }
        } catch (IOException e) {
            throw ClusterOpening.unusable(folder, e);
        }
    }

    /** Returns a first port to which the cluster can move; empty if there is none, or the cluster cannot be read. */
    public static OptionalInt freeFirstPort(Path folder) {
        try {
            return freeFirstPort(record(new ClusterFiles(folder)), ClusterHome.portsOfOtherClusters(folder));
        } catch (IOException | ClusterException _) {
            return OptionalInt.empty();
        }
    }

    private static OptionalInt freeFirstPort(ClusterRecord cluster, OtherClusterPorts others) throws ClusterException {
        for (int port = MIN_OFFERED_PORT; port <= MAX_OFFERED_PORT; port += OFFER_STEP) {
            if (port != cluster.firstPort()
                    && takenPort(cluster.movedTo(port), others, Set.of()).isEmpty()) {
                return OptionalInt.of(port);
            }
        }
        return OptionalInt.empty();
    }

    /** Returns the quoted commands that move the cluster to free ports, for a message. */
    public static String commands(Path folder) {
        String name = String.valueOf(folder.getFileName());
        OptionalInt free = freeFirstPort(folder);
        return "'" + ClusterName.commandLine("down", name) + "' and '" + ClusterName.commandLine("up", name)
                + " --move-to " + (free.isPresent() ? Integer.toString(free.getAsInt()) : "PORT") + "'";
    }

    private static OptionalInt takenPort(ClusterRecord cluster, OtherClusterPorts others, Set<Integer> own)
            throws ClusterException {
        PortProbe probe = PortProbe.of(cluster.settings());
        for (MemberPorts ports : cluster.ports().values()) {
            for (int port : List.of(ports.clientPort(), ports.peerPort())) {
                boolean isBusy = !own.contains(port) && !probe.isFree(port);
                if (isBusy || others.owner(port).isPresent()) {
                    return OptionalInt.of(port);
                }
            }
        }
        return OptionalInt.empty();
    }

    /**
     * Returns the value of {@code --moved-peer-urls}. An added member is listed by its ID, because a lagging peer may not
     * know its name, and a later member may reuse it.
     */
    static String peerUrls(ClusterLayout cluster) {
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

    static ClusterRecord record(ClusterFiles files) throws ClusterException {
        return files.requireRecord().withRemovedLast(files.folder());
    }
}
