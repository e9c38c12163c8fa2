package io.e3fx.keyspace.run;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.KeyTally.Effect;
import io.e3fx.keyspace.task.KeyWrite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The atomic change of one v3 key, with all that is needed to undo it. Immutable.
 *
 * @param source the key by which the user knows the step; for a copy or a move, not the one that is put
 * @param edits one write, or the put and then the delete of a move
 */
public record Step(Key source, List<Edit> edits) {
    /**
     * A write of a single key.
     *
     * @param before the entry that the write's guard requires; absent if the key must not exist
     */
    public record Edit(Write write, Optional<KeyEntry> before) {
        public static Edit deleting(KeyEntry entry) {
            return new Edit(entry.deleteIfUnchanged(), Optional.of(entry));
        }

        KeyWrite applied(long revision) {
            return KeyWrite.of(write.key(), write.isDelete() ? EventType.DELETE : EventType.PUT, revision);
        }

        /** Returns the entry that the write leaves, given the lease that was granted for it, if any. */
        public Optional<KeyEntry> after(long revision, long grantedLease) {
            if (write.isDelete()) {
                return Optional.empty();
            }
            long lease = switch (write.ttl()) {
                case Ttl.NoExpiry _ -> 0;
                case Ttl.OnLease(long id) -> id;
                case Ttl.Unchanged _ -> before.map(KeyEntry::lease).orElse(0L);
                case Ttl.Seconds _, Ttl.Shared _ -> grantedLease;
            };
            Bytes value = write instanceof Write.SetTtl
                    ? before.flatMap(KeyEntry::value).orElseThrow()
                    : write.value();
            return Optional.of(entry(write.key(), value, revision, lease));
        }
    }

    /** The effect of a step. */
    enum Kind {
        CREATE,
        UPDATE,
        DELETE,
        MOVE,
        MOVE_OVER;

        KeyTally tally(Pass pass, int count) {
            boolean isUndo = pass == Pass.UNDO;
            return switch (this) {
                case CREATE -> KeyTally.of(isUndo ? Effect.DELETE : Effect.CREATE, count);
                case UPDATE -> KeyTally.of(Effect.UPDATE, count);
                case DELETE -> KeyTally.of(isUndo ? Effect.CREATE : Effect.DELETE, count);
                case MOVE -> KeyTally.of(Effect.MOVE, count);
                case MOVE_OVER ->
                    KeyTally.of(isUndo ? Effect.CREATE : Effect.MOVE, count)
                            .plus(KeyTally.of(isUndo ? Effect.UPDATE : Effect.REPLACE, count));
            };
        }
    }

    public static Step of(Edit edit) {
        return new Step(edit.write().key(), List.of(edit));
    }

    static KeyEntry entry(Key key, Bytes value, long modRevision, long lease) {
        return new KeyEntry(key, Optional.of(value), Optional.empty(), Optional.empty(), modRevision, 0, lease, 0);
    }

    Kind kind() {
        Edit first = edits.getFirst();
        if (first.write().isDelete()) {
            return Kind.DELETE;
        }
        if (first.before().isEmpty()) {
            return edits.size() == 1 ? Kind.CREATE : Kind.MOVE;
        }
        return edits.size() == 1 ? Kind.UPDATE : Kind.MOVE_OVER;
    }

    /** Returns the TTL that the step's put asks for. */
    Ttl ttl() {
        return edits.getFirst().write().ttl();
    }

    /**
     * Returns the edits of a pass. Undo and redo return each key to the lease that it had, and so never extend its life.
     *
     * @param revision when the previous pass wrote this step
     */
    List<Edit> edits(Pass pass, long revision, long grantedLease) {
        if (pass == Pass.APPLY) {
            return edits;
        }
        List<Edit> result = new ArrayList<>();
        for (Edit edit : pass == Pass.UNDO ? edits.reversed() : edits) {
            Optional<KeyEntry> after = edit.after(revision, grantedLease);
            Optional<KeyEntry> before =
                    edit.before().map(old -> entry(old.key(), old.value().orElseThrow(), revision, old.lease()));
            result.add(pass == Pass.UNDO ? transition(after, before) : transition(before, after));
        }
        return result;
    }

    /** Returns the guarded edit that replaces one state of a key with another. At least one of them is present. */
    static Edit transition(Optional<KeyEntry> from, Optional<KeyEntry> to) {
        if (to.isEmpty()) {
            return Edit.deleting(from.orElseThrow());
        }
        KeyEntry wanted = to.get();
        // Naming a lease needs permission for all of its keys; keeping it does not.
        boolean keepsLease = wanted.lease() != 0 && from.map(KeyEntry::lease).orElse(0L) == wanted.lease();
        Ttl ttl = keepsLease ? new Ttl.Unchanged(Optional.empty()) : wanted.sameTtl();
        return new Edit(new Write.Put(wanted.key(), wanted.value().orElseThrow(), ttl, guard(from)), from);
    }

    static Guard guard(Optional<KeyEntry> expected) {
        return expected.map(KeyEntry::unchangedGuard).orElse(Guard.ABSENT);
    }
}
