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
 * Streams a subtree of any size without retaining it: page by page if the API supports that, otherwise one directory at
 * a time. Hidden v2 keys are not listed. Thread-safe.
 */
public final class KeyScan {

    /** The result of a scan. Immutable. */
    public sealed interface Result {
        /**
         * The scan completed.
         *
         * @param refusedCount the number of directories that the user may not read
         */
        record Done(int refusedCount) implements Result {}

        /** The scan failed before reaching the end. */
        record Failed(Problem problem) implements Result {}
    }

    private final KeyAccess keys;
    private final Optional<SubtreeListing> pages;

    /**
     * Creates a scanner.
     *
     * @param pages absent if the API does not support paging
     */
    public KeyScan(KeyAccess keys, Optional<SubtreeListing> pages) {
        this.keys = keys;
        this.pages = pages;
    }

    /**
     * Scans a directory. Blocks until done or interrupted. An exception thrown by the listing aborts the scan and
     * propagates.
     *
     * @param listing receives all keys and directories, possibly with duplicates if a member fails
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

    /** Forwards the children of a directory and collects its subdirectories. */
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
