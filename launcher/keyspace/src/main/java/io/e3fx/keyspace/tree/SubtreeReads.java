package io.e3fx.keyspace.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.keyspace.task.ReadProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the subtrees of one preview into memory, within common bounds and with common progress. Thread-safe. */
final class SubtreeReads {

    /** What is kept of each v3 key. */
    enum Detail {
        /** Values count toward the bounds, but are dropped. */
        NAMES,
        VALUES,
        /** The value and the TTL, which costs a request for each lease. */
        TTLS
    }

    static final ReadBounds UNBOUNDED = new ReadBounds(Integer.MAX_VALUE, Long.MAX_VALUE);

    private final KeyAccess keys;
    private final ReadBounds bounds;
    private final Detail detail;
    private final Consumer<ReadProgress> progress;
    private int nodeCount;
    private long valueBytes;
    private int doneCount;
    private int totalCount;

    /**
     * Prepares the reads.
     *
     * @param bounds limits all subtrees together
     */
    SubtreeReads(KeyAccess keys, int pathCount, ReadBounds bounds, Detail detail, Consumer<ReadProgress> progress) {
        this.keys = keys;
        this.bounds = bounds;
        this.detail = detail;
        this.progress = progress;
        // Until a path has been read, it counts as one key.
        totalCount = pathCount;
    }

    /**
     * Reads the keys at and below a path. Blocks.
     *
     * @param own limits this subtree
     * @throws EtcdException as {@link KeyAccess#subtree} does
     */
    Subtree read(TreePath path, ReadBounds own) throws EtcdException, InterruptedException {
        if (keys.revisions().isEmpty()) {
            return readV2(path, own);
        }
        Rows sink = new Rows(own);
        Scan.Coverage coverage = keys.walk(Walk.subtree(path), sink);
        sink.report();
        Subtree tree = new Subtree.Flat(sink.rows, coverage.unreadable());
        add(tree.prefixCount(path), 0);
        return tree;
    }

    /** Reads one subtree at a time, because the only way to stop a v2 response is to know its bounds beforehand. */
    private synchronized Subtree readV2(TreePath path, ReadBounds own) throws EtcdException, InterruptedException {
        int before = nodeCount;
        ReadBounds left = new ReadBounds(
                Math.clamp(bounds.maxNodes() - before, 1, own.maxNodes()),
                Math.clamp(bounds.maxValueBytes() - valueBytes, 1, own.maxValueBytes()));
        Subtree tree;
        try {
            tree = keys.subtree(
                    path,
                    left,
                    count -> progress.accept(new ReadProgress(ReadProgress.Stage.LOADING, before + count, 0)));
        } catch (TooLargeException tooLarge) {
            throw own.equals(left) ? tooLarge : new TooLargeException(before + tooLarge.count());
        }
        add(tree.size(path), tree.valueBytes());
        return tree;
    }

    private synchronized void add(int moreNodes, long moreBytes) throws TooLargeException {
        nodeCount += moreNodes;
        valueBytes += moreBytes;
        bounds.check(nodeCount, valueBytes);
    }

    private synchronized void advance(int moreDone, int moreKnown) {
        doneCount += moreDone;
        totalCount += moreKnown;
        progress.accept(new ReadProgress(ReadProgress.Stage.LOADING, doneCount, totalCount));
    }

    /** Collects the keys of one v3 path. */
    private final class Rows implements Scan.Sink<KeyRow> {
        private final ReadBounds own;
        private final List<KeyRow> rows = new ArrayList<>();
        private long bytes;
        private int knownCount;
        private int reportedDone;
        private int reportedKnown = 1;

        Rows(ReadBounds own) {
            this.own = own;
        }

        @Override
        public void entry(KeyRow row) throws TooLargeException {
            rows.add(
                    detail == Detail.NAMES
                            ? new KeyRow(
                                    row.path(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    row.modRevision(),
                                    row.createRevision())
                            : row);
            bytes += row.valueBytes();
            knownCount = Math.max(knownCount, rows.size());
            own.check(knownCount, bytes);
            add(1, row.valueBytes());
        }

        @Override
        public boolean wantsTtl(KeyRow row) {
            return detail == Detail.TTLS;
        }

        @Override
        public void pageEnded(Scan.Page page) {
            knownCount = Math.clamp(page.knownKeys(), knownCount, Integer.MAX_VALUE);
            if (!page.isLast()) {
                report();
            }
        }

        void report() {
            advance(rows.size() - reportedDone, knownCount - reportedKnown);
            reportedDone = rows.size();
            reportedKnown = knownCount;
        }
    }
}
