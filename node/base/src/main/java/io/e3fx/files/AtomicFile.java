package io.e3fx.files;

import io.e3fx.os.OperatingSystem;
import java.io.Closeable;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.CopyOption;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a file by writing a temporary file, syncing it and renaming it. Readers see either the whole old content or
 * the whole new content, even after a crash. The static {@code write} methods also sync the directory. Not thread-safe.
 */
public final class AtomicFile implements Closeable {
    private static final boolean IS_WINDOWS = OperatingSystem.current().isWindows();

    /**
     * Large files are synced in steps of this size, because a single fsync of a whole snapshot would delay the fsyncs
     * of the Raft log for seconds.
     */
    private static final long MAX_UNSYNCED_BYTES = 8L << 20;

    private final Path temporary;
    private final Path target;
    private final FileChannel channel;
    private @Nullable TemporaryPath claim;
    private long unsyncedBytes;
    private boolean isCommitted;

    /** Writes the content of a file. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Thrown if Windows still rejects a rename after all retries. */
    public static final class BlockedException extends IOException {
        private BlockedException(String message, IOException cause) {
            super(message, cause);
        }
    }

    private AtomicFile(Path temporary, Path target, FileAttribute<?>... access) throws IOException {
        this.temporary = temporary;
        this.target = target;
        Files.deleteIfExists(temporary);
        channel = FileChannel.open(temporary, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), access);
    }

    /**
     * Starts writing a file that only its owner can access. The temporary file gets a random name, because in a user's
     * folder {@code NAME.tmp} may be an unrelated file.
     */
    public static AtomicFile open(Path target) throws IOException {
        TemporaryPath claim = TemporaryPath.beside(target);
        AtomicFile file =
                claim.create(() -> new AtomicFile(claim.path(), target, Folders.permissions(target, "rw-------")));
        file.claim = claim;
        return file;
    }

    /** Replaces the target with UTF-8 text, using {@code NAME.tmp} as the temporary file. */
    public static void write(Path target, String text) throws IOException {
        write(target, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Replaces the target, using {@code NAME.tmp} as the temporary file. */
    public static void write(Path target, byte[] bytes) throws IOException {
        write(temporary(target), target, out -> out.write(bytes));
    }

    /** Replaces the target, using the given temporary file, which must be on the same file system. */
    public static void write(Path temporary, Path target, Content content) throws IOException {
        new AtomicFile(temporary, target).complete(content);
    }

    /** Writes UTF-8 to a file that only its owner can ever read, on file systems with POSIX permissions. */
    public static void writeSecret(Path target, String text) throws IOException {
        writeSecret(target, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Writes a file that only its owner can ever read, on file systems with POSIX permissions. */
    public static void writeSecret(Path target, Content content) throws IOException {
        new AtomicFile(temporary(target), target, Folders.permissions(target, "rw-------")).complete(content);
    }

    private static Path temporary(Path target) {
        return target.resolveSibling(target.getFileName() + ".tmp");
    }

    private void complete(Content content) throws IOException {
        try (this) {
            content.writeTo(out());
            commit();
        }
        sync(target.resolveSibling("."));
    }

    /** {@return the temporary file, for another process to write instead of {@link #out}} */
    public Path temporary() {
        return temporary;
    }

    /** {@return an unbuffered stream to the temporary file; closing it has no effect} */
    public OutputStream out() {
        return new FilterOutputStream(Channels.newOutputStream(channel)) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
                unsyncedBytes += length;
                if (unsyncedBytes > MAX_UNSYNCED_BYTES) {
                    channel.force(false);
                    unsyncedBytes = 0;
                }
            }

            @Override
            public void close() {}
        };
    }

    /**
     * Syncs the content and replaces the target. Does not sync the directory, because some network file systems reject
     * that.
     */
    public void commit() throws IOException {
        channel.force(true);
        channel.close();
        rename(temporary, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        isCommitted = true;
    }

    /** Discards the content unless it was committed. */
    @Override
    public void close() throws IOException {
        channel.close();
        if (claim != null) {
            claim.tryDelete();
        }
        if (!isCommitted) {
            Files.deleteIfExists(temporary);
        }
    }

    /** Syncs a file's content or a directory's entries to disk. */
    public static void sync(Path path) throws IOException {
        // Windows cannot open a directory, so skip it there; the file system journals renames anyway. To sync a file on
        // Windows, it must be opened for writing.
        if (!IS_WINDOWS || !Files.isDirectory(path)) {
            try (var file = FileChannel.open(path, IS_WINDOWS ? StandardOpenOption.WRITE : StandardOpenOption.READ)) {
                file.force(true);
            }
        }
    }

    /**
     * Like {@link Files#move}, but retries for two seconds on Windows, where any reader or virus scanner blocks a
     * rename.
     */
    public static void rename(Path source, Path target, CopyOption... options) throws IOException {
        if (IS_WINDOWS) {
            retry(() -> Files.move(source, target, options), target, BlockedFiles.MAX_ATTEMPTS);
        } else {
            Files.move(source, target, options);
        }
    }

    static void retry(BlockedFiles.Operation rename, Path target, int maxAttempts) throws IOException {
        try {
            BlockedFiles.retry(rename, BlockedFiles::isBlocked, maxAttempts);
        } catch (FileSystemException e) {
            if (!BlockedFiles.isBlocked(e)) {
                throw e;
            }
            String reason = e.getReason() == null ? "read-only or open in another program" : e.getReason();
            throw new BlockedException("cannot replace " + target + ": " + reason, e);
        }
    }
}
