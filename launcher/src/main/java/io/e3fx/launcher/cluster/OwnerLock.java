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
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/** The file lock that makes a process the owner of a cluster. */
final class OwnerLock {

    /** How long another process may hold the lock while it opens or releases the cluster. */
    static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration PAUSE = Duration.ofMillis(50);

    /**
     * The lock files that this process has open, by real path. None may be opened twice, because closing any channel to a
     * file releases the whole process's lock on it. Changed only under the {@link ClustersLock}.
     */
    private static final Map<Path, FileChannel> IN_THIS_PROCESS = new ConcurrentHashMap<>();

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
            lock = lockFile(files);
        }
        try {
            new DataReplacement(files).finish();
            return lock;
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    /** Whether this process holds the cluster's lock. Does not open the lock file. */
    static boolean isHeldHere(ClusterFiles files) {
        try {
            FileChannel channel = IN_THIS_PROCESS.get(realPath(files));
            return channel != null && channel.isOpen();
        } catch (IOException _) {
            return false;
        }
    }

    private static Path realPath(ClusterFiles files) throws IOException {
        return files.folder().toRealPath().resolve(files.lock().getFileName());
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

    private static FileChannel lockFile(ClusterFiles files) throws IOException, ClusterException {
        Path path = realPath(files);
        FileChannel earlier = IN_THIS_PROCESS.get(path);
        if (earlier != null) {
            if (earlier.isOpen()) {
                throw files.inUse();
            }
            // Wait for a thread that is still closing the channel.
            earlier.close();
        }
        FileChannel channel = FileChannel.open(files.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            FileLock lock = channel.tryLock();
            if (lock != null) {
                IN_THIS_PROCESS.put(path, channel);
                return channel;
            }
        } catch (OverlappingFileLockException _) {
            // This process has locked the file under another path.
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        channel.close();
        throw files.inUse();
    }
}
