package io.e3fx.keyspace.undo;

import io.e3fx.client.kv.Stored;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.v2.NodeVersion;
import java.util.List;
import java.util.Optional;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * The changes of a session, oldest first, with their undo state. Immutable.
 *
 * <p>An undo restores a key's old value, but with a new mod revision. The journal records that revision, because
 * undoing an earlier change to the same key must compare against it.
 */
public final class Journal {

    public enum Direction {
        UNDO,
        REDO
    }

    private final JournalLimits limits;
    private final PVector<JournalEntry> entries;
    private final PVector<Long> undone;
    private final PMap<NodeVersion, Stored> restored;
    private final long sizeBytes;

    private Journal(
            JournalLimits limits,
            PVector<JournalEntry> entries,
            PVector<Long> undone,
            PMap<NodeVersion, Stored> restored,
            long sizeBytes) {
        this.limits = limits;
        this.entries = entries;
        this.undone = undone;
        this.restored = restored;
        this.sizeBytes = sizeBytes;
    }

    public static Journal empty(JournalLimits limits) {
        return new Journal(limits, TreePVector.empty(), TreePVector.empty(), HashTreePMap.empty(), 0);
    }

    public List<JournalEntry> entries() {
        return entries;
    }

    /** Returns the entry with the given number, unless it has been evicted. */
    public Optional<JournalEntry> entry(long number) {
        int position = position(number);
        return position < 0 ? Optional.empty() : Optional.of(entries.get(position));
    }

    /** Returns the newest entry that has a change left to undo. Changes whose undo has failed do not count. */
    public Optional<JournalEntry> nextUndo() {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (entries.get(i).hasAny(JournalEntry.State.DONE)) {
                return Optional.of(entries.get(i));
            }
        }
        return Optional.empty();
    }

    /** Returns the most recently undone entry, unless a new change has been recorded since. */
    public Optional<JournalEntry> nextRedo() {
        return undone.isEmpty() ? Optional.empty() : entry(undone.getLast());
    }

    /**
     * Returns the version of a key that now stands in for {@code past}. If an undo or redo has restored {@code past},
     * this is the version that it wrote. Otherwise it is {@code past} itself.
     */
    public Stored current(Stored past) {
        Stored now = restored.get(NodeVersion.of(past));
        return now == null ? past : now;
    }

    /** Appends changes to an entry, creating the entry if necessary, and clears the redo stack. */
    Journal record(long number, TaskLabel label, List<JournalEntry.Item> done) {
        int position = position(number);
        PVector<JournalEntry> next;
        if (position >= 0) {
            next = entries.with(position, entries.get(position).plus(done));
        } else {
            int at = entries.size();
            while (at > 0 && entries.get(at - 1).number() > number) {
                at--;
            }
            next = entries.plus(at, JournalEntry.of(number, label, done));
        }
        long size = done.stream().mapToLong(item -> item.change().size()).sum();
        return new Journal(limits, next, TreePVector.empty(), restored, sizeBytes + size).trimmed();
    }

    /**
     * Records that a change was undone or redone.
     *
     * @param now the key or directory that the undo or redo wrote; absent if it deleted one
     */
    Journal markApplied(long number, int item, Direction direction, Optional<Stored> now) {
        int position = position(number);
        if (position < 0) {
            return this;
        }
        Change change = entries.get(position).items().get(item).change();
        Optional<Stored> past = change.target(direction);
        PMap<NodeVersion, Stored> versions =
                past.isPresent() && now.isPresent() ? restored.plus(NodeVersion.of(past.get()), now.get()) : restored;
        JournalEntry.State state = direction == Direction.UNDO ? JournalEntry.State.UNDONE : JournalEntry.State.DONE;
        JournalEntry entry = entries.get(position).with(item, state);
        PVector<Long> stack = undone.minus((Object) number);
        return new Journal(
                limits,
                entries.with(position, entry),
                entry.hasAny(JournalEntry.State.UNDONE) ? stack.plus(number) : stack,
                versions,
                sizeBytes);
    }

    /** Records that the given items could not be undone or redone. */
    Journal markRejected(long number, List<Integer> items, Direction direction) {
        int position = position(number);
        if (position < 0 || items.isEmpty()) {
            return this;
        }
        if (direction == Direction.REDO) {
            return new Journal(limits, entries, undone.minus((Object) number), restored, sizeBytes);
        }
        JournalEntry entry = entries.get(position);
        for (int item : items) {
            entry = entry.with(item, JournalEntry.State.REJECTED);
        }
        return new Journal(limits, entries.with(position, entry), undone, restored, sizeBytes);
    }

    private Journal trimmed() {
        PVector<JournalEntry> retained = entries;
        PVector<Long> stack = undone;
        PMap<NodeVersion, Stored> versions = restored;
        long size = sizeBytes;
        while (retained.size() > 1 && (retained.size() > limits.maxEntries() || size > limits.maxBytes())) {
            JournalEntry oldest = retained.getFirst();
            for (JournalEntry.Item item : oldest.items()) {
                size -= item.change().size();
                versions = without(versions, item.change().before());
                versions = without(versions, item.change().after());
            }
            stack = stack.minus((Object) oldest.number());
            retained = retained.minus(0);
        }
        return new Journal(limits, retained, stack, versions, size);
    }

    private static PMap<NodeVersion, Stored> without(PMap<NodeVersion, Stored> versions, Optional<Stored> node) {
        return node.isPresent() ? versions.minus(NodeVersion.of(node.get())) : versions;
    }

    /** Returns the position of the entry with this number, or -1 if there is none. The entries are sorted by number. */
    private int position(long number) {
        int low = 0;
        int high = entries.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            long found = entries.get(middle).number();
            if (found == number) {
                return middle;
            }
            if (found < number) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -1;
    }
}
