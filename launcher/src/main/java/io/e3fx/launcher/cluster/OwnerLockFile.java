package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClustersLock;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Locks a cluster's lock file, and knows which of them this process holds. Thread-safe. */
final class OwnerLockFile {

    /**
     * The lock files that this process has open, by real path. None may be opened twice, because closing any channel to a
     * file releases the whole process's lock on it. Changed only under the {@link ClustersLock}.
     */
    private static final Map<Path, FileChannel> IN_THIS_PROCESS = new ConcurrentHashMap<>();

    private OwnerLockFile() {}

    /** Locks the file until the returned channel is closed. The caller holds the {@link ClustersLock}. */
    static FileChannel lock(ClusterFiles files) throws IOException, ClusterException {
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
}
