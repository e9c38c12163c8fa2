package io.e3fx.app.changes;

import io.e3fx.launcher.client.Action;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Condition;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Write;
import java.time.Instant;
import java.util.Optional;

/**
 * A change to one key or directory. Immutable.
 *
 * @param at when the response arrived, by the local clock
 * @param before the previous state; absent if the key did not exist
 * @param after the new state; absent if the key was deleted
 * @param modRevision the revision of the change; 0 if unknown
 * @param refusal why the change cannot be undone; absent if it can
 */
public record Change(
        Instant at,
        Action action,
        Key key,
        Optional<KeyNode> before,
        Optional<KeyNode> after,
        long modRevision,
        Optional<UndoRefusal> refusal) {

    /** The kind of change, as shown to the user. */
    public enum Kind {
        KEY_CREATED,
        VALUE_CHANGED,
        TIME_CHANGED,
        KEY_DELETED,
        DIRECTORY_CREATED,
        DIRECTORY_DELETED,
        UNANSWERED
    }

    public Kind kind() {
        if (before.isEmpty() && after.isEmpty()) {
            if (refusal.equals(Optional.of(UndoRefusal.OUTCOME_UNKNOWN))) {
                return Kind.UNANSWERED;
            }
            return action.isRemoval() ? Kind.DIRECTORY_DELETED : Kind.VALUE_CHANGED;
        }
        if (after.isEmpty()) {
            return before.get().isDirectory() ? Kind.DIRECTORY_DELETED : Kind.KEY_DELETED;
        }
        boolean isDirectory = after.get().isDirectory();
        if (before.isEmpty() || before.get().isDirectory() != isDirectory) {
            return isDirectory ? Kind.DIRECTORY_CREATED : Kind.KEY_CREATED;
        }
        return isDirectory || before.get().value().equals(after.get().value()) ? Kind.TIME_CHANGED : Kind.VALUE_CHANGED;
    }

    /** Creates a change from the response to a write. */
    static Change of(Event event, Instant at) {
        boolean isRemoval = event.action().isRemoval();
        boolean isOtherKind = !isRemoval
                && event.prevNode().isPresent()
                && event.prevNode().get().isDirectory() != event.node().isDirectory();
        return new Change(
                at,
                event.action(),
                event.node().key(),
                event.prevNode(),
                isRemoval ? Optional.empty() : Optional.of(event.node()),
                event.node().modRevision(),
                isOtherKind ? Optional.of(UndoRefusal.OTHER_KIND) : Optional.empty());
    }

    /** Creates the change for one of the nodes that a recursive delete removed. */
    static Change removed(KeyNode node, Event event, Instant at) {
        return new Change(
                at,
                event.action(),
                node.key(),
                Optional.of(node),
                Optional.empty(),
                event.node().modRevision(),
                Optional.empty());
    }

    /** Creates the change for a write whose outcome is unknown. */
    static Change unknown(Write write, Instant at) {
        return unknown(action(write), write.key(), at);
    }

    /** Creates the change for a raw request whose outcome is unknown. */
    static Change unknown(Action action, Key key, Instant at) {
        return new Change(
                at, action, key, Optional.empty(), Optional.empty(), 0, Optional.of(UndoRefusal.OUTCOME_UNKNOWN));
    }

    /** Returns the write that reproduces this change from the previous state; absent if neither state is known. */
    Optional<Write> request() {
        if (after.isEmpty()) {
            return before.map(
                    node -> node.isDirectory() ? new Write.DeleteTree(key) : new Write.DeleteIf(key, same(node)));
        }
        KeyNode node = after.get();
        Ttl ttl = node.sameTtl();
        boolean isNew = before.isEmpty() || before.get().isDirectory() != node.isDirectory();
        if (node.isDirectory()) {
            return Optional.of(isNew ? new Write.CreateDirectory(key, ttl) : new Write.UpdateDirectory(key, ttl));
        }
        Bytes value = node.value().orElse(Bytes.EMPTY);
        return Optional.of(
                isNew ? new Write.Create(key, value, ttl) : new Write.Swap(key, value, ttl, same(before.get())));
    }

    private static Condition same(KeyNode node) {
        return Condition.prevIndex(node.modRevision());
    }

    Change withRefusal(UndoRefusal why) {
        return new Change(at, action, key, before, after, modRevision, Optional.of(why));
    }

    /** Estimates memory use as the size of the key and both values, in bytes. */
    long size() {
        return key.bytes().size() + size(before) + size(after);
    }

    private static long size(Optional<KeyNode> node) {
        return node.flatMap(KeyNode::value).map(Bytes::size).orElse(0);
    }

    private static Action action(Write write) {
        return switch (write) {
            case Write.Set _, Write.SetDirectory _ -> Action.SET;
            case Write.Create _, Write.CreateInOrder _, Write.CreateDirectory _ -> Action.CREATE;
            case Write.Update _, Write.UpdateDirectory _, Write.Refresh _ -> Action.UPDATE;
            case Write.Swap _ -> Action.COMPARE_AND_SWAP;
            case Write.DeleteIf _ -> Action.COMPARE_AND_DELETE;
            case Write.Delete _, Write.DeleteDirectory _, Write.DeleteTree _ -> Action.DELETE;
        };
    }
}
