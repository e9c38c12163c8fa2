package io.e3fx.app.keys.search;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.TreeSink;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Caches the key names in one range, so that the next search reads only the names that are not cached. The cache
 * is valid only if every change is passed to {@link #accept}. Thread-safe.
 */
final class NameCache {
    /**
     * The maximum cache size, enough for a million names of 50 bytes. Names that do not fit are read from the cluster
     * on every search.
     */
    static final int MAX_BYTES = 64 << 20;

    static final int MAX_CHANGES = 50_000;
    private static final int HEADER_BYTES = Integer.BYTES + Long.BYTES + 1;

    private final KeyAccess keys;
    private final SearchRange range;
    private final int maxBytes;
    /** The cached names, packed into arrays because an object per name would triple the memory use. */
    private final List<byte[]> pages = new ArrayList<>();
    /** The latest mod revision of each changed key; 0 if it was deleted. */
    private final Map<Bytes, Long> changes = new HashMap<>();

    private Bytes last = Bytes.EMPTY;
    private long bytes;
    private Optional<Scan.Coverage> coverage = Optional.empty();
    /** Identifies the latest scan. Only that scan may add pages, since a cancelled scan may still be running. */
    private int generation;

    NameCache(KeyAccess keys, SearchRange range, int maxBytes) {
        this.keys = keys;
        this.range = range;
        this.maxBytes = maxBytes;
    }

    SearchRange range() {
        return range;
    }

    /** Records a change. Returns false if the cache must be discarded instead. */
    synchronized boolean accept(Event event) {
        boolean keepsNames = event.node() instanceof KeyRow && event.isUpdate();
        if (keys.revisions().isEmpty() && !keepsNames) {
            // In v2, a create or delete invalidates the cache, because it can also create or remove any number of
            // directories.
            return false;
        }
        Bytes name = event.node().path().bytes();
        if (event.node() instanceof KeyRow entry && range.contains(entry.path())) {
            changes.put(name, event.isDelete() ? 0 : entry.modRevision());
        }
        return changes.size() <= MAX_CHANGES;
    }

    /** Passes all key names to the sink, in no particular order and without values. Blocks. */
    Scan.Coverage scan(TreeSink sink) throws EtcdException, InterruptedException {
        return start(sink).run();
    }

    private synchronized Read start(TreeSink sink) {
        if (coverage.isEmpty() && keys.revisions().isEmpty()) {
            // Discard the pages of an unfinished v2 scan, because it cannot be resumed.
            pages.clear();
            bytes = 0;
        }
        generation++;
        return new Read(sink);
    }

    private synchronized void add(int reader, List<KeyNode> nodes) {
        if (reader != generation || nodes.isEmpty()) {
            return;
        }
        int size = nodes.stream()
                .mapToInt(node -> HEADER_BYTES + node.path().bytes().size())
                .sum();
        if (bytes + size > maxBytes) {
            generation++;
            return;
        }
        ByteBuffer page = ByteBuffer.allocate(size);
        for (KeyNode node : nodes) {
            last = node.path().bytes();
            page.putInt(last.size())
                    .put(last.toArray())
                    .putLong(node.modRevision())
                    .put((byte) (node instanceof DirectoryNode ? 1 : 0));
        }
        pages.add(page.array());
        bytes += size;
    }

    private synchronized void complete(int reader, Scan.Coverage seen) {
        if (reader == generation) {
            coverage = Optional.of(seen);
        }
    }

    /** One scan, which works on a copy of the cache's state. */
    private final class Read implements TreeSink {
        private final int id = generation;
        private final List<byte[]> cached = List.copyOf(pages);
        private final Map<Bytes, Long> changed = new HashMap<>(changes);
        private final Bytes after = last;
        private final Optional<Scan.Coverage> known = coverage;
        private final List<KeyNode> received = new ArrayList<>();
        private final TreeSink sink;

        Read(TreeSink sink) {
            this.sink = sink;
        }

        Scan.Coverage run() throws EtcdException, InterruptedException {
            for (Map.Entry<Bytes, Long> change : changed.entrySet()) {
                if (change.getValue() != 0) {
                    report(change.getKey(), change.getValue());
                }
            }
            for (byte[] page : cached) {
                replay(ByteBuffer.wrap(page));
            }
            if (known.isPresent()) {
                return known.get();
            }
            Scan.Coverage seen = range.read(keys, /* wantsValues= */ false, after, this);
            complete(id, seen);
            return seen;
        }

        private void replay(ByteBuffer page) throws EtcdException, InterruptedException {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            while (page.hasRemaining()) {
                byte[] array = new byte[page.getInt()];
                long revision = page.get(array).getLong();
                Bytes name = Bytes.of(array);
                if (page.get() == 1) {
                    sink.directory(new DirectoryNode(TreePath.of(name, range.separator()), revision));
                } else if (!changed.containsKey(name)) {
                    report(name, revision);
                }
            }
            sink.pageEnded(new Scan.Page(0, false));
        }

        private void report(Bytes name, long revision) throws EtcdException {
            sink.entry(new KeyRow(
                    TreePath.of(name, range.separator()),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    revision,
                    0));
        }

        @Override
        public void entry(KeyRow entry) throws EtcdException {
            received.add(entry);
            if (!changed.containsKey(entry.path().bytes())) {
                report(entry.path().bytes(), entry.modRevision());
            }
        }

        @Override
        public boolean wantsDirectory(TreePath path) {
            return range.contains(path);
        }

        @Override
        public void directory(DirectoryNode child) throws EtcdException {
            received.add(child);
            sink.directory(child);
        }

        @Override
        public void listedAt(long index) {
            sink.listedAt(index);
        }

        @Override
        public void pageEnded(Scan.Page page) throws InterruptedException {
            add(id, received);
            received.clear();
            sink.pageEnded(page);
        }

        @Override
        public void pageDiscarded() {
            received.clear();
        }
    }
}
