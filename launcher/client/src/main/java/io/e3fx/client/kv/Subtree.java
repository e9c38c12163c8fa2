package io.e3fx.client.kv;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.TooLargeException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;

/**
 * The entries at and below a path, in memory. Immutable.
 *
 * @param nodes the keys; if the store has directories, also those, each before its contents
 * @param unreadable the ranges that the user may not read, which may contain more keys
 * @param omitsHiddenKeys whether the store may have left keys out of its listings
 */
public record Subtree(List<KeyNode> nodes, List<KeyRange> unreadable, boolean omitsHiddenKeys) {
    /**
     * Limits on a read.
     *
     * @param maxNodes the maximum number of keys and stored directories
     * @param maxValueBytes the maximum total size of the values
     */
    public record Bounds(int maxNodes, long maxValueBytes) {
        public Bounds {
            if (maxNodes < 1 || maxValueBytes < 1) {
                throw new IllegalArgumentException("bounds must be positive");
            }
        }

        /** Throws if entries of this number and size exceed the bounds. */
        public void check(int nodes, long valueBytes) throws TooLargeException {
            if (nodes > maxNodes || valueBytes > maxValueBytes) {
                throw new TooLargeException(nodes);
            }
        }
    }

    public Subtree {
        nodes = List.copyOf(nodes);
        unreadable = List.copyOf(unreadable);
    }

    /** Creates a subtree with no unreadable or hidden parts. */
    public Subtree(List<KeyNode> nodes) {
        this(nodes, List.of(), false);
    }

    /**
     * Reads the subtree at a path. Blocks.
     *
     * @param progress receives the number of entries so far, after each page
     * @throws RejectedException with {@code NOT_FOUND} if nothing is at or below a path other than the root
     * @throws TooLargeException as soon as the bounds are exceeded, even in the middle of a response
     */
    public static Subtree read(KeyAccess keys, Key path, Bounds bounds, IntConsumer progress)
            throws EtcdException, InterruptedException {
        Collector collector = new Collector(path, bounds, progress);
        Scan.Coverage coverage = keys.scan(Scan.subtree(path), collector);
        List<KeyNode> nodes = collector.existing();
        progress.accept(nodes.size());
        return new Subtree(nodes, coverage.unreadable(), coverage.omitsHiddenKeys());
    }

    /**
     * Adds the directories that the keys imply, each before its contents.
     *
     * @param top the path that was read, which becomes the first node
     */
    public Subtree withDirectories(Key top) {
        Map<Key, KeyNode> tree = new LinkedHashMap<>();
        tree.put(top, KeyNode.directory(top));
        for (KeyNode node : nodes) {
            for (Key ancestor : node.key().ancestors()) {
                if (ancestor.isAtOrBelow(top)) {
                    tree.computeIfAbsent(ancestor, KeyNode::directory);
                }
            }
            tree.put(node.key(), node);
        }
        return new Subtree(List.copyOf(tree.values()), unreadable, omitsHiddenKeys);
    }

    public int keyCount() {
        return (int) nodes.stream().filter(node -> !node.isDirectory()).count();
    }

    /** Counts the directories among the nodes, including the top one. */
    public int directoryCount() {
        return nodes.size() - keyCount();
    }

    public long valueBytes() {
        return nodes.stream().mapToLong(Subtree::valueBytes).sum();
    }

    /** Returns the size of the node's value; 0 for a directory. */
    public static long valueBytes(KeyNode node) {
        return node.value().map(value -> (long) value.size()).orElse(0L);
    }

    private static final class Collector implements Scan.Sink {
        private final Key top;
        private final Bounds bounds;
        private final IntConsumer progress;
        private final List<KeyNode> nodes = new ArrayList<>();
        private final Set<Key> listed = new HashSet<>();
        private long valueBytes;
        private int pageStart;

        Collector(Key top, Bounds bounds, IntConsumer progress) {
            this.top = top;
            this.bounds = bounds;
            this.progress = progress;
        }

        @Override
        public void entry(KeyNode entry) throws TooLargeException {
            nodes.add(entry);
            valueBytes += valueBytes(entry);
            bounds.check(nodes.size(), valueBytes);
        }

        @Override
        public void listed(KeyNode directory, boolean isEmpty) throws TooLargeException {
            listed.add(directory.key());
            if (directory.key().equals(top)) {
                nodes.addFirst(directory);
                bounds.check(nodes.size(), valueBytes);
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
                valueBytes -= valueBytes(nodes.removeLast());
            }
        }

        /** Leaves out the directories that were deleted during the read. */
        List<KeyNode> existing() {
            return nodes.stream()
                    .filter(node -> !node.isDirectory() || listed.contains(node.key()))
                    .toList();
        }
    }
}
