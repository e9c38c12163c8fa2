package io.e3fx.client.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.Scan;

/** A sink that also receives the directories of a v2 store. A v3 scan reports no directories. */
public interface TreeSink extends Scan.Sink<KeyRow> {
    /** Information about a v2 directory that the scanned keys do not show. */
    enum Omission {
        EMPTY_DIRECTORY,
        DIRECTORY_TTL,
        /** A directory was deleted after it was reported, before its contents were read. */
        DELETED
    }

    /**
     * Receives a v2 directory, so that a copy can recreate it. A subdirectory arrives before its contents. A directory
     * in {@link Walk#paths} arrives after its children.
     */
    default void directory(DirectoryNode directory) throws EtcdException {}

    /** Receives information about the directory at this path that the scanned keys do not show. */
    default void omitted(TreePath path, Omission omission) {}
}
