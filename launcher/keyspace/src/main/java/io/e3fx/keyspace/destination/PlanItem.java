package io.e3fx.keyspace.destination;

import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Stored;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A key or stored directory of a plan, and the state of its target. Immutable.
 *
 * @param existing the key at the target, if any
 * @param blocker why the item is blocked, if it is
 */
public record PlanItem<S extends Stored>(
        S source, Key target, TargetState targetState, Optional<KeyEntry> existing, Optional<Blocked> blocker) {
    public enum TargetState {
        /** The target does not exist. */
        FREE,
        /** An existing directory, into which the source directory is merged. */
        MERGED,
        /**
         * There is nothing to copy: the target already has the source's value, and the plan would not change its expiry.
         */
        SAME,
        /** An existing key; the user decides whether to overwrite it. */
        TAKEN,
        /** The target cannot be written; see {@link PlanItem#blocker}. */
        BLOCKED
    }

    public PlanItem(S source, Key target, TargetState targetState) {
        this(source, target, targetState, Optional.empty(), Optional.empty());
    }

    /** Returns an item that writes the entry under its own key. */
    public static PlanItem<KeyEntry> inPlace(KeyEntry entry) {
        return new PlanItem<>(entry, entry.key(), TargetState.FREE);
    }

    /** Returns the unblocked items whose target key is in {@code targets}. */
    public static <T extends PlanItem<?>> List<T> writable(List<T> items, Set<Key> targets) {
        return items.stream()
                .filter(item -> item.targetState() != TargetState.BLOCKED && targets.contains(item.target()))
                .toList();
    }

    /** Whether the item creates or overwrites its target. */
    public boolean isWritable() {
        return targetState == TargetState.FREE || targetState == TargetState.TAKEN;
    }

    public PlanItem<S> takenBy(KeyEntry current) {
        return new PlanItem<>(source, target, TargetState.TAKEN, Optional.of(current), Optional.empty());
    }

    public PlanItem<S> blocked(Blocked.Reason reason) {
        return blocked(reason, target);
    }

    public PlanItem<S> blocked(Blocked.Reason reason, Key cause) {
        return new PlanItem<>(
                source, target, TargetState.BLOCKED, Optional.empty(), Optional.of(new Blocked(target, reason, cause)));
    }
}
