package io.e3fx.launcher.client;

/**
 * Reads the keys below a directory page by page, whichever directories they are in. Thread-safe; blocks as {@link
 * ClusterClient} does.
 */
public interface SubtreeListing {

    /**
     * Hands over all keys below a directory, and each directory before what is in it, as they were at one moment; when the
     * cluster compacts that moment meanwhile, the rest is newer.
     *
     * @return whether there is anything
     */
    boolean listAll(Key directory, Listing listing) throws EtcdException, InterruptedException;
}
