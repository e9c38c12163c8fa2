package io.e3fx.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.e3fx.os.OperatingSystem;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserPrincipal;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A private temporary file or folder, which is deleted on closing. Thread-safe.
 *
 * <p>While it exists, its process locks the empty file {@code NAME.lock} beside it. Creating one deletes the user's
 * others in the same folder whose locks are free, because their processes were killed. A process ID could not tell
 * that: IDs are reused, and containers have their own.
 */
public final class TemporaryPath implements Closeable {
    private static final Pattern LOCK_NAME = Pattern.compile("e3fx-[a-z]+-([0-9a-f]{8})-[0-9a-f]{8}(\\.part)?\\.lock");

    /** Marks the paths of this process. It must not test their locks, because closing a file releases its POSIX locks. */
    private static final String PROCESS = randomWord();

    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private final Path path;
    private @Nullable FileChannel lock;
    private @Nullable Thread exitHook;

    private TemporaryPath(Path parent, String purpose, String suffix) {
        path = parent.resolve("e3fx-" + purpose + "-" + PROCESS + "-" + randomWord() + suffix);
    }

    /** Selects a name without any I/O. The purpose is one word in lower case. */
    public static TemporaryPath in(Path parent, String purpose) {
        return new TemporaryPath(parent, purpose, "");
    }

    /** Selects a name for what will be renamed to the target, and so must be on its file system. */
    public static TemporaryPath beside(Path target) {
        return new TemporaryPath(
                Objects.requireNonNullElse(target.getParent(), target.resolveSibling(".")), "new", ".part");
    }

    /** Creates a folder in the {@link #root}. */
    public static TemporaryPath folder(String purpose) throws IOException {
        TemporaryPath folder = in(writableRoot(), purpose);
        folder.createFolder();
        return folder;
    }

    /** Creates an empty file in the {@link #root}. */
    public static TemporaryPath file(String purpose) throws IOException {
        TemporaryPath file = in(writableRoot(), purpose);
        file.create(() -> Files.createFile(file.path, Folders.permissions(file.path, "rw-------")));
        return file;
    }

    /** Returns the folder for temporary data. If TMPDIR is unusable, that is the system's, after one warning. */
    public static Path root() {
        String system = System.getProperty("java.io.tmpdir");
        String wanted = root(system, System.getenv().getOrDefault("TMPDIR", ""));
        if (wanted.equals(system) || isWritableFolder(Path.of(wanted))) {
            return Path.of(wanted).toAbsolutePath();
        }
        if (!HAS_WARNED.getAndSet(true)) {
            System.err.println("e3fx: warning: TMPDIR is missing or not writable, so " + system + " is used");
        }
        return Path.of(system).toAbsolutePath();
    }

    private static boolean isWritableFolder(Path path) {
        return Files.isDirectory(path) && Files.isWritable(path);
    }

    /** Java's defaults on Linux and macOS ignore TMPDIR. Any other value comes from the user, or from Windows' TMP. */
    static String root(String property, String variable) {
        boolean isDefault = property.matches("/tmp|/var/folders/.*/T/");
        return isDefault && !variable.isEmpty() ? variable : property;
    }

    private static Path writableRoot() throws IOException {
        Path root = root();
        if (!isWritableFolder(root)) {
            throw new IOException("the temporary folder " + root + " is missing or not writable: set "
                    + (OperatingSystem.current().isWindows() ? "TMP" : "TMPDIR") + " to another");
        }
        return root;
    }

    /** Deletes what killed processes have left in the {@link #root}, as far as possible. */
    public static void deleteLeftovers() {
        try {
            file("sweep").close();
        } catch (IOException | InvalidPathException _) {
            // Whatever needs the folder reports the problem.
        }
    }

    public Path path() {
        return path;
    }

    public void createFolder() throws IOException {
        create(() -> Files.createDirectory(path, Folders.permissions(path, "rwx------")));
    }

    @FunctionalInterface
    interface Creation<T> {
        T run() throws IOException;
    }

