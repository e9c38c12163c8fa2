package io.e3fx.app.session;

import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.KeyRange;
import java.util.List;

/**
 * A key, or a directory with all its descendants. Excludes hidden v2 keys. Immutable.
 *
 * @param nodes a flat list that starts with the requested path, with directories before their contents
 * @param unreadable the ranges that the user may not read, which may contain more keys
 * @param omitsHiddenKeys whether the subtree was listed by the v2 API
 */
public record Subtree(List<KeyNode> nodes, List<KeyRange> unreadable, boolean omitsHiddenKeys) {
    public Subtree {
        nodes = List.copyOf(nodes);
        unreadable = List.copyOf(unreadable);
    }

    /** Creates a subtree with no unreadable or hidden parts. */
    public Subtree(List<KeyNode> nodes) {
        this(nodes, List.of(), false);
    }

    public int keyCount() {
        return (int) nodes.stream().filter(node -> !node.isDirectory()).count();
    }

    /** Counts the directories, including the top one. */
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
}
