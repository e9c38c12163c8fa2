package io.e3fx.keyspace.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.keyspace.task.ReadProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads the subtrees of a plan from or to v2 into memory, within common bounds. Used once, by one thread. */
final class SubtreeReads {
    private final KeyAccess keys;
    private final ReadBounds bounds;
    private final Consumer<ReadProgress> progress;
    private int nodeCount;
    private long valueBytes;

    SubtreeReads(KeyAccess keys, ReadBounds bounds, Consumer<ReadProgress> progress) {
        this.keys = keys;
        this.bounds = bounds;
        this.progress = progress;
    }

    /**
     * Reads the keys at and below each path, with their TTLs. Blocks.
     *
     * @throws EtcdException as {@link KeyAccess#subtree} does
     */
    List<Subtree> read(List<TreePath> paths) throws EtcdException, InterruptedException {
        if (keys.revisions().isPresent()) {
            return readV3(paths);
        }
        List<Subtree> trees = new ArrayList<>();
        for (TreePath path : paths) {
            trees.add(readV2(path));
        }
        return trees;
    }

    /** The first subtree carries the unreadable ranges of all. */
    private List<Subtree> readV3(List<TreePath> paths) throws EtcdException, InterruptedException {
        List<List<KeyRow>> rows =
                paths.stream().<List<KeyRow>>map(_ -> new ArrayList<>()).toList();
        SelectionScan scan = new SelectionScan(Walk.atOneRevision(paths), true, progress, (index, row) -> {
            rows.get(index).add(row);
            add(1, row.valueBytes());
        });
        List<KeyRange> unreadable = scan.read(keys).unreadable();
        List<Subtree> trees = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            trees.add(new Subtree.Flat(rows.get(i), i == 0 ? unreadable : List.of()));
            add(trees.getLast().prefixCount(paths.get(i)), 0);
        }
        return trees;
    }

    /** The only way to stop a v2 response is to know its bounds beforehand. */
    private Subtree readV2(TreePath path) throws EtcdException, InterruptedException {
        int before = nodeCount;
        ReadBounds left = new ReadBounds(
                Math.max(1, bounds.maxNodes() - before), Math.max(1, bounds.maxValueBytes() - valueBytes));
        Subtree tree;
        try {
            tree = keys.subtree(
                    path,
                    left,
                    count -> progress.accept(new ReadProgress(ReadProgress.Stage.LOADING, before + count, 0)));
        } catch (TooLargeException tooLarge) {
            throw new TooLargeException(before + tooLarge.count());
        }
        add(tree.size(path), tree.valueBytes());
        return tree;
    }

    private void add(int moreNodes, long moreBytes) throws TooLargeException {
        nodeCount += moreNodes;
        valueBytes += moreBytes;
        bounds.check(nodeCount, valueBytes);
    }
}
