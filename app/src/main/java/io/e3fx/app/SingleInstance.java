package io.e3fx.app;

import io.e3fx.client.transport.Scheduler;
import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Lets only one app use a settings folder, because two would overwrite each other's settings and drafts. Thread-safe.
 *
 * <p>The app holds a file lock, which the system releases however the process exits. A later launch writes a request
 * with the URIs of its files, one per line. It then waits until the app accepts the request by deleting it, or until
 * the lock is free.
 */
final class SingleInstance {

    /** Long enough for the running app to finish starting, or to stop its local clusters and exit. */
    static final Duration MAX_WAIT = Duration.ofSeconds(30);

    static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private static final String REQUEST_SUFFIX = ".launch";

    /** What a launch has to do. */
    sealed interface Claim {
        /** Run the app. The channel holds the lock until it is closed or garbage collected. */
        record Acquired(FileChannel lock) implements Claim {}

        /** Run the app, although the folder is read-only or does not support locks. */
        record Unlockable(IOException cause) implements Claim {}

        /** Exit, because the running app has accepted the files. */
        record Forwarded() implements Claim {}

        /** Fail, because an app is running, but the request could not be written or was not accepted. */
        record Blocked() implements Claim {}
    }

    private final Path folder;
    private final Scheduler scheduler;

    SingleInstance(Path settingsFolder, Scheduler scheduler) {
        this.folder = settingsFolder.resolve("instance");
        this.scheduler = scheduler;
    }

    /** Takes the lock, or passes the files to the app that has it. Blocks for at most {@link #MAX_WAIT}. */
    Claim claim(List<Path> files) throws InterruptedException {
        Claim claim = tryLock();
        if (!(claim instanceof Claim.Blocked)) {
            return claim;
        }
        Path request = folder.resolve(UUID.randomUUID() + REQUEST_SUFFIX);
        // Also withdraw the request after Ctrl+C.
        request.toFile().deleteOnExit();
        try {
            // A URI is absolute and ASCII, so the two processes may differ in working directory and locale.
            AtomicFile.writeSecret(
                    request,
                    files.stream().map(file -> file.toUri().toASCIIString()).collect(Collectors.joining("\n")));
            return await(request);
        } catch (IOException _) {
            return claim;
        }
    }

    private Claim await(Path request) throws IOException, InterruptedException {
        long startNanos = scheduler.nanoTime();
        while (Files.exists(request) && scheduler.since(startNanos).compareTo(MAX_WAIT) < 0) {
            if (tryLock() instanceof Claim.Acquired acquired) {
                Files.deleteIfExists(request);
                return acquired;
            }
            scheduler.sleep(POLL_INTERVAL.dividedBy(10));
        }
        return Files.deleteIfExists(request) ? new Claim.Blocked() : new Claim.Forwarded();
    }

    private Claim tryLock() {
        try {
            Folders.createPrivate(folder);
            return tryLock(
                    FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        } catch (OverlappingFileLockException _) {
            return new Claim.Blocked();
        } catch (IOException e) {
            return new Claim.Unlockable(e);
        }
    }

    private static Claim tryLock(FileChannel channel) throws IOException {
        boolean isLocked = false;
        try {
            isLocked = channel.tryLock() != null;
            return isLocked ? new Claim.Acquired(channel) : new Claim.Blocked();
        } finally {
            if (!isLocked) {
                channel.close();
            }
        }
    }

    /**
     * Accepts later launches until the returned thread is interrupted.
     *
     * @param fxThread runs {@code open}; while it does not respond, no request is accepted
     * @param open receives the files of each launch, which may be none
     */
    Thread serve(Executor fxThread, Consumer<List<Path>> open) {
        return scheduler.start("launches", () -> {
            try {
                while (true) {
                    scheduler.sleep(POLL_INTERVAL);
                    for (Path request : requests()) {
                        accept(request, fxThread, open);
                    }
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private List<Path> requests() {
        List<Path> requests = new ArrayList<>();
        try (DirectoryStream<Path> found =
                Files.newDirectoryStream(folder, file -> file.toString().endsWith(REQUEST_SUFFIX))) {
            found.forEach(requests::add);
        } catch (IOException | DirectoryIteratorException _) {
            // The folder could not be created, or was deleted.
        }
        return requests;
    }

    private static void accept(Path request, Executor fxThread, Consumer<List<Path>> open) throws InterruptedException {
        CountDownLatch responded = new CountDownLatch(1);
        fxThread.execute(responded::countDown);
        responded.await();
        try {
            List<String> uris = Files.readAllLines(request);
            Files.delete(request);
            fxThread.execute(() ->
                    open.accept(uris.stream().map(URI::create).map(Path::of).toList()));
        } catch (IOException _) {
            // The request was withdrawn, or a virus scanner has it open until the next round.
        }
    }
}
