package io.e3fx.launcher.client;

import java.util.List;

/**
 * Reads the keys below a directory page by page, whichever directories they are in. A {@linkplain KeyNode#isDirectoryMarker
 * directory marker} is an ordinary key. Thread-safe; blocks as {@link ClusterClient} does.
 */
public interface SubtreeListing {

    /**
     * Streams all keys below a directory at one revision, with each directory before its contents. If that revision is
     * compacted meanwhile, the remaining keys come from a newer one.
     */
    void listAll(Key directory, Listing listing) throws EtcdException, InterruptedException;

    /**
     * Streams a key or a subtree, including the key that has the directory's name.
     *
     * @throws RefusedException with {@link ErrorCode#KEY_NOT_FOUND} if there is no such key and none below it
     */
    void listWhole(Key path, Listing listing) throws EtcdException, InterruptedException;

    /** The ranges that the user's roles do not allow to be read, in order. */
    List<KeyRange> unreadable() throws EtcdException, InterruptedException;

    /**
     * Streams the selected keys and all keys below the selected directories, but no directories.
     *
     * @return the revision at which all of them were read
     * @throws RefusedException with {@link ErrorCode#EVENT_INDEX_CLEARED} if that revision is compacted meanwhile, or
     *     {@link ErrorCode#KEY_NOT_FOUND} if a selected key does not exist
     */
    long listAtOneRevision(List<Key> selection, Listing listing) throws EtcdException, InterruptedException;
}
