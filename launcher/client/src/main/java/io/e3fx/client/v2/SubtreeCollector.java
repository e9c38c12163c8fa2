package io.e3fx.client.v2;

import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.TreeSink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;

/**
 * Collects the keys and directories of a subtree, and fails if they exceed the {@code ReadBounds}. Used once, by one
 * thread.
 */
final class SubtreeCollector implements TreeSink {
    private final TreePath top;
    private final ReadBounds bounds;
    private final IntConsumer progress;
    private final List<KeyNode> nodes = new ArrayList<>();
    private final Set<TreePath> deleted = new HashSet<>();
    private long valueBytes;
    private int pageStart;

    SubtreeCollector(TreePath top, ReadBounds bounds, IntConsumer progress) {
        this.top = top;
        this.bounds = bounds;
        this.progress = progress;
    }

    @Override
    public void entry(KeyRow entry) throws TooLargeException {
        add(entry);
    }

    @Override
    public void directory(DirectoryNode directory) throws TooLargeException {
        add(directory);
        if (directory.path().equals(top)) {
            nodes.addFirst(nodes.removeLast());
        }
    }

    private void add(KeyNode node) throws TooLargeException {
        nodes.add(node);
        valueBytes += node.valueBytes();
        bounds.check(nodes.size(), valueBytes);
    }

    @Override
    public void omitted(TreePath path, TreeSink.Omission omission) {
        if (omission == TreeSink.Omission.DELETED) {
            deleted.add(path);
        }
    }

    @Override
    public void pageEnded(Scan.Page page) {
        pageStart = nodes.size();
        progress.accept(pageStart);
    }

    @Override
    public void pageDiscarded() {
        while (nodes.size() > pageStart) {
            valueBytes -= nodes.removeLast().valueBytes();
        }
    }

    /** Returns the collected nodes, except the directories that were deleted during the read. */
    List<KeyNode> existing() {
        return nodes.stream()
                .filter(node -> node instanceof KeyRow || !deleted.contains(node.path()))
                .toList();
    }
}
