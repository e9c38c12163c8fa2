package io.e3fx.client.kv;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.TooLargeException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * The entries at and below a path, in memory. Immutable.
 *
 * @param directories the directories that v2 or a file system stores, parents first; empty for v3
 * @param unreadable the ranges that the user may not read, which may contain more keys
 * @param omitsHiddenKeys whether the store may have left keys out of its listings
 */
public record Subtree(
        List<KeyEntry> keys, List<StoredDirectory> directories, List<KeyRange> unreadable, boolean omitsHiddenKeys) {
    /** A directory and its index among all listed keys and directories. */
    public record StoredDirectory(DirectoryNode node, int listingIndex) {
        /** A folder of a file system, which has no TTL. */
        public StoredDirectory(Key path, int listingIndex) {
            this(new DirectoryNode(path), listingIndex);
        }
    }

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
        keys = List.copyOf(keys);
        directories = List.copyOf(directories);
        unreadable = List.copyOf(unreadable);
    }

    /** Creates a subtree with no unreadable or hidden parts. */
    public static Subtree of(List<? extends KeyNode> listing) {
        return of(listing, List.of(), false);
    }

    private static Subtree of(List<? extends KeyNode> listing, List<KeyRange> unreadable, boolean omitsHiddenKeys) {
        List<KeyEntry> keys = new ArrayList<>();
        List<StoredDirectory> directories = new ArrayList<>();
        for (KeyNode node : listing) {
            switch (node) {
                case KeyEntry key -> keys.add(key);
                case DirectoryNode directory ->
                    directories.add(new StoredDirectory(directory, keys.size() + directories.size()));
            }
        }
        return new Subtree(keys, directories, unreadable, omitsHiddenKeys);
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
        return of(nodes, coverage.unreadable(), coverage.omitsHiddenKeys());
    }

    /** Counts the distinct prefixes at and below the path that was read, including empty stored directories. */
    public int prefixCount(Key top) {
        return (int) Stream.concat(
                        directories.stream().map(stored -> stored.node().key()),
                        keys.stream().flatMap(key -> key.key().ancestors().stream()))
                .filter(prefix -> prefix.isAtOrBelow(top))
                .distinct()
                .count();
    }

    /** Returns the number of keys plus prefixes. The plan and undo limits apply to this number. */
    public int size(Key top) {
        return keys.size() + prefixCount(top);
    }

    public long valueBytes() {
        return keys.stream().mapToLong(Subtree::valueBytes).sum();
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
        private final Set<Key> deleted = new HashSet<>();
        private long valueBytes;
        private int pageStart;

        Collector(Key top, Bounds bounds, IntConsumer progress) {
            this.top = top;
            this.bounds = bounds;
            this.progress = progress;
        }

        @Override
        public void entry(KeyEntry entry) throws TooLargeException {
            add(entry);
        }

        @Override
        public void directory(DirectoryNode directory) throws TooLargeException {
            add(directory);
            if (directory.key().equals(top)) {
                nodes.addFirst(nodes.removeLast());
            }
        }

        private void add(KeyNode node) throws TooLargeException {
            nodes.add(node);
            valueBytes += valueBytes(node);
            bounds.check(nodes.size(), valueBytes);
        }

        @Override
        public void omitted(Key path, Scan.Omission omission) {
            if (omission == Scan.Omission.DELETED) {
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
                valueBytes -= valueBytes(nodes.removeLast());
            }
        }

        /** Leaves out the directories that were deleted during the read. */
        List<KeyNode> existing() {
            return nodes.stream()
                    .filter(node -> node instanceof KeyEntry || !deleted.contains(node.key()))
                    .toList();
        }
    }
}
