package io.e3fx.launcher.cluster.files;

import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * An inter-process lock on the directory of all clusters. It is held while assigning ports, taking ownership of a
 * cluster, or deleting one. Confined to the thread that acquired it.
 */
public final class ClustersLock implements AutoCloseable {

    /** The lock file's name. It is not a valid cluster name, so it cannot clash with a cluster's directory. */
    private static final String FILE = ".lock";

    /**
     * How long to wait for the lock. It is normally held for milliseconds, but longer while a cluster is being deleted.
     */
    private static final Duration DEADLINE = Duration.ofSeconds(15);

    private static final Duration PAUSE = Duration.ofMillis(20);

    /**
     * Ensures that only one thread in this process has the lock file open. If a second thread opened and closed the
     * file, the whole process would lose its file lock.
     */
    private static final ReentrantLock IN_THIS_PROCESS = new ReentrantLock(true);

    private final FileChannel channel;

    private ClustersLock(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Acquires the lock, waiting if necessary.
     *
     * @param clusters the directory of all clusters, which is created if it is missing
     * @throws ClusterException if the wait times out
     */
    public static ClustersLock acquire(Path clusters) throws IOException, ClusterException, InterruptedException {
        return acquire(clusters, DEADLINE);
    }

    public static ClustersLock acquire(Path clusters, Duration deadline)
            throws IOException, ClusterException, InterruptedException {
        long deadlineNanos = System.nanoTime() + deadline.toNanos();
        if (!IN_THIS_PROCESS.tryLock(deadline.toNanos(), TimeUnit.NANOSECONDS)) {
            throw timedOut(clusters);
        }
        boolean isTaken = false;
        try {
            if (IN_THIS_PROCESS.getHoldCount() > 1) {
                throw new IllegalStateException("this thread already holds the lock");
            }
            ClustersLock taken = new ClustersLock(lock(clusters, deadlineNanos));
            isTaken = true;
            return taken;
        } finally {
            if (!isTaken) {
                IN_THIS_PROCESS.unlock();
            }
        }
    }

    private static FileChannel lock(Path clusters, long deadlineNanos)
            throws IOException, ClusterException, InterruptedException {
        Files.createDirectories(clusters);
        FileChannel channel =
                FileChannel.open(clusters.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        boolean isTaken = false;
        try {
            while (channel.tryLock() == null) {
                if (System.nanoTime() > deadlineNanos) {
                    throw timedOut(clusters);
                }
                Thread.sleep(PAUSE);
            }
            isTaken = true;
            return channel;
        } finally {
            if (!isTaken) {
                channel.close();
            }
        }
    }

    private static ClusterException timedOut(Path clusters) {
        return new ClusterException("timed out waiting for another process that is creating or deleting a cluster in "
                + clusters + ": try again");
    }

    @Override
    public void close() throws IOException {
        try {
            channel.close();
        } finally {
            IN_THIS_PROCESS.unlock();
        }
    }
}
