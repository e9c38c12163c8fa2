package io.e3fx.app.keys.tree;

import io.e3fx.app.session.EventOrder;
import io.e3fx.app.ui.Background;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyAccess.Lookup;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import javafx.util.Subscription;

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
        Lookup list(TreePath directory, Listing listing) throws EtcdException, InterruptedException;
    }

    record Progress(int children, long bytes) {}

    /**
     * The result of reading a directory.
     *
     * @param children its entries, if it was found
     * @param later the changes that it lacks, oldest first
     * @param isBehind whether it may lack further changes, because its member lags
     */
    record Loaded(Lookup lookup, Children children, boolean isTooMany, List<KeyTree.Change> later, boolean isBehind) {}

    /** The rows that have arrived so far, and the changes that they may lack. */
    record FirstRows(Children children, List<KeyTree.Change> later) {}

    private final Reader reader;
    private final Background background;
    private final EventOrder<KeyTree.Change> order;
    private final BiConsumer<TreePath, FirstRows> progressed;
    private final BiConsumer<TreePath, Loaded> done;
    private final BiConsumer<TreePath, EtcdException> failed;
    private final Map<TreePath, Progress> progress = new HashMap<>();
    private final Map<TreePath, Subscription> running = new HashMap<>();
    private final Map<TreePath, Collector> collectors = new HashMap<>();
    private final Deque<TreePath> waiting = new ArrayDeque<>();

    DirectoryLoads(
            Reader reader,
            Background background,
            EventOrder<KeyTree.Change> order,
            BiConsumer<TreePath, FirstRows> progressed,
            BiConsumer<TreePath, Loaded> done,
            BiConsumer<TreePath, EtcdException> failed) {
        this.reader = reader;
        this.background = background;
        this.order = order;
        this.progressed = progressed;
        this.done = done;
        this.failed = failed;
    }

    /** Puts the directory at the front of the queue. */
    void enqueueFirst(TreePath directory) {
        if (!running.containsKey(directory)) {
            waiting.remove(directory);
            waiting.addFirst(directory);
            progress.put(directory, new Progress(0, 0));
            startWaiting();
        }
    }

    /** Puts the directories at the end of the queue. */
    void enqueueLast(Set<TreePath> directories) {
        for (TreePath directory : directories) {
            if (progress.putIfAbsent(directory, new Progress(0, 0)) == null) {
                waiting.addLast(directory);
            }
        }
        startWaiting();
    }

    /**
     * Cancels and repeats the in-flight reads after the key source has changed. Reads from the old source could
     * otherwise run until their timeout.
     */
    void restart() {
        running.forEach((directory, task) -> {
            task.unsubscribe();
            waiting.addFirst(directory);
        });
        running.clear();
        collectors.values().forEach(collector -> collector.changes.end());
        collectors.clear();
        startWaiting();
    }

    /** Cancels the read; returns false if none was queued or in flight. */
    boolean cancel(TreePath directory) {
        boolean was = progress.remove(directory) != null;
        waiting.remove(directory);
        Optional.ofNullable(collectors.remove(directory)).ifPresent(collector -> collector.changes.end());
        Subscription task = running.remove(directory);
        if (task != null) {
            task.unsubscribe();
        }
        startWaiting();
        return was;
    }

    void cancelAll() {
        waiting.clear();
        List.copyOf(progress.keySet()).forEach(this::cancel);
    }

    /** The progress of the read, if one is queued or in flight. */
    Optional<Progress> progress(TreePath directory) {
        return Optional.ofNullable(progress.get(directory));
    }

    /** Whether any queued or running directory read has not reported any rows yet. */
    boolean awaitsFirstRows() {
        return progress.values().stream().anyMatch(read -> read.children() == 0);
    }

    private void startWaiting() {
        while (running.size() < MAX_IN_FLIGHT && !waiting.isEmpty()) {
            TreePath directory = waiting.removeFirst();
            Collector collector = new Collector(directory);
            collectors.put(directory, collector);
            running.put(directory, Subscription.EMPTY);
            Subscription task = background.request(
                    collector::read,
                    lookup -> finished(collector, () -> done.accept(directory, collector.result(lookup))),
                    failure -> finished(collector, () -> failed.accept(directory, failure)));
            running.computeIfPresent(directory, (_, _) -> task);
        }
    }

    private void finished(Collector collector, Runnable report) {
        TreePath directory = collector.directory;
        running.remove(directory);
        collectors.remove(directory);
        collector.changes.end();
        if (collector.changes.hasGap()) {
            waiting.addFirst(directory);
        } else {
            progress.remove(directory);
            report.run();
        }
        startWaiting();
    }

    /** Collects the children of one directory. Confined to the thread that reads. */
    private final class Collector implements Listing {
        private final TreePath directory;

        /** Unlike the other fields, this one is confined to the FX thread. */
        private final EventOrder<KeyTree.Change>.Read changes;

        private int reported;
        private Children.Builder entries = new Children.Builder();
        private Children all = Children.none();
        private boolean isTooMany;
        private long lastNanos = background.scheduler().nanoTime();

        Collector(TreePath directory) {
            this.directory = directory;
            changes = order.begin(directory);
        }

        Lookup read() throws EtcdException, InterruptedException {
            Lookup lookup = reader.list(directory, this);
            all = entries.build();
            return lookup;
        }

        /** Call it on the FX thread, once {@link #read} has returned. */
        Loaded result(Lookup lookup) {
            long revision = lookup.revision();
            return new Loaded(lookup, all, isTooMany, changes.after(revision), changes.isBehind(revision));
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
            long now = background.scheduler().nanoTime();
            if (now - lastNanos < PROGRESS_NANOS && (reported > 0 || entries.size() < FIRST_ROWS)) {
                return;
            }
            lastNanos = now;
            boolean hasGrown = entries.size() > (reported < MANY_ROWS ? reported : 2 * reported);
            Children rows = hasGrown ? entries.build() : Children.none();
            reported = Math.max(reported, rows.size());
            Progress here = new Progress(entries.size(), bytes);
            background.mailbox().post(() -> {
                if (equals(collectors.get(directory))) {
                    progress.put(directory, here);
                    Children usable = changes.hasGap() ? Children.none() : rows;
                    progressed.accept(
                            directory, new FirstRows(usable, usable.isEmpty() ? List.of() : changes.sinceStart()));
                }
            });
        }
    }
}
