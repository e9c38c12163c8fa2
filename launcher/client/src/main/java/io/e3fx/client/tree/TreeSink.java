package io.e3fx.client.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Scan;

/** A sink that also wants the directories of a store that has them. A v3 scan reports none. */
public interface TreeSink extends Scan.Sink {
    /** What the v2 adapter cannot express as entries. */
    enum Omission {
        EMPTY_DIRECTORY,
        DIRECTORY_TTL,
        /** A directory was deleted after it was reported, before its contents were read. */
        DELETED
    }

    /**
     * Receives a directory that v2 stores, so that a copy can keep it. A subdirectory comes before its contents, and a
     * path of the scan after its children.
     */
    default void directory(DirectoryNode directory) throws EtcdException {}

    /** Reports something at a path that the entries do not convey. */
    default void omitted(Key path, Omission omission) {}
}
