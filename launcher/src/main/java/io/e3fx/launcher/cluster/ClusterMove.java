package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClustersLock;
import io.e3fx.launcher.cluster.files.ProcessTableFile;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Moves a stopped cluster to other ports. The move is one atomic write of {@code cluster.json}, and changes no member's
 * data. Every later start passes the new peer URLs to the members, which register them before they become ready.
 */
public final class ClusterMove {

    private ClusterMove() {}

    /**
     * Moves the cluster. Does nothing if its ports already start at {@code firstPort}, even if it is running.
     *
     * @return whether it has moved
     * @throws ClusterException if the cluster is missing or running, a port is taken, or a membership change is unfinished
     */
    public static boolean run(KnownCluster cluster, int firstPort) throws ClusterException, InterruptedException {
        ClusterFiles files = new ClusterFiles(cluster.folder());
        ClusterRecord stored = files.recordWithRemovedLast();
        if (stored.firstPort() == firstPort
                && stored.members().getFirst().ports().peerPort() == firstPort + 1) {
            return false;
        }
        try (FileChannel _ = OwnerLock.acquire(files)) {
            Orphans.requireStopped(files, cluster.name());
            save(files, files.recordWithRemovedLast(), firstPort);
            return true;
        } catch (IOException e) {
            throw ClusterException.unusable(cluster.folder(), e);
        }
    }

    /** Stores the record with its new ports. The caller owns the stopped cluster. */
    static void save(ClusterFiles files, ClusterRecord cluster, int firstPort)
            throws IOException, ClusterException, InterruptedException {
        if (cluster.unfinished().isPresent()) {
            // A joining member is known only by its peer URL.
            throw cluster.unfinished().get().unfinishedError();
        }
        ClusterRecord moved = cluster.movedTo(firstPort);
        try (ClustersLock _ = ClustersLock.acquire(files.clustersFolder())) {
            MovePorts.requireFree(files.folder(), moved, Set.of());
            files.save(moved);
        }
        // The recorded failures may name the old ports.
        moved.ports().keySet().forEach(new ProcessTableFile(files)::forget);
    }

    /** Checks the ports of a move while the cluster may still be running, so that it need not stop for a rejected one. */
    public static void check(KnownCluster cluster, int firstPort) throws ClusterException {
        Set<Integer> own = new HashSet<>();
        ClusterFiles files = new ClusterFiles(cluster.folder());
        files.ports().forEach(ports -> own.addAll(List.of(ports.clientPort(), ports.peerPort())));
        // Only loopback is probed, because the same change may replace a listen address that the machine has lost.
        ClusterRecord moved = files.recordWithRemovedLast().movedTo(firstPort);
        MovePorts.requireFree(cluster.folder(), moved.with(ClusterSettings.NONE), own);
    }

    /** Checks that a new cluster would get exactly the ports of its spec. */
    public static void checkNew(Path folder, ClusterSpec spec) throws ClusterException {
        MovePorts.requireFree(
                folder, spec.initialRecord(Optional.empty()).with(ClusterSettings.NONE.changedBy(spec)), Set.of());
    }
}
