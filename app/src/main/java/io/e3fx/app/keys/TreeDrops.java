package io.e3fx.app.keys;

import io.e3fx.launcher.client.Key;
import java.nio.file.Path;
import java.util.List;

/** Does what was dropped or pasted into the tree, after showing what that means. Confined to the FX thread. */
public interface TreeDrops {

    /** Whether the originals go. */
    enum Kind {
        MOVE,
        COPY
    }

    /** Moves or copies keys and directories into a directory. */
    void transfer(List<Key> keys, Key directory, Kind kind);

    /** Makes keys of files in a directory. */
    void files(List<Path> files, Key directory);

    /** Begins to read these into memory, in case they are dragged out of the window as files. */
    void prepareFiles(List<Key> keys);

    /** Whether they are still being read. */
    boolean isPreparingFiles();

    /** The paths that the files of these will have; empty unless they have been read. */
    List<Path> preparedFiles(List<Key> keys);

    /** Begins to write the prepared files, because the drag has left the window. */
    void writeFiles();

    /**
     * Ends the drag of the prepared files.
     *
     * @param areUnused whether no other program can have received them
     */
    void releaseFiles(boolean areUnused);
}
