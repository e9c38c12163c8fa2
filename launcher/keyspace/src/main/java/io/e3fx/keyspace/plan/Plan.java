package io.e3fx.keyspace.plan;

import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.destination.Destination;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.destination.Targets;
import io.e3fx.keyspace.disk.DiskLists;
import io.e3fx.keyspace.disk.LazyList;
import io.e3fx.keyspace.plan.PutIndex.Mark;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.KeyTally.Effect;
import io.e3fx.keyspace.task.StoredSize;
import java.time.Instant;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The puts and deletes of one operation, for its preview, its confirmation and its {@link PlanRun}. Immutable.
 *
 * <p>A large plan is on disk. Counts and sizes need no I/O, but reading an element of a list blocks, and may throw
 * {@link java.io.UncheckedIOException}. Plans that are derived from one another share their files, so closing one closes
 * all of them.
 */
public final class Plan implements AutoCloseable {
    public enum Kind {
        MOVE,
        COPY,
        /** Keys get the values that they had at an earlier revision. {@link RestoredLease} decides their leases. */
        RESTORE,
        /**
         * A copy from another cluster or another API, in which every written key gets the TTL of its source. The
         * source's paths and lease IDs have no meaning at the destination.
         */
        IMPORT,
        /**
         * An import that keeps existing leases, which files do not record. A key whose value is equal is unchanged. Any
         * other existing key keeps its lease or TTL, unless the file gives a TTL.
         */
        FROM_FILE,
        /** An import in which the user has chosen to give every key the TTL in the file, or none. */
        FROM_FILE_WITH_TTLS,
        /** A copy from a snapshot. {@link RestoredLease} decides the leases. */
        FROM_SNAPSHOT,
        /** Keys get new values that were made from their own, and keep their leases. One transaction is all or none. */
        REPLACE;

        boolean isFromFile() {
            return this == FROM_FILE || this == FROM_FILE_WITH_TTLS;
        }

        public boolean isRestore() {
            return this == RESTORE || this == FROM_SNAPSHOT;
        }
    }

    /**
     * What the plan excludes because it could not be read.
     *
     * @param hasHiddenKeys whether the source may also have hidden v2 keys
     * @param files skipped files: too large, binary, unreadable, or metadata such as {@code .git}
     */
    public record Unreadable(List<KeyRange> source, List<KeyRange> target, boolean hasHiddenKeys, List<String> files) {
        public static final Unreadable NONE = new Unreadable(List.of(), List.of(), false, List.of());
    }

    /** etcd's default {@code --max-txn-ops}. */
    public static final int MAX_TXN_OPS = StoredSize.MAX_TXN_OPS;

    private static final int OP_OVERHEAD_BYTES = 64;

    private final PlanOrigin origin;
    private final PlannedPuts puts;
    private final PlannedDeletes deletes;
    private final OnExisting onExisting;
    private final DiskLists files;
    private final BitSet modifiedRows;

    Plan(PlanOrigin origin, PlannedPuts puts, PlannedDeletes deletes, OnExisting onExisting, DiskLists files) {
        this(origin, puts, deletes, onExisting, files, new BitSet());
    }

    private Plan(
            PlanOrigin origin,
            PlannedPuts puts,
            PlannedDeletes deletes,
            OnExisting onExisting,
            DiskLists files,
            BitSet modifiedRows) {
        this.modifiedRows = modifiedRows;
        this.origin = origin;
        this.puts = puts;
        this.deletes = deletes;
        this.onExisting = onExisting;
        this.files = files;
    }

    /**
     * Returns a plan that recreates deleted keys, except those that exist again. Blocks.
     *
     * @param liveLeases those of the keys' leases that still exist
     * @param files the files that contain the keys, which the plan then owns
     */
    public static Plan restoring(List<KeyEntry> keys, Set<Long> liveLeases, Instant now, DiskLists files) {
        return of(new PlanOrigin(Kind.RESTORE, now), keys, liveLeases, PlannedDeletes.NONE, files);
    }

    /** Returns a plan that overwrites the versions in the puts. They are in the given files, which it then owns. Blocks. */
    public static Plan replacing(
            List<PlanItem<KeyEntry>> puts, boolean hasTransactions, Instant readAt, DiskLists files) {
        PlanOrigin origin = new PlanOrigin(Kind.REPLACE, readAt);
        PutIndex index = new PutIndex(origin, List.of(), hasTransactions);
        puts.forEach(index::add);
        return new Plan(
                origin,
                new PlannedPuts(new Targets.Flat(puts, List.of()), index),
                PlannedDeletes.NONE,
                OnExisting.OVERWRITE,
                files);
    }

