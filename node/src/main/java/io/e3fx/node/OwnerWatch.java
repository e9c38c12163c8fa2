package io.e3fx.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for the owner (the process that started this member) to exit, which closes a pipe to this member. The member
 * then exits too, unless a marker file says that it is detached.
 *
 * <p>A detached member exits once the marker file is deleted and no owner holds the {@code lock} file in the same
 * directory. It also exits when a file named {@code stop-PID} appears in that directory; this replaces SIGTERM on
 * Windows.
 */
final class OwnerWatch {
    private static final Logger log = LoggerFactory.getLogger(OwnerWatch.class);

    /**
     * How often a detached member checks its detach marker file and the owner's lock file. The interval is short,
     * because the check is cheap.
     */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    private OwnerWatch() {}

    /**
     * Blocks until this member should exit.
     *
     * @param pipe the pipe from the owner; it carries no data, and EOF signals that the owner has exited
     * @param detachMarker while this file exists, the member keeps running after EOF
     * @param interval the polling interval for the marker file
     */
    static void await(InputStream pipe, Optional<Path> detachMarker, Duration interval) throws InterruptedException {
        try {
            while (pipe.read() >= 0) {
                // Discard any data and wait for EOF.
            }
        } catch (IOException e) {
            // Treat a broken pipe as EOF.
            log.info("standard input failed: {}", e.toString());
        }
        if (detachMarker.filter(Files::exists).isEmpty()) {
            return;
        }
        log.info("the owner process exited; this member is detached and keeps running");
        Path lock = detachMarker.get().resolveSibling("lock");
        Path stop = lock.resolveSibling("stop-" + ProcessHandle.current().pid());
        while (Files.exists(detachMarker.get()) || isHeld(lock)) {
            if (stop.toFile().delete()) {
                log.info("received a stop request file={}", stop);
                return;
            }
            Thread.sleep(interval);
        }
        log.info("this member is no longer detached and has no owner process");
    }

    /** Returns true if a process holds the lock, or if that cannot be determined. */
    static boolean isHeld(Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            return lock == null;
        } catch (NoSuchFileException _) {
            return false;
        } catch (IOException | OverlappingFileLockException _) {
            return true;
        }
    }
}
