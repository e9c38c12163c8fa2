package io.e3fx.files;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.Optional;

/**
 * Where to save a file, and which existing file the user has agreed to replace. If any other file has the name by the
 * time the content is complete, both are kept, and the new one gets a numbered name such as {@code keys-2.json}.
 * Immutable; methods block.
 *
 * @param replaced the file that may be replaced, as long as it is unchanged
 */
public record SaveTarget(Path path, Optional<Existing> replaced) {
    private static final int MAX_NUMBER = 1000;

    /**
     * The state of a directory entry. A symbolic link is not followed, because saving replaces the link itself.
     *
     * @param isFile false for a folder, device or pipe
     * @param fileKey the inode, where the file system has one
     */
    public record Existing(boolean isFile, long bytes, Instant modified, String fileKey) {}

    /** Creates a file or folder. */
    @FunctionalInterface
    public interface Content {
        void writeTo(Path path) throws IOException;
    }

    public SaveTarget {
        path = path.toAbsolutePath();
    }

    /** {@return a target that replaces nothing} */
    public static SaveTarget keeping(Path path) {
        return new SaveTarget(path, Optional.empty());
    }

    /** {@return a target that replaces the file that is at the path now, if there is one} */
    public static SaveTarget replacing(Path path) throws IOException {
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            boolean isFile = file.isRegularFile() || (file.isSymbolicLink() && !Files.isDirectory(path));
            return new SaveTarget(
                    path,
                    Optional.of(new Existing(
                            isFile, file.size(), file.lastModifiedTime().toInstant(), String.valueOf(file.fileKey()))));
        } catch (NoSuchFileException _) {
            return keeping(path);
        }
    }

    /** {@return an unused path in the target's folder, which the caller creates and closes} */
    public TemporaryPath temporary() throws IOException {
        TemporaryPath temporary = TemporaryPath.beside(path);
        return temporary.create(() -> temporary);
    }

    /** Writes the content to a temporary path and moves it here. Returns where it was saved. */
    public Path write(Content content) throws IOException {
        try (TemporaryPath temporary = temporary()) {
            content.writeTo(temporary.path());
            return moveFrom(temporary.path());
        }
    }

    /** Moves a file or folder of the same file system here. Returns its new path. */
    public Path moveFrom(Path source) throws IOException {
        if (replaced.filter(Existing::isFile).isPresent() && equals(replacing(path))) {
            AtomicFile.rename(source, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            return path;
        }
        for (int number = 1; ; number++) {
            Path candidate = number == 1 ? path : numbered(number);
            try {
                // An atomic move would replace an existing file even without REPLACE_EXISTING.
                AtomicFile.rename(source, candidate);
                return candidate;
            } catch (FileAlreadyExistsException taken) {
                if (number == MAX_NUMBER) {
                    throw taken;
                }
            }
        }
    }

    private Path numbered(int number) {
        String name = path.getFileName().toString();
        int dot = name.lastIndexOf('.');
        int end = dot > 0 ? dot : name.length();
        return path.resolveSibling(name.substring(0, end) + "-" + number + name.substring(end));
    }
}
