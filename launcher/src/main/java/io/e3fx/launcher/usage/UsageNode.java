package io.e3fx.launcher.usage;

import io.e3fx.client.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * The size of a prefix or a key. Sizes count the bytes of keys and values, without the database's overhead.
 *
 * @param name the whole prefix or key; for {@link Kind#OTHER} the prefix of its parent
 * @param keys how many keys exist
 * @param bytes the size of the current versions of those keys
 * @param historyBytes the size of their earlier versions and of deleted keys; known only for a snapshot, otherwise 0
 * @param version how often a key was written since it was created; 0 for a deleted key and for the other kinds
 * @param children largest first, and {@link Kind#OTHER} last; if there are any, they add up to this node
 */
public record UsageNode(
        Kind kind, Bytes name, long keys, long bytes, long historyBytes, long version, List<UsageNode> children) {

    public enum Kind {
        PREFIX,
        KEY,
        /** The total of a prefix's keys that are not listed separately. */
        OTHER
    }

    public UsageNode {
        children = List.copyOf(children);
    }

    /** The current versions and the history together. */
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
