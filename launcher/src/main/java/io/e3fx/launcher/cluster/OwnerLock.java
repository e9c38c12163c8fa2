package io.e3fx.launcher.cluster;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClustersLock;
import io.e3fx.launcher.cluster.owner.OwnerLink;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterInUseException;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/** The file lock that makes a process the owner of a cluster. */
final class OwnerLock {

    /** How long another process may hold the lock while it opens or releases the cluster. */
    static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration PAUSE = Duration.ofMillis(50);

    private OwnerLock() {}

    /** Like {@link #tryAcquire}, but makes an idle owner release the cluster, and waits for a temporary one. */
    static FileChannel acquire(ClusterFiles files) throws IOException, ClusterException, InterruptedException {
        long endNanos = System.nanoTime() + HANDOVER_TIMEOUT.toNanos();
        while (true) {
            try {
                return tryAcquire(files);
            } catch (ClusterInUseException e) {
                OwnerLink.Release release =
                        OwnerLink.find(files).map(OwnerLink::requestRelease).orElse(OwnerLink.Release.NOW);
                if (release == OwnerLink.Release.AFTER_COMMANDS) {
                    endNanos = System.nanoTime() + HANDOVER_TIMEOUT.toNanos();
                }
                if (release == OwnerLink.Release.REJECTED || System.nanoTime() - endNanos > 0) {
                    throw withOwnAddresses(e, files);
                }
            }
            Thread.sleep(PAUSE);
        }
    }

    /**
     * Acquires ownership until the returned channel is closed. Creates the directory if necessary, and finishes an
     * interrupted {@link DataReplacement}.
     *
     * @throws ClusterInUseException if the cluster already has an owner
     */
    static FileChannel tryAcquire(ClusterFiles files) throws IOException, ClusterException, InterruptedException {

        if (OwnerLink.isOwned(files)) {
            throw files.inUse();
        }
        // Lock the parent directory first, so that no other process deletes the cluster's directory before its lock
        // file is locked. A lock on a deleted file would exclude nobody.
        FileChannel lock;
        try (ClustersLock _ = ClustersLock.acquire(files.clustersFolder())) {
            Files.createDirectories(files.folder());
            lock = OwnerLockFile.lock(files);
        }
        try {
            new DataReplacement(files).finish();
            return lock;
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    /** The owner file lists the addresses of all members, even those that another program has. */
    private static ClusterInUseException withOwnAddresses(ClusterInUseException e, ClusterFiles files) {
        List<Endpoint> own = new KnownCluster(files.folder()).endpoints();
        OptionalLong pid = files.ownerPid();
        if (own.isEmpty() || pid.isEmpty()) {
            return e;
        }
        String urls = Endpoint.formatList(own);
        return new ClusterInUseException(
                ClusterRejection.of(ClusterRejection.Reason.IN_USE, Long.toString(pid.getAsLong()), urls));
    }
}
