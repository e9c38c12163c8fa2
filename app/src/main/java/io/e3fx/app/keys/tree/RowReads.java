package io.e3fx.app.keys.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reads the values of a table's rows, without TTLs. Blocks. Not thread-safe. */
final class RowReads {

    /** The most value bytes that one read receives. They are not kept, so this spares the cluster and the link. */
    static final long MAX_BYTES = 64L << 20;

    /** With more rows than this, one scan is cheaper than reading each key. */
    private static final int MAX_SINGLE_READS = 200;

    private final KeyAccess access;
    private final Consumer<KeyEntry> sink;
    private final Set<Key> wanted = new LinkedHashSet<>();
    private long bytes;

    private RowReads(KeyAccess access, Consumer<KeyEntry> sink) {
        this.access = access;
        this.sink = sink;
    }

    /**
     * Passes the entries of the keys that still exist to the sink.
     *
     * @param isFlat whether the rows are most of the keys below the directory that holds them all
     * @return false if the read stopped because the values exceed {@link #MAX_BYTES}
     */
    static boolean read(KeyAccess access, List<TreePath> rows, boolean isFlat, Consumer<KeyEntry> sink)
            throws EtcdException, InterruptedException {
        RowReads reads = new RowReads(access, sink);
        rows.forEach(row -> reads.wanted.add(row.key()));
        try {
            if (!rows.isEmpty()) {
                reads.read(rows, isFlat);
            }
            return true;
        } catch (TooManyBytes _) {
            return false;
        }
    }

    private void read(List<TreePath> rows, boolean isFlat) throws EtcdException, InterruptedException {
        Optional<Revisions> revisions = access.revisions();
        if (rows.size() > MAX_SINGLE_READS && isFlat) {
            scan(commonDirectory(rows));
        } else if (revisions.isEmpty()) {
            Map<TreePath, Long> counts =
                    rows.stream().collect(Collectors.groupingBy(TreePath::parent, Collectors.counting()));
            for (Map.Entry<TreePath, Long> directory : counts.entrySet()) {
                if (directory.getValue() > MAX_SINGLE_READS) {
                    list(directory.getKey());
                }
            }
        }
        List<Key> rest = List.copyOf(wanted);
        if (revisions.isPresent()) {
            revisions.get().readEach(rest, (_, entry) -> entry.ifPresent(this::accept));
            return;
        }
        for (Key key : rest) {
            access.get(key).ifPresent(this::accept);
        }
    }

    private static TreePath commonDirectory(List<TreePath> rows) {
        TreePath directory = rows.getFirst().parent();
        for (TreePath row : rows) {
            while (!row.isAtOrBelow(directory)) {
                directory = directory.parent();
            }
        }
        return directory;
    }

    private void scan(TreePath directory) throws EtcdException, InterruptedException {
        var _ = access.walk(Walk.below(directory, true), new Scan.Sink<>() {
            @Override
            public void entry(KeyRow row) {
                accept(row.entry());
            }

            @Override
            public boolean wantsTtl(KeyRow row) {
                return false;
            }
        });
    }

    private void list(TreePath directory) throws EtcdException, InterruptedException {
        var _ = access.list(directory, new Listing() {
            @Override
            public void begin() {}

            @Override
            public void child(KeyNode child) {
                if (child instanceof KeyRow row) {
                    accept(row.entry());
                }
            }
        });
    }

    private void accept(KeyEntry entry) {
        bytes += entry.valueBytes();
        if (bytes > MAX_BYTES) {
            throw new TooManyBytes();
        }
        if (wanted.remove(entry.key())) {
            sink.accept(entry);
        }
    }

    private static final class TooManyBytes extends RuntimeException {
        TooManyBytes() {
            super(null, null, false, false);
        }
    }
}
