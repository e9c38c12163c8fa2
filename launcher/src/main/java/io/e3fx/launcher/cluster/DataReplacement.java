package io.e3fx.launcher.cluster;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import io.e3fx.files.Revisions;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Replaces all data of a stopped cluster, so that a failure or a kill leaves either the old data or the new. The new files
 * are in one folder, whose name says how far the replacement has come. The caller holds the {@link OwnerLock}.
 */
record DataReplacement(ClusterFiles files) {

    /** The new files are incomplete, and the old data counts. */
    private static final String STAGED = "fresh.tmp";

    /** The new files count, and the old data is being deleted. */
    private static final String COMMITTED = "fresh";

    /** The old data is gone, and the new files are being moved into its place. */
    private static final String CLEARED = "fresh.cleared";

    /** Returns where to write the new files. */
    ClusterFiles stage() throws IOException {
        return new ClusterFiles(Files.createDirectory(folder(STAGED)));
    }

    /** Deletes the old data, and puts the staged files in its place. */
    void commit() throws IOException {
        advance(STAGED, COMMITTED);
        finish();
    }

    /** Deletes the data, and leaves only its {@link InitialRevisions}. Also works on a full disk. */
    void clear() throws IOException {
        Revisions revisions = InitialRevisions.afterReset(files);
        try {
            InitialRevisions.save(revisions, stage());
            advance(STAGED, COMMITTED);
        } catch (IOException _) {
            // There is no space for a folder, and deleting the data is how the user gets some.
            deleteData();
            InitialRevisions.save(revisions, files);
        }
        finish();
    }

    /** Completes a replacement that was committed, and discards one that was not. */
    void finish() throws IOException {
        Folders.delete(folder(STAGED));
        try {
            replaceWithCommitted();
        } catch (IOException e) {
            throw new IOException(
                    ClusterException.reason(e) + "; the reset is unfinished, and the next start will complete it", e);
        }
    }

    private void replaceWithCommitted() throws IOException {
        if (Files.isDirectory(folder(COMMITTED))) {
            deleteData();
            advance(COMMITTED, CLEARED);
        }
        if (Files.isDirectory(folder(CLEARED))) {
            for (Path file : children(folder(CLEARED))) {
                AtomicFile.rename(file, files.folder().resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
            }
            AtomicFile.sync(files.folder());
            Files.delete(folder(CLEARED));
        }
    }

    private void deleteData() throws IOException {
        Set<Path> kept = new HashSet<>(List.of(files.lock(), folder(COMMITTED)));
        if (files.isReadable()) {
            kept.addAll(files.configuration());
        }
        for (Path child : children(files.folder())) {
            if (!kept.contains(child)) {
                Folders.delete(child);
            }
        }
    }

    private void advance(String from, String to) throws IOException {
        AtomicFile.rename(folder(from), folder(to), StandardCopyOption.ATOMIC_MOVE);
        AtomicFile.sync(files.folder());
    }

    private Path folder(String name) {
        return files.folder().resolve(name);
    }

    static List<Path> children(Path folder) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            return children.toList();
        }
    }
}
