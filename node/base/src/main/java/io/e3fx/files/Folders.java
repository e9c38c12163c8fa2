package io.e3fx.files;

import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Creates, lists, measures and deletes directories. */
public final class Folders {
    private static final boolean IS_WINDOWS = OperatingSystem.current().isWindows();

    private Folders() {}

    /** Creates a directory and its missing parents with mode 0700, as etcd does. Existing ones are unchanged. */
    public static void createPrivate(Path folder) throws IOException {
        Files.createDirectories(folder, permissions(folder, "rwx------"));
    }

    /** Writes a file without syncing it. A new file and its missing parents are accessible only to their owner. */
    public static void writePrivate(Path file, byte[] content) throws IOException {
        createPrivate(Objects.requireNonNull(file.toAbsolutePath().getParent()));
        var options = Set.of(StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        try (OutputStream out =
                Channels.newOutputStream(Files.newByteChannel(file, options, permissions(file, "rw-------")))) {
            out.write(content);
        }
    }

    /**
     * Deletes a file, or a directory with its contents, if it exists. Does not follow symbolic links. On Windows, retries
     * for two seconds while a file is open.
     */
    public static void delete(Path path) throws IOException {
        // On Windows, a deleted file may stay in its directory until it is closed.
        BlockedFiles.retry(
                () -> deleteWithoutWaiting(path),
                failure -> BlockedFiles.isBlocked(failure) || failure instanceof DirectoryNotEmptyException,
                IS_WINDOWS ? BlockedFiles.MAX_ATTEMPTS : 1);
    }

    /** For a caller that tries again later. */
    static void deleteWithoutWaiting(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
                for (Path child : children) {
                    deleteWithoutWaiting(child);
                }
            }
        } else if (IS_WINDOWS && Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
            // Windows does not delete a read-only file.
            var _ = path.toFile().setWritable(true);
        }
        Files.deleteIfExists(path);
    }

    /** Returns the total size of the files below a directory. Skips those that are unreadable or vanish meanwhile. */
    public static long sizeBytes(Path folder) {
        long total = 0;
        try (DirectoryStream<Path> children = Files.newDirectoryStream(folder)) {
            for (Path child : children) {
                total += Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)
                        ? sizeBytes(child)
                        : child.toFile().length();
            }
            return total;
        } catch (IOException | DirectoryIteratorException _) {
            return total;
        }
    }

    static FileAttribute<?>[] permissions(Path path, String mode) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
                : new FileAttribute<?>[0];
    }

    /** Lists a directory, in no particular order. Returns nothing if the path is not a directory. */
    public static List<Path> children(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(folder)) {
            return children.toList();
        }
    }
}
