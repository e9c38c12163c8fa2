package io.e3fx.launcher.experiment;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A file lock that allows only one experiment per cluster at a time, across processes. The operating system releases it
 * if the process is killed.
 */
final class ExperimentLock implements AutoCloseable {

    /**
     * The files that this process has locked. They must not be opened again, because closing any channel to a file
     * releases the process's lock on it.
     */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path file;
    private final FileChannel channel;

    private ExperimentLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /**
     * Acquires the lock for the cluster in this directory. Returns empty if an experiment is already running on that
     * cluster.
     */
    static Optional<ExperimentLock> tryAcquire(Path folder) throws IOException {
        Path file = folder.toRealPath().resolve("experiment.lock");
        if (!HELD.add(file)) {
            return Optional.empty();
        }
        ExperimentLock lock;
        try {
            lock = new ExperimentLock(
                    file, FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        } catch (IOException e) {
            HELD.remove(file);
            throw e;
        }
        boolean isAcquired = false;
        try {
            isAcquired = lock.channel.tryLock() != null;
            return isAcquired ? Optional.of(lock) : Optional.empty();
        } finally {
            if (!isAcquired) {
                lock.close();
            }
        }
    }

    @Override
    public void close() throws IOException {
        try {
            channel.close();
        } finally {
            HELD.remove(file);
        }
    }
}
