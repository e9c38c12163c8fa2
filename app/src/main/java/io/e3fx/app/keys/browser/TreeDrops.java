package io.e3fx.app.keys.browser;

import io.e3fx.client.tree.TreePath;
import java.nio.file.Path;
import java.util.List;

/**
 * Handles drag and drop and pasting in the key tree. The user sees a preview before any key changes. Confined to the FX
 * thread.
 */
public interface TreeDrops {

    enum Kind {
        MOVE,
        COPY
    }

    /** The paths of the selection that commands act on. */
    List<TreePath> selectedPaths();

    /** Moves or copies keys and directories into a directory. */
    void transfer(List<TreePath> keys, TreePath directory, Kind kind);

    /** Imports files as keys into a directory. */
    void files(List<Path> files, TreePath directory);

    /** Starts reading the keys into memory, in case they are dragged out of the window as files. */
    void prepareFiles(List<TreePath> keys);

    /** Whether the dragged keys are still being read. */
    boolean isPreparingFiles();

    /**
     * Returns the paths of the files to which the dragged keys will be written; empty until the keys have been read.
     */
    List<Path> preparedFiles(List<TreePath> keys);

    /** Starts writing the dragged keys to files. Called when the drag leaves the window. */
    void writeFiles();

    /**
     * Releases the files that were prepared for a drag. Called when the drag ends.
     *
     * @param areUnused true if it is certain that no other program received the files
     */
    void releaseFiles(boolean areUnused);
}
