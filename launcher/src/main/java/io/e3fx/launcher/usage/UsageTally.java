package io.e3fx.launcher.usage;

import io.e3fx.client.Bytes;
import io.e3fx.launcher.usage.UsageNode.Kind;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Sums key sizes by prefix in bounded memory. Keys arrive in order, so a prefix is complete when the first key outside
 * it arrives. To save memory, the smallest complete prefixes are dropped; the totals of the remaining prefixes stay
 * exact. Confined to one thread.
 */
final class UsageTally {
    static final int MAX_NODES = 10_000;
    static final int MAX_CHILDREN = 200;
    static final int MAX_DEPTH = 32;
    static final int MAX_NAME_BYTES = 1_024;

    /**
     * Orders nodes by size, then by when they were completed. The first node is always a leaf, because a parent is at
     * least as large as its children and is completed after them.
     */
    private static final Comparator<Node> SMALLEST_FIRST = Comparator.<Node>comparingLong(
                    node -> node.bytes + node.historyBytes)
            .thenComparingLong(node -> node.sequence);

    private final char separator;
    private final Node root;

    /**
     * The nodes for the prefixes of the most recently added key, longest first. Their totals are not final, because
     * later keys may have the same prefixes.
     */
    private final Deque<Node> open = new ArrayDeque<>();

    private final NavigableSet<Node> completed = new TreeSet<>(SMALLEST_FIRST);
    private final NavigableSet<UsageNode> largest = ranking(UsageNode::bytes);
    private final NavigableSet<UsageNode> mostRewritten = ranking(UsageNode::version);
    private long sequence;

    private static final class Node {
        final Kind kind;
        final Bytes name;
        final @Nullable Node parent;
        final NavigableSet<Node> children = new TreeSet<>(SMALLEST_FIRST);
        long keys;
        long bytes;
        long historyBytes;
        long version;
        long sequence;

        Node(Kind kind, Bytes name, @Nullable Node parent) {
            this.kind = kind;
            this.name = name;
            this.parent = parent;
        }

        void add(UsageNode key) {
            keys += key.keys();
            bytes += key.bytes();
            historyBytes += key.historyBytes();
        }

        UsageNode toValue() {
            return new UsageNode(kind, name, keys, bytes, historyBytes, version, List.of())
                    .withChildren(children.stream()
                            .map(Node::toValue)
                            .sorted(descending(UsageNode::totalBytes))
                            .toList());
        }
    }

    UsageTally(Bytes prefix, char separator) {
        this.separator = separator;
        this.root = new Node(Kind.PREFIX, prefix, null);
        open.push(root);
    }

    /**
     * Counts a key, which must start with the root prefix and sort after all keys added so far.
     *
     * @param version 0 for a deleted key, which has only history
     */
    void add(Bytes name, int valueBytes, long version, long historyBytes) {
        boolean exists = version > 0;
        long bytes = exists ? (long) name.size() + valueBytes : 0;
        UsageNode key = new UsageNode(Kind.KEY, name, exists ? 1 : 0, bytes, historyBytes, version, List.of());
        while (!name.startsWith(open.element().name)) {
            complete(open.pop());
        }
        // Do not split at a leading separator: as in the app's key tree, it is part of the first segment.
        int end = name.indexOf(separator, Math.max(1, open.element().name.size()));
        while (end >= 0 && end < MAX_NAME_BYTES && open.size() <= MAX_DEPTH) {
            open.push(new Node(Kind.PREFIX, name.slice(0, end + 1), open.element()));
            end = name.indexOf(separator, end + 1);
        }
        open.forEach(prefix -> prefix.add(key));
        if (name.size() <= MAX_NAME_BYTES) {
            Node leaf = new Node(Kind.KEY, name, open.element());
            leaf.add(key);
            leaf.version = version;
            complete(leaf);
        }
        if (exists) {
            rank(largest, key);
        }
        if (version > 1) {
            rank(mostRewritten, key);
        }
    }

    /** Ends the tally and returns the tree. */
    UsageNode finish() {
        while (open.size() > 1) {
            complete(open.pop());
        }
        return root.toValue();
    }

    List<UsageNode> largest() {
        return List.copyOf(largest);
    }

    List<UsageNode> mostRewritten() {
        return List.copyOf(mostRewritten);
    }

    /**
     * Adds a node whose totals are final to its parent. If there are now more than {@code MAX_CHILDREN} siblings or
     * {@code MAX_NODES} nodes, drops the smallest.
     */
    private void complete(Node node) {
        node.sequence = sequence++;
        NavigableSet<Node> siblings = open.element().children;
        siblings.add(node);
        completed.add(node);
        if (siblings.size() > MAX_CHILDREN) {
            drop(siblings.first());
        }
        if (completed.size() > MAX_NODES) {
            drop(completed.first());
        }
    }

    private void drop(Node node) {
        while (!node.children.isEmpty()) {
            drop(node.children.first());
        }
        completed.remove(node);
        if (node.parent != null) {
            node.parent.children.remove(node);
        }
    }

    private static void rank(NavigableSet<UsageNode> ranking, UsageNode key) {
        ranking.add(key);
        if (ranking.size() > Usage.MAX_RANKED_KEYS) {
            ranking.removeLast();
        }
    }

    private static NavigableSet<UsageNode> ranking(ToLongFunction<UsageNode> measure) {
        return new TreeSet<>(descending(measure));
    }

    private static Comparator<UsageNode> descending(ToLongFunction<UsageNode> measure) {
        return Comparator.comparingLong(measure).reversed().thenComparing(UsageNode::name);
    }
}