    public static Plan deleting(List<Write> deletes) {
        return deleting(PlannedDeletes.of(deletes), List.of(), new DiskLists());
    }

    /** Deletes keys that are in the given files, which the plan then owns. */
    public static Plan deleting(PlannedDeletes deletes, List<Write.DeletePrefix> emptiedDirectories, DiskLists files) {
        PlanOrigin origin =
                new PlanOrigin(Kind.COPY, Instant.EPOCH, Unreadable.NONE, false, emptiedDirectories, _ -> false);
        return of(origin, List.of(), Set.of(), deletes, files);
    }

    private static Plan of(
            PlanOrigin origin, List<KeyEntry> keys, Set<Long> liveLeases, PlannedDeletes deletes, DiskLists files) {
        List<PlanItem<KeyEntry>> items = new LazyList<>(keys.size(), i -> PlanItem.inPlace(keys.get(i)));
        PutIndex index = new PutIndex(origin, List.of(), true);
        items.forEach(index::add);
        index.setLiveLeases(liveLeases, items);
        return new Plan(
                origin, new PlannedPuts(new Targets.Flat(items, List.of()), index), deletes, OnExisting.SKIP, files);
    }

    /** Returns a plan with other directories. The targets must have the same puts. */
    public Plan with(Targets newTargets) {
        return new Plan(origin, puts.with(newTargets), deletes, onExisting, files, modifiedRows);
    }

    public Plan with(OnExisting policy) {
        return new Plan(origin, puts, deletes, policy, files, modifiedRows);
    }

    /**
     * Whether the item may be written with another value. A move may not change a value, and a restore has not looked up
     * the leases of identical keys.
     */
    public boolean mayEdit(PlanItem<?> item) {
        boolean isSame = item.targetState() == TargetState.SAME;
        return kind() != Kind.MOVE && (item.isWritable() || (isSame && !kind().isRestore()));
    }

    /** Returns a plan that writes the edited values, with the same guards. Needs no I/O. */
    public Plan withEdits(Collection<ValueEdit> edits) {
        Map<Integer, PlanItem<KeyEntry>> replaced = new HashMap<>();
        for (ValueEdit edit : edits) {
            if (!mayEdit(edit.planned())) {
                throw new IllegalArgumentException("the value of row " + edit.row() + " cannot be edited");
            }
            replaced.put(edit.row(), origin.apply(edit));
        }
        return edits.isEmpty()
                ? this
                : new Plan(origin, puts.replacing(replaced), deletes, onExisting, files, modifiedRows);
    }

    public boolean isEdited(int row) {
        return puts.index().has(row, Mark.EDITED);
    }

    /** Counts the puts whose values the user has changed. */
    public int editedCount() {
        return puts.rows(Mark.EDITED).cardinality();
    }

    /** Returns a plan that deletes even large directories atomically, instead of in batches. */
    public Plan inOneTransaction() {
        return new Plan(origin, puts, deletes.inOneTransaction(), onExisting, files, modifiedRows);
    }

    public Plan withModifiedRows(BitSet rows) {
        return new Plan(origin, puts, deletes, onExisting, files, (BitSet) rows.clone());
    }

    /** Returns the rows whose source has changed since the user saw it. No preview may preselect them. */
    public BitSet modifiedRows() {
        return (BitSet) modifiedRows.clone();
    }

    List<ReplacedList> replacedLists() {
        return deletes.lists();
    }

    boolean forcesOneTransaction() {
        return deletes.forcesOneTransaction();
    }

    Plan withUnreadableTargets(List<KeyRange> ranges) {
        return new Plan(origin.withUnreadableTargets(ranges), puts, deletes, onExisting, files, modifiedRows);
    }

    /** Returns this plan without some rows. A row is an index into the {@link #puts} of the complete plan. */
    public Plan without(BitSet rows) {
        return new Plan(origin, puts.without(rows), deletes, onExisting, files, modifiedRows);
    }

    /** Returns a plan that creates or overwrites only the targets in the given rows, and then deletes keys. */
    Plan only(BitSet rows, PlannedDeletes deleted) {
        return new Plan(origin, puts.only(rows), deleted, OnExisting.OVERWRITE, files, modifiedRows);
    }

    /** Returns a plan that overwrites its targets, and then deletes keys. */
    Plan overwriting(PlannedDeletes deleted) {
        return new Plan(origin, puts, deleted, OnExisting.OVERWRITE, files, modifiedRows);
    }

