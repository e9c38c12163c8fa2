package io.e3fx.app.keys.tree;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.live.Read;
import io.e3fx.app.keys.live.Reads;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Refreshes the visible rows of v3 directories. It reads only the names around those rows, so the cost does not depend
 * on the size of a directory. Confined to the FX thread.
 */
final class RowPoll {

    /** A window ends with the page in which it reaches this many rows. One page is normally enough. */
    private static final int WINDOW_ROWS = 40;

    /** If more rows than this have changed, the directory is reloaded, which is faster than updating each. */
    private static final int MAX_CHANGED_ROWS = 2_000;

    private final Supplier<KeyTree> tree;
    private final TreeLoader loader;
    private final Reads reads;
    private Runnable next = () -> {};

    RowPoll(LiveReads live, Supplier<KeyTree> tree, TreeLoader loader) {
        this.tree = tree;
        this.loader = loader;
        reads = live.reads(Reads.Kind.SHOWN);
    }

    /** Refreshes these rows and the first rows of these directories, after the poll that is in flight. */
    void start(List<TreePath> directories, List<TreeEntry> rows) {
        if (reads.isBusy()) {
            next = () -> start(directories, rows);
            return;
        }
        Map<TreePath, NavigableSet<Bytes>> starts = new HashMap<>();
        directories.forEach(directory ->
                starts.computeIfAbsent(directory, _ -> new TreeSet<>()).add(Bytes.EMPTY));
        rows.forEach(row -> starts.computeIfAbsent(row.key().parent(), _ -> new TreeSet<>())
                .add(row.key().bytes()));
        starts.keySet().removeIf(directory -> tree.get().directory(directory).isEmpty());
        next = () -> {};
        reads.add(new Read<>(
                TreePath.ROOT,
                (keys, _) -> read(keys, starts),
                response -> {
                    response.value().forEach(window -> apply(window, response.later()));
                    next.run();
                },
                _ -> {
                    starts.keySet().forEach(directory -> loader.polled(directory, false));
                    next.run();
                }));
    }

    void cancel() {
        reads.cancelAll();
    }

    private static Read.Result<List<Window>> read(KeyAccess keys, Map<TreePath, NavigableSet<Bytes>> starts)
            throws EtcdException, InterruptedException {
        List<Window> windows = new ArrayList<>();
        for (Map.Entry<TreePath, NavigableSet<Bytes>> directory : starts.entrySet()) {
            Bytes first = directory.getValue().first();
            while (first != null) {
                Window window = new Window(directory.getKey(), first);
                KeyAccess.Lookup lookup = keys.list(window.directory, window);
                window.revision = lookup.revision();
                window.hasKeys = lookup.node().orElse(null) instanceof DirectoryNode;
                windows.add(window);
                first = window.isFull() ? directory.getValue().higher(window.lastKey()) : null;
            }
        }
        return new Read.Result<>(windows, windows.isEmpty() ? 0 : windows.getFirst().revision);
    }

    private void apply(Window window, List<Event> events) {
        List<Event> later = events.stream()
                .filter(event -> event.revision() > window.revision)
                .toList();
        tree.get().directory(window.directory).ifPresent(loaded -> apply(window, loaded.children(), later));
    }

    private void apply(Window window, Children shown, List<Event> later) {
        List<TreePath> gone = new ArrayList<>();
        shown.forEachWhile(
                TreePath.of(window.first, window.directory.separator()),
                row -> window.reaches(row.key().bytes()) && gone.size() <= MAX_CHANGED_ROWS,
                row -> {
                    if (window.covers(row) && !window.rows.containsKey(row.key())) {
                        gone.add(row.key());
                    }
                });
        List<TreeEntry> changed = window.rows.values().stream()
                .filter(row -> shown.find(row.key())
                        .map(old -> window.covers(old) && differs(old, row))
                        .orElse(true))
                .toList();
        if (!window.hasKeys || gone.size() + changed.size() > MAX_CHANGED_ROWS) {
            loader.reload(window.directory);
            return;
        }
        Map<TreePath, Optional<TreeEntry>> rows = new HashMap<>();
        gone.forEach(key -> rows.put(key, Optional.empty()));
        changed.forEach(row -> rows.put(row.key(), Optional.of(row)));
        loader.reread(rows, window.revision, later);
        loader.polled(window.directory, true);
    }

    /** A key with an unchanged revision keeps its row, which may show it as a directory because of its value. */
    private static boolean differs(TreeEntry old, TreeEntry listed) {
        return listed.isDirectory() ? !old.isDirectory() : old.modRevision() != listed.modRevision();
    }

    /** Consecutive children of a directory. Filled by the reading thread, then passed to the FX thread. */
    private static final class Window implements Listing {
        private final TreePath directory;
        private final Bytes first;
        private final NavigableMap<TreePath, TreeEntry> rows = new TreeMap<>();
        private long revision;
        private boolean hasKeys;

        Window(TreePath directory, Bytes first) {
            this.directory = directory;
            this.first = first;
        }

        Bytes lastKey() {
            Bytes last = rows.lastKey().bytes();
            return last.compareTo(first) > 0 ? last : first;
        }

        boolean reaches(Bytes key) {
            return !isFull() || key.compareTo(lastKey()) <= 0;
        }

        /** Whether the read would have found this row, if it still exists. */
        boolean covers(TreeEntry row) {
            return reaches(row.isDirectory() ? row.key().prefix() : row.key().bytes());
        }

        @Override
        public void begin() {
            rows.clear();
        }

        @Override
        public void child(KeyNode child) {
            rows.put(child.path(), TreeEntry.of(child));
        }

        @Override
        public boolean wantsValues() {
            return false;
        }

        @Override
        public Bytes firstKey() {
            return first;
        }

        @Override
        public boolean isFull() {
            return rows.size() >= WINDOW_ROWS;
        }

        @Override
        public boolean isBackground() {
            return true;
        }
    }
}
