package io.e3fx.keyspace.undo;

import io.e3fx.client.kv.Stored;
import io.e3fx.keyspace.disk.LazyList;
import io.e3fx.keyspace.run.Pass;
import io.e3fx.keyspace.run.RunLog;
import io.e3fx.keyspace.run.RunSummary;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.v2.NodeVersion;
import java.util.Collections;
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
        REDO;

        Pass pass() {
            return this == UNDO ? Pass.UNDO : Pass.REDO;
        }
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

    /** Returns the newest entry that has or may have a change to undo. Changes whose undo has failed do not count. */
    public Optional<JournalEntry> nextUndo() {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (entries.get(i).hasAny(JournalEntry.State.DONE) || entries.get(i).isBusy()) {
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
     * this is the version that it wrote, or the one that stands in for that. Otherwise it is {@code past} itself.
     */
    public Stored current(Stored past) {
        Stored now = past;
        for (Stored next = past; next != null; next = restored.get(NodeVersion.of(now))) {
            now = next;
        }
        return now;
    }

    /** A directory can return to an earlier version, whose link is removed so that there is no cycle. */
    private PMap<NodeVersion, Stored> restoredWith(Stored past, Stored now) {
        return restored.plus(NodeVersion.of(current(past)), now).minus(NodeVersion.of(now));
    }

    /** Appends changes to an entry, creating the entry if necessary, and clears the redo stack. */
    Journal record(long number, ChangeId change, TaskLabel label, List<JournalEntry.Item> done) {
        int position = position(number);
        PVector<JournalEntry> next =
                entriesWith(position >= 0 ? held(position).plus(done) : HeldEntry.of(number, change, label, done));
        long size = done.stream().mapToLong(item -> item.change().size()).sum();
        return new Journal(limits, next, TreePVector.empty(), restored, sizeBytes + size).trimmed();
    }

    /** Adds or updates the entry of a log. A further change clears the redo stack. */
    Journal record(LoggedEntry entry) {
        Optional<JournalEntry> former = entry(entry.number());
        RunSummary summary = entry.summary();
        boolean hasGrown =
                entry.stepCount() > former.map(JournalEntry::stepCount).orElse(0);
        PVector<Long> stack = hasGrown ? TreePVector.empty() : undone.minus((Object) entry.number());
        boolean isRedoRejected = summary.pass() == Pass.REDO && summary.phase() == RunSummary.Phase.COMPLETE;
        if (entry.hasAny(JournalEntry.State.UNDONE) && !isRedoRejected) {
            stack = stack.plus(entry.number());
        }
        return new Journal(
                        limits, entriesWith(entry), stack, restored, sizeBytes + (former.isEmpty() ? size(entry) : 0))
                .trimmed();
    }

    private PVector<JournalEntry> entriesWith(JournalEntry entry) {
        int position = position(entry.number());
        return position >= 0 ? entries.with(position, entry) : entries.plus(-position - 1, entry);
    }

    /** Returns this journal with the entries of a later one, whose numbers are all higher. */
    Journal followedBy(Journal later) {
        return new Journal(
                limits,
                entries.plusAll(later.entries),
                later.entries.isEmpty() ? undone : later.undone,
                restored.plusAll(later.restored),
                sizeBytes + later.sizeBytes);
    }

    /** Returns the entries whose keys are on disk, oldest first. */
    public List<LoggedEntry> logged() {
        return entries.stream()
                .filter(LoggedEntry.class::isInstance)
                .map(LoggedEntry.class::cast)
                .toList();
    }

    private HeldEntry held(int position) {
        return (HeldEntry) entries.get(position);
    }

    /** Records that {@code now} stands in for {@code past}, as in {@link #current}. */
    Journal markRestored(Stored past, Stored now) {
        return new Journal(limits, entries, undone, restoredWith(past, now), sizeBytes);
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
                past.isPresent() && now.isPresent() ? restoredWith(past.get(), now.get()) : restored;
        JournalEntry.State state = direction == Direction.UNDO ? JournalEntry.State.UNDONE : JournalEntry.State.DONE;
        JournalEntry entry = held(position).with(item, state);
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
        HeldEntry entry = held(position);
        for (int item : items) {
            entry = entry.with(item, JournalEntry.State.REJECTED);
        }
        return new Journal(limits, entries.with(position, entry), undone, restored, sizeBytes);
    }

    /** Evicts the oldest entries, but neither the newest one nor an unfinished run. */
    private Journal trimmed() {
        Journal retained = this;
        for (int i = 0; i < entries.size() - 1 && retained.exceedsLimits(); i++) {
            if (!(entries.get(i) instanceof LoggedEntry run && run.summary().isUnfinished())) {
                retained = retained.without(entries.get(i).number());
            }
        }
        return retained;
    }

    private boolean exceedsLimits() {
        return entries.size() > limits.maxEntries()
                || sizeBytes > limits.maxBytes()
                || logged().stream()
                                .mapToLong(entry -> entry.summary().fileBytes())
                                .sum()
                        > RunLog.MAX_BYTES;
    }

    /** Estimates the memory of a log. It is capped, so that the next few changes never evict even the largest run. */
    private long size(LoggedEntry entry) {
        return Math.min((long) Long.BYTES * entry.summary().count(_ -> true), limits.maxBytes() / 5);
    }

    Journal without(long number) {
        int position = position(number);
        if (position < 0) {
            return this;
        }
        PMap<NodeVersion, Stored> versions = restored;
        long size = sizeBytes;
        if (entries.get(position) instanceof LoggedEntry run) {
            size -= size(run);
        } else {
            for (JournalEntry.Item item : held(position).items()) {
                size -= item.change().size();
                versions = without(versions, item.change().before());
                versions = without(versions, item.change().after());
            }
        }
        return new Journal(limits, entries.minus(position), undone.minus((Object) number), versions, size);
    }

    private static PMap<NodeVersion, Stored> without(PMap<NodeVersion, Stored> versions, Optional<Stored> node) {
        PMap<NodeVersion, Stored> rest = versions;
        for (Stored next = node.orElse(null); next != null; next = versions.get(NodeVersion.of(next))) {
            rest = rest.minus(NodeVersion.of(next));
        }
        return rest;
    }

    /** Returns the position of the entry with this number, or {@code -(insertion point) - 1}. Entries are sorted. */
    private int position(long number) {
        return Collections.binarySearch(
                new LazyList<>(entries.size(), i -> entries.get(i).number()), number);
    }
}
