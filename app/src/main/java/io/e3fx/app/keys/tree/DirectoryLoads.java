package io.e3fx.app.keys.tree;

import io.e3fx.app.ui.Background;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyAccess.Lookup;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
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

    /**
     * Identifies which child of a listed directory is affected by a change. {@code isDirect} is true if the child
     * itself changed, and false if a key below it did.
     */
    private record Affected(TreePath child, boolean isDirect) {}

    /** Reads a directory as {@link KeyAccess#list} does. */
    interface Reader {
        Lookup list(TreePath directory, Listing listing) throws EtcdException, InterruptedException;
    }

    record Progress(int children, long bytes) {}

    /**
     * The result of reading a directory.
     *
     * @param children its entries, if it was found
     */
    record Loaded(Lookup lookup, Children children, boolean isTooMany) {}

    private final Reader reader;
    private final Background background;
    private final BiConsumer<TreePath, Children> progressed;
    private final BiConsumer<TreePath, Loaded> done;
    private final BiConsumer<TreePath, EtcdException> failed;
    private final Map<TreePath, Progress> progress = new HashMap<>();
    private final Map<TreePath, Subscription> running = new HashMap<>();
    private final Map<TreePath, Collector> collectors = new HashMap<>();
    private final Deque<TreePath> waiting = new ArrayDeque<>();

    /**
     * The directories that were being read when the watch missed events. The results may lack those changes, so they
     * must be discarded.
     */
    private final Set<TreePath> stale = new HashSet<>();

    DirectoryLoads(
            Reader reader,
            Background background,
            BiConsumer<TreePath, Children> progressed,
            BiConsumer<TreePath, Loaded> done,
            BiConsumer<TreePath, EtcdException> failed) {
        this.reader = reader;
        this.background = background;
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

    /** Marks the in-flight reads as stale, so that they are repeated when they finish. */
    void markStale() {
        stale.addAll(running.keySet());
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
        collectors.clear();
        stale.clear();
        startWaiting();
    }

    /** Cancels the read; returns false if none was queued or in flight. */
    boolean cancel(TreePath directory) {
        boolean was = progress.remove(directory) != null;
        waiting.remove(directory);
        stale.remove(directory);
        collectors.remove(directory);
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

    /**
     * Saves a change for the directory listings in flight. They may have been read before the change, so it must be
     * applied to them when they arrive. Only the latest change to each child of a directory is kept.
     */
    void retain(KeyTree.Change change) {
        collectors.forEach((directory, collector) -> {
            if (!change.key().equals(directory) && change.key().isAtOrBelow(directory)) {
                TreePath child = change.key().ancestorDirectlyBelow(directory);
                boolean isDirect = child.equals(change.key());
                if (isDirect || !change.isRemoval()) {
                    collector.retained.putLast(new Affected(child, isDirect), change);
                }
            }
        });
    }

    /** Returns the changes saved by {@link #retain}, oldest first. Call only from the read's callbacks. */
    Collection<KeyTree.Change> retained(TreePath directory) {
        return Objects.requireNonNull(collectors.get(directory)).retained.values();
    }

    private void startWaiting() {
        while (running.size() < MAX_IN_FLIGHT && !waiting.isEmpty()) {
            TreePath directory = waiting.removeFirst();
            Collector collector = new Collector(directory);
            collectors.put(directory, collector);
            running.put(directory, Subscription.EMPTY);
            Subscription task = background.request(
                    collector::read,
                    loaded -> finished(directory, () -> done.accept(directory, loaded)),
                    failure -> finished(directory, () -> failed.accept(directory, failure)));
            running.computeIfPresent(directory, (_, _) -> task);
        }
    }

    private void finished(TreePath directory, Runnable report) {
        running.remove(directory);
        if (stale.remove(directory)) {
            waiting.addFirst(directory);
        } else {
            progress.remove(directory);
            report.run();
        }
        collectors.keySet().retainAll(running.keySet());
        startWaiting();
    }

    /** Collects the children of one directory. Confined to the thread that reads. */
    private final class Collector implements Listing {
        private final TreePath directory;

        /** The changes to replay onto this listing. Unlike the other fields, this map is confined to the FX thread. */
        private final SequencedMap<Affected, KeyTree.Change> retained = new LinkedHashMap<>();

        private int reported;
        private Children.Builder entries = new Children.Builder();
        private boolean isTooMany;
        private long lastNanos = background.scheduler().nanoTime();

        Collector(TreePath directory) {
            this.directory = directory;
        }

        Loaded read() throws EtcdException, InterruptedException {
            Lookup result = reader.list(directory, this);
            return new Loaded(result, entries.build(), isTooMany);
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
                    progressed.accept(directory, stale.contains(directory) ? Children.none() : rows);
                }
            });
        }
    }
}
