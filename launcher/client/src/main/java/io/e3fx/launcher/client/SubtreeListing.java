package io.e3fx.launcher.client;

import java.util.List;

/**
 * Reads the keys below a directory page by page, whichever directories they are in. A {@linkplain KeyNode#isDirectoryMarker
 * directory marker} is an ordinary key. Thread-safe; blocks as {@link ClusterClient} does.
 */
public interface SubtreeListing {

    /**
     * Hands over all keys below a directory, and each directory before what is in it, as they were at one moment; when the
     * cluster compacts that moment meanwhile, the rest is newer.
     */
    void listAll(Key directory, Listing listing) throws EtcdException, InterruptedException;

    /**
     * The same for a key or a directory, including the key that has the directory's name.
     *
     * @throws RefusedException with {@link ErrorCode#KEY_NOT_FOUND} if there is no such key and none below it
     */
    void listWhole(Key path, Listing listing) throws EtcdException, InterruptedException;

    /** The ranges that the user's roles do not allow to be read, in order. */
    List<KeyRange> unreadable() throws EtcdException, InterruptedException;

    /**
     * Hands over the selected keys and all keys below the selected directories, but no directories.
     *
     * @return the revision at which all of them were read
     * @throws RefusedException with {@link ErrorCode#EVENT_INDEX_CLEARED} if that revision is compacted meanwhile, or {@link
     *     ErrorCode#KEY_NOT_FOUND} if a selected key does not exist
     */
    long listAtOneRevision(List<Key> selection, Listing listing) throws EtcdException, InterruptedException;
}