    /** Takes the lock before the path exists, so that no other process finds the path unlocked. */
    synchronized <T> T create(Creation<T> creation) throws IOException {
        Path file = lockFile(path);
        FileChannel channel = FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                Folders.permissions(file, "rw-------"));
        try {
            if (tryLock(channel)) {
                deleteLeftoversBeside(file);
            } else {
                // The file system has no locks, or another process is deleting the lock file. A path without one never
                // counts as a leftover.
                Files.deleteIfExists(file);
            }
            T created = creation.run();
            lock = channel;
            return created;
        } catch (IOException e) {
            channel.close();
            Files.deleteIfExists(file);
            throw e;
        }
    }

    /** Also deletes the path if the JVM exits before it is closed. */
    public synchronized void deleteOnExit() {
        if (lock != null && exitHook == null) {
            exitHook = new Thread(this::tryDelete, "delete-temporary");
            try {
                Runtime.getRuntime().addShutdownHook(exitHook);
            } catch (IllegalStateException _) {
                // The JVM is exiting, so the path is left to the next process.
            }
        }
    }

    /** Closes without failing or waiting. A file that Windows keeps open goes with the next call or on exit. */
    public synchronized void tryDelete() {
        try {
            if (lock != null) {
                Folders.deleteWithoutWaiting(path);
                release(lock);
            }
        } catch (IOException _) {
            deleteOnExit();
        }
    }

    /** Deletes the path. Never repeats a successful delete, because another user may since have taken the name. */
    @Override
    public synchronized void close() throws IOException {
        if (lock != null) {
            Folders.delete(path);
            release(lock);
        }
    }

    private void release(FileChannel held) throws IOException {
        held.close();
        lock = null;
        Files.deleteIfExists(lockFile(path));
        if (exitHook != null) {
            try {
                Runtime.getRuntime().removeShutdownHook(exitHook);
            } catch (IllegalStateException _) {
                // The JVM is exiting, and the hook has nothing left to do.
            }
        }
    }

    private static void deleteLeftoversBeside(Path own) {
        try (DirectoryStream<Path> others =
                Files.newDirectoryStream(own.resolveSibling("."), TemporaryPath::isOfOtherProcess)) {
            for (Path other : others) {
                deleteIfAbandoned(other, Files.getOwner(own));
            }
        } catch (IOException | DirectoryIteratorException | UnsupportedOperationException _) {
            // A folder can be writable without being readable, and a file system may lack owners.
        }
    }

    private static boolean isOfOtherProcess(Path path) {
        Matcher name = LOCK_NAME.matcher(String.valueOf(path.getFileName()));
        return name.matches() && !name.group(1).equals(PROCESS);
    }

    static void deleteIfAbandoned(Path file, UserPrincipal user) {
        Path path = file.resolveSibling(String.valueOf(file.getFileName()).replace(".lock", ""));
        // Look before locking: a path that appears later belongs to a process that has just started.
        boolean existed = Files.exists(path, NOFOLLOW_LINKS);
        try {
            if (!belongsTo(file, user) || !Files.isRegularFile(file)) {
                return;
            }
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE, NOFOLLOW_LINKS)) {
                if (!tryLock(channel)) {
                    return;
                }
                if (existed && belongsTo(path, user)) {
                    Folders.deleteWithoutWaiting(path);
                }
                Files.delete(file);
            }
        } catch (IOException _) {
            // The lock file is deleted last, so the next process tries again.
        }
    }

    private static boolean belongsTo(Path path, UserPrincipal user) throws IOException {
        return Files.getOwner(path, NOFOLLOW_LINKS).equals(user) && !Files.isSymbolicLink(path);
    }

    private static boolean tryLock(FileChannel channel) {
        try {
            return channel.tryLock() != null;
        } catch (IOException | OverlappingFileLockException _) {
            return false;
        }
    }

    private static Path lockFile(Path path) {
        return path.resolveSibling(path.getFileName() + ".lock");
    }

    private static String randomWord() {
        return UUID.randomUUID().toString().substring(0, 8);
    }
}
