package io.e3fx.node.v2;

import io.e3fx.node.v2.V2Event.Action;

/** One write to a key by the v2 API. */
public sealed interface KeyCommand {
    /** Creates or replaces a node. */
    record Set(KeyPath key, Content content, Expiry expiry) implements KeyCommand {}

    /** Creates a node that must not exist yet ({@code prevExist=false}). */
    record Create(KeyPath key, Content content, Expiry expiry) implements KeyCommand {}

    /** Creates a key in {@code directory}, using the etcd index of this write as the key's name (POST). */
    record CreateInOrder(KeyPath directory, Content content, Expiry expiry) implements KeyCommand {}

    /** Updates an existing node ({@code prevExist=true}). */
    record Update(KeyPath key, Content.FileContent content, Expiry expiry) implements KeyCommand {}

    /** Updates a key, but not a directory, if the condition holds. */
    record CompareAndSwap(KeyPath key, V2Condition condition, Content.FileContent content, Expiry expiry)
            implements KeyCommand {}

    record Delete(KeyPath key, Deletion deletion) implements KeyCommand {}

    /** Deletes a key, but not a directory, if the condition holds. */
    record CompareAndDelete(KeyPath key, V2Condition condition) implements KeyCommand {}

    /** Returns the action under which this write is counted in the statistics. */
    default Action action() {
        return switch (this) {
            case Set _ -> Action.SET;
            case Create _, CreateInOrder _ -> Action.CREATE;
            case Update _ -> Action.UPDATE;
            case CompareAndSwap _ -> Action.COMPARE_AND_SWAP;
            case Delete _ -> Action.DELETE;
            case CompareAndDelete _ -> Action.COMPARE_AND_DELETE;
        };
    }

    /** Returns the approximate payload size. */
    default int bytes() {
        return switch (this) {
            case Set(var key, var content, var _) -> key.textLength() + content.valueBytes();
            case Create(var key, var content, var _) -> key.textLength() + content.valueBytes();
            case CreateInOrder(var key, var content, var _) -> key.textLength() + content.valueBytes();
            case Update(var key, var content, var _) -> key.textLength() + content.valueBytes();
            case CompareAndSwap(var key, var condition, var content, var _) ->
                key.textLength() + condition.valueBytes() + content.valueBytes();
            case Delete(var key, var _) -> key.textLength();
            case CompareAndDelete(var key, var condition) -> key.textLength() + condition.valueBytes();
        };
    }
}
