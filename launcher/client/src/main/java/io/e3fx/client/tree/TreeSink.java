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
     * Receives a v2 directory, so that a copy can recreate it. A directory normally arrives before its contents. The
     * walk's starting directories ({@link Walk#paths}) are the exception: they arrive after their children.
     */
    default void directory(DirectoryNode directory) throws EtcdException {}

    /** Receives the index at which a member has listed a v2 directory. The member may lag. */
    default void listedAt(long index) {}

    /** Whether to report this v2 subdirectory and read its contents. */
    default boolean wantsDirectory(TreePath path) {
        return true;
    }

    /**
     * Receives information about a directory that cannot be derived from the scanned keys, for example that the
     * directory is empty.
     */
    default void omitted(TreePath path, Omission omission) {}
}
