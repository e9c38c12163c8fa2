package io.e3fx.client.tree;

import java.util.Optional;

/**
 * A change, as returned by a write or delivered by a watch. Immutable.
 *
 * @param label the store's word for the operation, such as {@code set} or v2's {@code compareAndSwap}
 * @param node the node after the change; for a delete, only its key and indexes
 * @param prevNode the previous node, if one was replaced, updated or deleted
 * @param revision the event's position in the watch. It is the node's mod revision, except for a key that reappears in the
 *     tree because the directory of the same name is gone
 */
public record Event(Type type, String label, KeyNode node, Optional<KeyNode> prevNode, long revision) {

    public Event(Type type, String label, KeyNode node, Optional<KeyNode> prevNode) {
        this(type, label, node, prevNode, node.modRevision());
    }

    /** The event types of the v3 API. */
    public enum Type {
        PUT,
        DELETE
    }

    public static Event create(KeyNode node) {
        return new Event(Type.PUT, "create", node, Optional.empty());
    }

    public static Event put(KeyNode node, Optional<KeyNode> prevNode) {
        return new Event(Type.PUT, "set", node, prevNode);
    }

    public static Event delete(KeyNode node, Optional<KeyNode> prevNode) {
        return new Event(Type.DELETE, "delete", node, prevNode);
    }

    public boolean isDelete() {
        return type == Type.DELETE;
    }

    /**
     * Whether the store reports that the key was created. v2 reports this only for a write that required the key not to
     * exist.
     */
    public boolean isCreate() {
        return label.equals("create");
    }

    /** Whether the store reports that a TTL ran out. v3 reports that as an ordinary delete. */
    public boolean isExpiry() {
        return label.equals("expire");
    }

    public Event withNodes(KeyNode after, Optional<KeyNode> before) {
        return new Event(type, label, after, before, revision);
    }

    public Event at(long position) {
        return new Event(type, label, node, prevNode, position);
    }
}
