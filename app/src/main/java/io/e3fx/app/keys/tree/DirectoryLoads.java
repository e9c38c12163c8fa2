package io.e3fx.app.keys.tree;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.live.Read;
import io.e3fx.app.keys.live.Reads;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyAccess.Lookup;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Streams directory listings in the background, a few at a time, with progress reports and cancellation. Confined to
 * the FX thread.
 */
public final class DirectoryLoads {

    /** Limits concurrent reads, to spare the cluster for its other clients. */
    static final int MAX_IN_FLIGHT = 4;

    /**
     * The maximum number of children of a directory that the tree shows. A larger directory is not shown, because two
     * million entries take 100 MB, or several times that with long names or with previews.
     */
    public static final int MAX_CHILDREN = 2_000_000;

    private static final long PROGRESS_NANOS = 100_000_000;

    /** The first rows of a listing are reported as soon as this many have arrived, which is enough to fill a screen. */
    private static final int FIRST_ROWS = 50;

    /**
     * A progress report of a listing may have to sort all rows read so far. To limit that cost, a listing with at least this
     * many rows reports progress only when its size has doubled.
     */
    private static final int MANY_ROWS = 10_000;

    /** Reads a directory as {@link KeyAccess#list} does. */
    interface Reader {
        Lookup list(KeyAccess keys, TreePath directory, Listing listing) throws EtcdException, InterruptedException;
    }

    record Progress(int children, long bytes) {
        static final Progress NONE = new Progress(0, 0);
    }

    /** A directory, and its entries if it was found. */
    record Loaded(Lookup lookup, Children children, boolean isTooMany) {}

    /** Shows the listings. */
    interface Receiver {
        /** Receives the rows that have arrived so far, and the changes that they may lack. */
        void progressed(TreePath directory, Children rows, List<Event> later);

        void loaded(TreePath directory, Read.Response<Loaded> response);

        void failed(TreePath directory, EtcdException failure);
    }

    private final Reader reader;
    private final Receiver receiver;
    private final Reads reads;
    private final Scheduler clock;
    private final Map<TreePath, Progress> progress = new HashMap<>();

    DirectoryLoads(LiveReads live, Reader reader, Receiver receiver) {
        this.reader = reader;
        this.receiver = receiver;
        reads = live.reads(Reads.Kind.SHOWN, MAX_IN_FLIGHT);
        clock = live.background().scheduler();
    }

    /** Puts the directory at the front of the queue. */
    void enqueueFirst(TreePath directory) {
        reads.addFirst(listing(directory));
    }

    /** Puts the directories at the end of the queue. */
    void enqueueLast(Set<TreePath> directories) {
        directories.forEach(directory -> reads.add(listing(directory)));
    }

    /** Cancels the read; returns false if none was queued or in flight. */
    boolean cancel(TreePath directory) {
        boolean was = reads.has(directory);
        progress.remove(directory);
        reads.cancel(directory);
        return was;
    }

    void cancelAll() {
        progress.clear();
        reads.cancelAll();
    }

    /** The progress of the read, if one is queued or in flight. */
    Optional<Progress> progress(TreePath directory) {
        return reads.has(directory) ? Optional.of(progress.getOrDefault(directory, Progress.NONE)) : Optional.empty();
    }

    /** Whether any queued or running directory read has not reported any rows yet. */
    boolean awaitsFirstRows() {
        return reads.scopes()
                .anyMatch(directory ->
                        progress.getOrDefault(directory, Progress.NONE).children() == 0);
    }

    private Read<Loaded> listing(TreePath directory) {
        return new Read<>(
                directory,
                (keys, reports) -> new Collector(directory, reports).read(keys),
                response -> {
                    progress.remove(directory);
                    receiver.loaded(directory, response);
                },
                failure -> {
                    progress.remove(directory);
                    receiver.failed(directory, failure.cause());
                });
    }

    /** Collects the children of one directory. Confined to the thread that reads. */
    private final class Collector implements Listing {
        private final TreePath directory;
        private final Read.Progress reports;
        private int reported;
        private Children.Builder entries = new Children.Builder();
        private boolean isTooMany;
        private long lastNanos = clock.nanoTime();

        Collector(TreePath directory, Read.Progress reports) {
            this.directory = directory;
            this.reports = reports;
        }

        Read.Result<Loaded> read(KeyAccess keys) throws EtcdException, InterruptedException {
            Lookup lookup = reader.list(keys, directory, this);
            return new Read.Result<>(new Loaded(lookup, entries.build(), isTooMany), lookup.revision());
        }

        @Override
        public void begin() {
            entries = new Children.Builder();
            isTooMany = false;
        }

        @Override
        public void child(KeyNode child) {
            if (entries.size() < MAX_CHILDREN) {
                entries.add(TreeEntry.of(child));
            } else {
                isTooMany = true;
            }
        }

        @Override
        public boolean wantsValues() {
            return false;
        }

        @Override
        public void received(long bytes) {
            long now = clock.nanoTime();
            if (now - lastNanos < PROGRESS_NANOS && (reported > 0 || entries.size() < FIRST_ROWS)) {
                return;
            }
            lastNanos = now;
            boolean hasGrown = entries.size() > (reported < MANY_ROWS ? reported : 2 * reported);
            Children rows = hasGrown ? entries.build() : Children.none();
            reported = Math.max(reported, rows.size());
            Progress here = new Progress(entries.size(), bytes);
            reports.report(later -> {
                progress.put(directory, here);
                receiver.progressed(directory, rows, later);
            });
        }
    }
}
