package io.e3fx.app.session;

import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.SubtreeListing;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Reads all that is below a directory and keeps nothing of it, however much it is: page by page where the API can do that, or
 * else one directory after the other. Hidden keys of the v2 API are not listed. Thread-safe.
 */
public final class KeyScan {

    /** How the reading ended. Immutable. */
    public sealed interface Result {
        /**
         * All was read.
         *
         * @param refusedCount how many directories the user may not see
         */
        record Done(int refusedCount) implements Result {}

        /** The rest could not be read. */
        record Failed(Problem problem) implements Result {}
    }

    private final KeyAccess keys;
    private final Optional<SubtreeListing> pages;

    /**
     * Reads in one of two ways.
     *
     * @param pages absent where the API has none
     */
    public KeyScan(KeyAccess keys, Optional<SubtreeListing> pages) {
        this.keys = keys;
        this.pages = pages;
    }

    /**
     * Reads; waits for the answers. Interruption ends it, and so does an exception of the listing, which comes out.
     *
     * @param listing told all keys and directories; some of them come twice when a member fails
     */
    public Result read(Key directory, Listing listing) throws InterruptedException {
        return pages.isPresent() ? readPages(pages.get(), directory, listing) : readDirectories(directory, listing);
    }

    /** Reads the same keys for an export. */
    public SelectionReader selections() {
        return new SelectionReader(keys, pages);
    }

    /** Reads single keys and leases. */
    public KeyAccess keys() {
        return keys;
    }

    private static Result readPages(SubtreeListing pages, Key directory, Listing listing) throws InterruptedException {
        try {
            pages.listAll(directory, listing);
            return new Result.Done(0);
        } catch (EtcdException failure) {
            return new Result.Failed(Problem.of(failure));
        }
    }

    private Result readDirectories(Key directory, Listing listing) throws InterruptedException {
        listing.begin();
        Deque<Key> unread = new ArrayDeque<>();
        unread.push(directory);
        int refusedCount = 0;
        while (!unread.isEmpty()) {
            Inside inside = new Inside(listing, new ArrayList<>());
            ReadResult result = keys.list(unread.pop(), inside);
            inside.directories().reversed().forEach(unread::push);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (result instanceof ReadResult.Failed(Problem problem)) {
                boolean isRefused = problem instanceof Problem.Refused(var error) && error.is(ErrorCode.UNAUTHORIZED);
                if (!isRefused) {
                    return new Result.Failed(problem);
                }
                refusedCount++;
            }
        }
        return new Result.Done(refusedCount);
    }

    /**
     * Hands over what is in a directory.
     *
     * @param directories those that are in it
     */
    private record Inside(Listing all, List<Key> directories) implements Listing {

        @Override
        public void begin() {
            directories.clear();
        }

        @Override
        public void child(KeyNode child) {
            all.child(child);
            if (child.isDirectory()) {
                directories.add(child.key());
            }
        }

        @Override
        public boolean wantsValues() {
            return all.wantsValues();
        }

        @Override
        public void received(long bytes) {
            all.received(bytes);
        }
    }
}
