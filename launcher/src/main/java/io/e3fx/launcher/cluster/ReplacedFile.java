package io.e3fx.launcher.cluster;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Replaces a file in one step: a reader finds the old or the new content as a whole, whatever happens meanwhile. */
final class ReplacedFile {

    private static final FileAttribute<?>[] EVERYBODY = {};
    private static final FileAttribute<?>[] OWNER_ALONE = {
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
    };

    private ReplacedFile() {}

    /** Writes the new content. */
    @FunctionalInterface
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Replaces the file by this text, in UTF-8, and returns when that is on the disk. */
    static void write(Path file, String text) throws IOException {
        replace(file, of(text), EVERYBODY);
    }

    /** The same for a file that only its owner may read, where the file system knows of that. */
    static void writeSecret(Path file, String text) throws IOException {
        writeSecret(file, of(text));
    }

    /** The same of any content. */
    static void writeSecret(Path file, Content content) throws IOException {
        boolean isPosix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
        replace(file, content, isPosix ? OWNER_ALONE : EVERYBODY);
    }

    private static Content of(String text) {
        return out -> out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void replace(Path file, Content content, FileAttribute<?>[] access) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        Files.deleteIfExists(temporary);
        try {
            try (FileChannel channel = FileChannel.open(
                            temporary, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), access);
                    OutputStream out = Channels.newOutputStream(channel)) {
                content.writeTo(out);
                channel.force(true);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(temporary); // What a full disk has left.
        }
    }
}
