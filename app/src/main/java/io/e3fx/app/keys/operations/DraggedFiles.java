package io.e3fx.app.keys.operations;

import io.e3fx.app.ui.Background;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.files.TemporaryPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.util.Subscription;

/**
 * Provides dragged keys as files. The keys are read into memory when a drag begins, and written to a private temporary
 * folder only when the drag leaves the window. The files remain until the page is closed, because the receiving program
 * may read them later. Confined to the FX thread.
 */
final class DraggedFiles implements AutoCloseable {

    /** The files of one drag. Thread-safe. */
    private static final class Drag {
        private final Set<TreePath> keys;
        private final OutgoingFiles files;
        private final TemporaryPath folder;
        private boolean isDeleted;

        Drag(Set<TreePath> keys, OutgoingFiles files, TemporaryPath folder) {
            this.folder = folder;
            this.keys = keys;
            this.files = files;
        }

        /** Writes the files, and returns the error if that fails. */
        synchronized Optional<IOException> write() {
            try {
                if (!isDeleted) {
                    folder.createFolder();
                    files.write();
                }
                return Optional.empty();
            } catch (IOException e) {
                // Delete what was written, so that the receiving program does not get an incomplete set of files.
                delete();
                return Optional.of(e);
            }
        }

        synchronized void delete() {
            isDeleted = true;
            DraggedFiles.delete(folder);
        }
    }

    private final KeyAccess keys;
    private final Background background;
    private final Path temporary;
    private final Consumer<IOException> failed;

    /** The folders of earlier drags. */
    private final List<TemporaryPath> delivered = new ArrayList<>();

    private Optional<Drag> current = Optional.empty();
    private boolean isWritten;
    private Subscription reading = Subscription.EMPTY;
    private boolean isReading;

    /**
     * Creates an instance without performing any I/O.
     *
     * @param temporary the folder for temporary files
     * @param failed notified when files cannot be written
     */
    DraggedFiles(KeyAccess keys, Background background, Path temporary, Consumer<IOException> failed) {
        this.keys = keys;
        this.background = background;
        this.temporary = temporary;
        this.failed = failed;
    }

    /** Begins to read these keys for a new drag. */
    void prepare(List<TreePath> wanted) {
        reading.unsubscribe();
        release(false);
        isReading = true;
        TemporaryPath folder = TemporaryPath.in(temporary, "drag");
        List<TreePath> paths = List.copyOf(wanted);
        reading = background.request(
                () -> OutgoingFiles.read(keys, paths, folder.path()),
                files -> {
                    current = files.map(read -> new Drag(Set.copyOf(paths), read, folder));
                    isReading = false;
                },
                _ -> isReading = false);
    }

    boolean isReading() {
        return isReading;
    }

    /** Returns the paths that {@link #write} will use for these keys; empty until the keys have been read. */
    List<Path> paths(List<TreePath> wanted) {
        return current.filter(drag -> drag.keys.equals(Set.copyOf(wanted)))
                .map(drag -> drag.files.roots())
                .orElse(List.of());
    }

    /** Starts writing the files of the current drag. Repeated calls have no effect. */
    void write() {
        if (current.isPresent() && !isWritten) {
            isWritten = true;
            background.run(current.get()::write, failure -> failure.ifPresent(failed));
        }
    }

    /**
     * Ends the current drag. Its files are deleted now if {@code areUnused} is set, and otherwise by {@link #close}.
     */
    void release(boolean areUnused) {
        if (current.isPresent() && isWritten) {
            if (areUnused) {
                background.execute(current.get()::delete);
            } else {
                delivered.add(current.get().folder);
            }
        }
        current = Optional.empty();
        isWritten = false;
    }

    @Override
    public void close() {
        reading.unsubscribe();
        release(true);
        for (TemporaryPath folder : delivered) {
            background.execute(() -> delete(folder));
        }
    }

    private static void delete(TemporaryPath folder) {
        try {
            folder.close();
        } catch (IOException _) {
            // The next start of the app deletes the files.
        }
    }
}
