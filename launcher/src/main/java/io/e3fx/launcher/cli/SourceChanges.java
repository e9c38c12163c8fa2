package io.e3fx.launcher.cli;

import io.e3fx.files.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

/**
 * A standalone program with which {@code e3fx.cmd} decides whether to rebuild. It precedes every command, so it reads
 * only the source folders. The script runs the previous build's copy, and takes any failure for a change.
 */
public final class SourceChanges {

    private static final Path TESTS = Path.of("src", "test");

    private SourceChanges() {}

    /** Takes the checkout and a file that has the time of its build. Exits with status 1 if a source is newer. */
    public static void main(String[] args) throws IOException {
        System.exit(existSince(Path.of(args[0]), Files.getLastModifiedTime(Path.of(args[1]))) ? 1 : 0);
    }

    /** Whether a source of this Maven module, or of a module inside it, was added, changed or deleted. */
    static boolean existSince(Path module, FileTime built) throws IOException {
        for (Path child : Folders.children(module)) {
            boolean isChanged = switch (child.getFileName().toString()) {
                case "pom.xml", ".mvn", "src" -> hasNewer(child, built);
                default -> Files.exists(child.resolve("pom.xml")) && existSince(child, built);
            };
            if (isChanged) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasNewer(Path path, FileTime built) throws IOException {
        if (path.endsWith(TESTS)) {
            return false;
        }
        // A folder's time reveals a deleted file.
        if (Files.getLastModifiedTime(path).compareTo(built) > 0) {
            return true;
        }
        for (Path child : Folders.children(path)) {
            if (hasNewer(child, built)) {
                return true;
            }
        }
        return false;
    }
}
