package io.e3fx.client.kv;

import java.util.Optional;

/**
 * The effect of a write on one key. Immutable.
 *
 * @param label the name of the operation, such as {@code set} or v2's {@code compareAndSwap}
 * @param node the state after the write; for a delete, only the key and its revisions
 * @param prevNode the state that was replaced or deleted
 */
public record WriteEvent(EventType type, String label, Stored node, Optional<Stored> prevNode) {

    public boolean isDelete() {
        return type == EventType.DELETE;
    }
}
