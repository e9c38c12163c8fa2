package io.e3fx.keyspace.undo;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.UndoRejection;
import io.e3fx.keyspace.v2.DirectoryChange;
import java.time.Instant;
import java.util.Optional;

/**
 * A change to one key or directory. Immutable.
 *
 * @param at when the response arrived, by the local clock
 * @param before the previous state; absent if the key did not exist
 * @param after the new state; absent if the key was deleted
 * @param modRevision the revision of the change; 0 if unknown
 * @param rejection why the change cannot be undone; absent if it can
 */
public record Change(
        Instant at,
        EventType type,
        Key key,
        Optional<Stored> before,
        Optional<Stored> after,
        long modRevision,
        Optional<UndoRejection> rejection) {

    /** The kind of change, as shown to the user. */
    public enum Kind {
        KEY_CREATED,
        VALUE_CHANGED,
        TTL_CHANGED,
        KEY_DELETED,
        DIRECTORY_CREATED,
        DIRECTORY_DELETED,
        NO_RESPONSE
    }

    public Kind kind() {
        if (before.isEmpty() && after.isEmpty()) {
            if (rejection.equals(Optional.of(UndoRejection.OUTCOME_UNKNOWN))) {
                return Kind.NO_RESPONSE;
            }
            return type == EventType.DELETE ? Kind.DIRECTORY_DELETED : Kind.VALUE_CHANGED;
        }
        return switch (DirectoryChange.of(before, after)) {
            case CREATED, REPLACED_KEY -> Kind.DIRECTORY_CREATED;
            case UPDATED -> Kind.TTL_CHANGED;
            case DELETED -> Kind.DIRECTORY_DELETED;
            case REPLACED_BY_KEY -> Kind.KEY_CREATED;
            case NONE -> {
                if (before.isEmpty() || after.isEmpty()) {
                    yield after.isEmpty() ? Kind.KEY_DELETED : Kind.KEY_CREATED;
                }
                yield before.get().value().equals(after.get().value()) ? Kind.TTL_CHANGED : Kind.VALUE_CHANGED;
            }
        };
    }

    /** Creates a change from the response to a write. */
    static Change of(WriteEvent event, Instant at) {
        boolean isRemoval = event.isDelete();
        boolean isOtherKind = !isRemoval
                && DirectoryChange.of(event.prevNode(), Optional.of(event.node()))
                        .isReplacement();
        return new Change(
                at,
                event.type(),
                event.node().key(),
                event.prevNode(),
                isRemoval ? Optional.empty() : Optional.of(event.node()),
                event.node().modRevision(),
                isOtherKind ? Optional.of(UndoRejection.OTHER_KIND) : Optional.empty());
    }

    /** Creates the change for a write whose outcome is unknown. */
    static Change unknown(Write write, Instant at) {
        return unknown(write.isDelete() ? EventType.DELETE : EventType.PUT, write.key(), at);
    }

    /** Creates the change for a raw request whose outcome is unknown. */
    static Change unknown(EventType type, Key key, Instant at) {
        return withoutValues(type, key, at, 0, UndoRejection.OUTCOME_UNKNOWN);
    }

    static Change withoutValues(EventType type, Key key, Instant at, long revision, UndoRejection reason) {
        return new Change(at, type, key, Optional.empty(), Optional.empty(), revision, Optional.of(reason));
    }

    /**
     * Returns a write that would make this change to the key as it was before. Returns empty if both {@code before} and
     * {@code after} are unknown.
     */
    public Optional<Write> request() {
        return switch (kind()) {
            case KEY_DELETED, DIRECTORY_DELETED -> before.map(GuardedWrites::delete);
            case KEY_CREATED, DIRECTORY_CREATED -> after.map(node -> GuardedWrites.create(node, node.sameTtl()));
            case VALUE_CHANGED, TTL_CHANGED, NO_RESPONSE ->
                after.map(node ->
                        GuardedWrites.update(before.orElseThrow(), node.value().orElse(Bytes.EMPTY), node.sameTtl()));
        };
    }

    /** The state that an undo or redo restores; absent if the undo or redo deletes the key. */
    Optional<Stored> target(Journal.Direction direction) {
        return direction == Journal.Direction.UNDO ? before : after;
    }

    /** Returns the effect of undoing or redoing this change. The confirmation dialog counts changes by their effect. */
    KeyTally.Effect effect(Journal.Direction direction) {
        if (DirectoryChange.of(before, after) != DirectoryChange.NONE) {
            return KeyTally.Effect.DIRECTORY;
        }
        if (before.isPresent() && after.isPresent()) {
            return KeyTally.Effect.UPDATE;
        }
        return target(direction).isPresent() ? KeyTally.Effect.CREATE : KeyTally.Effect.DELETE;
    }

    /** Returns this change as a delete, which it amounts to once it has made its key expire. */
    Change asDelete() {
        return new Change(at, EventType.DELETE, key, before, Optional.empty(), modRevision, rejection);
    }

    Change withRejection(UndoRejection reason) {
        return new Change(at, type, key, before, after, modRevision, Optional.of(reason));
    }

    /** Estimates memory use as the size of the key and both values, in bytes. */
    long size() {
        return key.bytes().size() + size(before) + size(after);
    }

    private static long size(Optional<Stored> node) {
        return node.flatMap(Stored::value).map(Bytes::size).orElse(0);
    }
}
