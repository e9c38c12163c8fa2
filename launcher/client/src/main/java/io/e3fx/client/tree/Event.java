package io.e3fx.client.tree;

import io.e3fx.client.kv.EventType;
import io.e3fx.client.kv.WriteEvent;
import java.util.Optional;

/**
 * A put or delete of a node in the key tree. Immutable.
 *
 * @param label the name of the operation, such as {@code set} or v2's {@code compareAndSwap}
 * @param node the node after the change; for a delete, only its key and indexes
 * @param prevNode the previous node, if one was replaced, updated or deleted; a v3 watch of the tree omits it
 */
public record Event(EventType type, String label, KeyNode node, Optional<KeyNode> prevNode) {

    /** Converts a write's event, which has only a key, to a tree event at the given path. */
    public static Event of(TreePath path, WriteEvent written) {
        return new Event(
                written.type(),
                written.label(),
                KeyNode.of(path, written.node()),
                written.prevNode().map(previous -> KeyNode.of(path, previous)));
    }

    public static Event create(KeyNode node) {
        return new Event(EventType.PUT, "create", node, Optional.empty());
    }

    public static Event put(KeyNode node, Optional<KeyNode> prevNode) {
        return new Event(EventType.PUT, "set", node, prevNode);
    }

    public long revision() {
        return node.modRevision();
    }

    public boolean isDelete() {
        return type == EventType.DELETE;
    }

    /**
     * Whether the store reports that the key was created. v2 reports this only for a write that required the key not to
     * exist.
     */
    public boolean isCreate() {
        return label.equals("create");
    }

    /** Whether an existing node was overwritten. This is known even if the event lacks the previous node. */
    public boolean isUpdate() {
        return !isDelete() && !isCreate() && (prevNode.isPresent() || node.createRevision() < revision());
    }

    /** Whether the store reports that a TTL ran out. v3 reports that as an ordinary delete. */
    public boolean isExpiry() {
        return label.equals("expire");
    }

    /**
     * Returns the node as a read would return it. An update of a v2 directory reports a new modified index, but the stored
     * directory keeps its old one (recorded case update-dir).
     */
    public KeyNode storedNode() {
        if (!isDelete()
                && node instanceof DirectoryNode after
                && prevNode.orElse(null) instanceof DirectoryNode before) {
            return new DirectoryNode(
                    after.path(), after.expiration(), after.ttl(), before.modRevision(), after.createRevision());
        }
        return node;
    }

    public Event withNodes(KeyNode after, Optional<KeyNode> before) {
        return new Event(type, label, after, before);
    }

    /** Converts this event to one without tree paths; the inverse of {@link #of}. */
    public WriteEvent toWriteEvent() {
        return new WriteEvent(type, label, node.stored(), prevNode.map(KeyNode::stored));
    }
}