    public Kind kind() {
        return origin.kind();
    }

    public OnExisting onExisting() {
        return onExisting;
    }

    /** Returns when the sources were read, for computing remaining TTLs. */
    public Instant readAt() {
        return origin.readAt();
    }

    public Unreadable unreadable() {
        return origin.unreadable();
    }

    /** Whether the user selected a directory rather than individual keys. */
    public boolean hasPrefixes() {
        return origin.hasPrefixes();
    }

    /** Returns the v3 directories that are moved or deleted key by key, each with the revision of the preview. */
    public List<Write.DeletePrefix> emptiedDirectories() {
        return origin.emptiedDirectories();
    }

    /** For a restore, returns the IDs of the source leases that also exist at the destination. */
    public Set<Long> liveLeases() {
        return puts.index().liveLeases();
    }

    /** Returns what to write. May block. */
    public Targets targets() {
        return puts.targets();
    }

    /** Returns the selected puts. In a move, each one also deletes its source key. */
    public List<PlanItem<KeyEntry>> puts() {
        return puts.list();
    }

    /**
     * Returns the selected puts with the {@linkplain #isVacated vacated} targets last, shortest first. Those of a plan with
     * trees are sorted by expiry instead, because any delay in writing a v2 key extends its life. Blocks.
     */
    public Iterable<PlanItem<KeyEntry>> putsInWriteOrder() {
        return puts.inWriteOrder();
    }

    /**
     * Returns the puts that are not selected, and without which a move or a copy is incomplete: all of a move, and those of
     * a copy whose target has another value. The rows of a comparison are independent, so it has none.
     */
    List<PlanItem<KeyEntry>> leftPuts() {
        if (!puts.hasAllDirectories()) {
            return List.of();
        }
        BitSet rows = puts.index().rowsExcept(puts.selected());
        if (kind() != Kind.MOVE) {
            rows.and(puts.index().rows(TargetState.TAKEN));
        }
        return puts.list(rows.stream());
    }

    /** Whether the target is also a source of this v3 move, so that it may be written only after it has moved. */
    public boolean isVacated(PlanItem<KeyEntry> item) {
        return origin.isVacated(item);
    }

    /** Returns the guarded deletes of keys and prefixes, which run after the puts. */
    public List<Write> deletes() {
        return deletes.writes().get();
    }

    /** Returns the number of keys that the deletes remove; absent until they have been counted. */
    public Optional<DeleteCount> deleteCount() {
        return deletes.count();
    }

    public boolean deletesPrefixes() {
        return deletes.prefixCount() > 0;
    }

    public boolean hasTargets() {
        return keyCount() > 0 || !puts.directories().isEmpty();
    }

    /** Returns the effects of the plan, assuming no conflicts. */
    public KeyTally tally() {

        int updated = onExisting == OnExisting.OVERWRITE ? count(TargetState.TAKEN) : 0;
        int created = rows(TargetState.FREE).cardinality();
        KeyTally keys = kind() == Kind.MOVE
                ? KeyTally.of(Effect.MOVE, created + updated).plus(KeyTally.of(Effect.REPLACE, updated))
                : KeyTally.of(Effect.CREATE, created).plus(KeyTally.of(Effect.UPDATE, updated));
        return (keys.equals(KeyTally.NONE) ? directoriesAlone() : keys).plus(deletes.tally());
    }

    /** Counts the v2 directories that are created or moved although no key is, unless the user has cleared new keys. */
    private KeyTally directoriesAlone() {
        if (puts.directories().isEmpty() || !puts.index().rows(TargetState.FREE).isEmpty()) {
            return KeyTally.NONE;
        }
        List<PlanItem<KeyEntry>> skipped = puts().stream()
                .filter(item -> item.targetState() != TargetState.SAME)
                .toList();
        var none = new Destination.Puts(List.of(), skipped, kind() == Kind.MOVE, _ -> Optional.of(Ttl.NONE));
        return KeyTally.of(Effect.DIRECTORY, targets().otherSteps(none, _ -> {}).size());
    }

    /** Returns the size of the puts that the plan would send, and the space that all its writes take. */
    public PlanSize size() {
        return puts.index().size(writtenRows()).plus(deletes.growth());
    }

