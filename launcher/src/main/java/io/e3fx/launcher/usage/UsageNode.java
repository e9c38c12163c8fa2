package io.e3fx.launcher.usage;

import io.e3fx.client.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * The size of a prefix or a key. Sizes count the bytes of keys and values, without the database's overhead.
 *
 * @param name the whole prefix or key; a {@link Kind#OTHER} node has its parent's prefix
 * @param keys how many keys exist
 * @param bytes the size of the current versions of those keys
 * @param historyBytes the size of their earlier versions and of deleted keys; known only for a snapshot, otherwise 0
 * @param version how often a key was written since it was created; 0 unless this node is an existing key
 * @param children the child nodes, largest first, but with {@link Kind#OTHER} last. Unless the list is empty, their
 *     sizes add up to this node's size.
 */
public record UsageNode(
        Kind kind, Bytes name, long keys, long bytes, long historyBytes, long version, List<UsageNode> children) {

    public enum Kind {
        PREFIX,
        KEY,
        /** The remainder of a prefix: all of its keys that are not covered by another child node. */
        OTHER
    }

    public UsageNode {
        children = List.copyOf(children);
    }

    /** Returns the size of the current versions plus the size of the history. */
    public long totalBytes() {
        return bytes + historyBytes;
    }

    /** Returns a copy with the given children, plus a {@link Kind#OTHER} child for the remainder. */
    public UsageNode withChildren(List<UsageNode> listed) {
        UsageNode other = new UsageNode(
                Kind.OTHER,
                name,
                keys - listed.stream().mapToLong(UsageNode::keys).sum(),
                bytes - listed.stream().mapToLong(UsageNode::bytes).sum(),
                historyBytes
                        - listed.stream().mapToLong(UsageNode::historyBytes).sum(),
                0,
                List.of());
        List<UsageNode> all = new ArrayList<>(listed);
        if (!listed.isEmpty() && other.totalBytes() > 0) {
            all.add(other);
        }
        return new UsageNode(kind, name, keys, bytes, historyBytes, version, all);
    }
}
