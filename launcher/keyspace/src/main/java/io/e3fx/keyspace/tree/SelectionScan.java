package io.e3fx.keyspace.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.keyspace.task.ReadProgress;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Streams the v3 keys of selected paths, and reports the progress. Used once, by one thread. */
final class SelectionScan implements Scan.Sink<KeyRow> {
    /** Receives each key with the index of its selected path. */
    interface Receiver {
        void accept(int pathIndex, KeyRow row) throws EtcdException;
    }

    private static final int KEYS_PER_REPORT = 1_000;

    private final Walk walk;
    private final boolean wantsTtls;
    private final Consumer<ReadProgress> progress;
    private final Receiver receiver;
    private final BitSet directories = new BitSet();
    private final BitSet singleKeys = new BitSet();
    private int pathIndex;
    private int count;
    private int countBeforePath;
    private int reportedCount;

    SelectionScan(Walk walk, boolean wantsTtls, Consumer<ReadProgress> progress, Receiver receiver) {
        this.walk = walk;
        this.wantsTtls = wantsTtls;
        this.progress = progress;
        this.receiver = receiver;
    }

    /** Reads all paths. Blocks. */
    Scan.Coverage read(KeyAccess keys) throws EtcdException, InterruptedException {
        Scan.Coverage coverage = keys.inBulk().keys().walk(walk, this);
        report(count);
        return coverage;
    }

    /** Returns the selected paths that have keys below them. */
    Stream<TreePath> directories() {
        return directories.stream().mapToObj(walk.paths()::get);
    }

    /** Returns the selected paths that are directories or do not exist. */
    List<TreePath> pathsOtherThanKeys() {
        return IntStream.range(0, walk.paths().size())
                .filter(index -> !singleKeys.get(index))
                .mapToObj(walk.paths()::get)
                .toList();
    }

    @Override
    public void entry(KeyRow row) throws EtcdException {
        List<TreePath> paths = walk.paths();
        while (pathIndex < paths.size() - 1 && !row.path().isAtOrBelow(paths.get(pathIndex))) {
            pathIndex++;
            countBeforePath = count;
        }
        if (row.path().equals(paths.get(pathIndex))) {
            singleKeys.set(pathIndex);
        } else {
            directories.set(pathIndex);
        }
        count++;
        receiver.accept(pathIndex, row);
    }

    @Override
    public boolean wantsTtl(KeyRow row) {
        return wantsTtls;
    }

    @Override
    public void pageEnded(Scan.Page page) {
        if (!page.isLast() || reportedCount == 0 || count - reportedCount >= KEYS_PER_REPORT) {
            // Until a path has been read, it counts as one key.
            report(Math.max(count, countBeforePath + page.knownKeys())
                    + walk.paths().size()
                    - 1
                    - pathIndex);
        }
    }

    private void report(long knownCount) {
        reportedCount = count;
        progress.accept(
                new ReadProgress(ReadProgress.Stage.LOADING, count, Math.clamp(knownCount, 0, Integer.MAX_VALUE)));
    }
}