    /** Whether the plan needs more than one transaction, with etcd's default limits and without conflicts. */
    public boolean needsSeveralTransactions() {
        BitSet written = writtenRows();
        long putOps = written.cardinality() * (kind() == Kind.MOVE ? 2L : 1L);
        long deleteOps = deletes.keyCount() + 2L * deletes.prefixCount();
        if (putOps + deleteOps > (puts.index().hasTransactions() ? MAX_TXN_OPS : 1)) {
            return true;
        }
        // Each operation names its key three times: in the compare, and in both branches.
        long valueBytes = puts.index().valueBytes(written);
        long keyBytes = (size().bytes() - valueBytes) * (kind() == Kind.MOVE ? 6 : 3);
        boolean isTooLarge =
                valueBytes + keyBytes + OP_OVERHEAD_BYTES * (putOps + deleteOps) > StoredSize.MAX_REQUEST_BYTES;
        return written.intersects(puts.rows(Mark.VACATED)) || (written.cardinality() + deleteOps > 1 && isTooLarge);
    }

    private BitSet writtenRows() {
        BitSet rows = rows(TargetState.FREE);
        if (onExisting == OnExisting.OVERWRITE) {
            rows.or(rows(TargetState.TAKEN));
        }
        return rows;
    }

    /**
     * Returns the lease that a restore gives the item's key. Empty if the plan is not a restore, the item is not
     * written, or the key neither had nor has a lease.
     */
    public Optional<RestoredLease> restoredLease(PlanItem<?> item) {
        return origin.restoredLease(item, liveLeases());
    }

    public int changedLeaseCount() {
        return count(Mark.CHANGES_LEASE);
    }

    /**
     * Returns the rows that no preview may preselect: those that change a lease, or restore a key that has or had one.
     */
    public BitSet rowsNeedingConsent() {
        BitSet rows = puts.rows(Mark.CHANGES_LEASE);
        rows.or(puts.rows(Mark.RESTORED_LEASE));
        return rows;
    }

    public RestoredLease.Counts leasesNeedingConsent() {
        return new RestoredLease.Counts(
                count(Mark.LEASE_DROPPED),
                count(Mark.LEASE_REPLACED),
                count(Mark.LEASE_TAKEN),
                count(Mark.LEASE_ALIVE));
    }

    /**
     * Counts the imported keys that have a lease at their source. Such a key gets a new lease (in v2, a TTL), which
     * will expire because no client keeps it alive.
     */
    public int unrenewedCount() {
        return count(Mark.UNRENEWED);
    }

    /** Counts the existing keys that overwriting would detach from their lease. */
    public int detachedCount() {
        return count(Mark.DETACHED);
    }

    /** Whether the item overwrites a key that has a lease or a TTL, and leaves that as it is. */
    public boolean keepsTtl(PlanItem<KeyEntry> item) {
        return origin.keepsTtl(item);
    }

    public int keptTtlCount() {
        return count(Mark.KEEPS_TTL);
    }

    /** Counts the keys that do not get the TTL in the file, because their value is equal. */
    public int ignoredTtlCount() {
        return count(Mark.IGNORED_TTL);
    }

    /** Whether {@code FROM_FILE_WITH_TTLS} may have another result than this import. */
    public boolean dependsOnTtlOption() {
        return ignoredTtlCount() > 0 || count(Mark.EXISTING_EXPIRES) > 0;
    }

    public int keyCount() {
        return puts.selected().cardinality();
    }

    /** Returns the rows of the selected puts whose target is in this state. */
    public BitSet rows(TargetState state) {
        return puts.rows(state);
    }

    /** Counts the keys and directories whose target is in this state. */
    public int count(TargetState state) {
        return rows(state).cardinality()
                + (int) puts.directories().stream()
                        .filter(item -> item.targetState() == state)
                        .count();
    }

    private int count(Mark mark) {
        return puts.rows(mark).cardinality();
    }

    /** Returns the rows whose values may be corrupt, because a v2 response replaces invalid UTF-8 with U+FFFD. */
    public BitSet lostBytesRows() {
        return puts.rows(Mark.LOST_BYTES);
    }

    /**
     * Whether the plan is simple enough to run without a preview. Such a plan creates a single key or directory,
     * overwrites nothing, copies no subtree, and has no warnings.
     */
    public boolean canSkipPreview() {
        return keyCount() + puts.directories().size() == 1
                && (keyCount() == 0 || !hasPrefixes())
                && count(TargetState.FREE) == 1
                && lostBytesRows().isEmpty()
                && unreadable().files().isEmpty()
                && unrenewedCount() == 0
                && modifiedRows.isEmpty()
                && rowsNeedingConsent().isEmpty();
    }

    /** Releases the plan's files. Blocks. */
    @Override
    public void close() {
        files.close();
    }
}
