package io.e3fx.keyspace.plan;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.destination.PlanItemCodec;
import io.e3fx.keyspace.disk.DiskLists;
import io.e3fx.keyspace.disk.LazyList;
import io.e3fx.keyspace.formats.FileLists;
import io.e3fx.keyspace.formats.FileTraits;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import io.e3fx.keyspace.task.Growth;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import java.util.BitSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The differences between a source and a destination. Each has a row number: first the puts of the plan, then the keys
 * that exist only at the destination. As in a {@link Plan}, only reading a difference blocks. Immutable.
 */
public final class Differences implements AutoCloseable {
    /**
     * The keys that exist only at the destination.
     *
     * @param uncertainRows those that may also exist at the source
     * @param leasedRows the others that have a lease or a TTL
     */
    private record Extras(List<PlanItem<KeyEntry>> keys, long keyBytes, BitSet uncertainRows, BitSet leasedRows) {
        static final Extras NONE = new Extras(List.of(), 0, new BitSet(), new BitSet());
    }

    private final Plan plan;
    private final List<PlanItem<KeyEntry>> puts;
    private final Extras extras;
    private final BitSet blankedRows;
    private final boolean isTransfer;
    private final int[] rowsByKey;
    private final Losses losses;
    private final FileTraits traits;
    private final ListRows listRows;

    /** Creates a comparison that does not list the keys found only at the destination. */
    public Differences(Plan plan, Losses losses) {
        this(plan, losses, FileTraits.NONE);
    }

    /** Creates such a comparison with a file. */
    public Differences(Plan plan, Losses losses, FileTraits traits) {
        this(plan, Extras.NONE, IntStream.range(0, plan.keyCount()), losses, traits, false);
    }

    /** Returns the differences of a copy or a move. It overwrites only what the user selects, and keeps empty v2 directories. */
    public static Differences ofTransfer(Plan plan) {
        return new Differences(
                plan, Extras.NONE, IntStream.range(0, plan.keyCount()), Losses.NONE, FileTraits.NONE, true);
    }

    private Differences(
            Plan plan, Extras extras, IntStream rowsByKey, Losses losses, FileTraits traits, boolean isTransfer) {
        this.plan = plan;
        this.puts = plan.puts();
        this.extras = extras;
        this.isTransfer = isTransfer;
        this.rowsByKey = rowsByKey.toArray();
        this.losses = losses;
        this.traits = traits;
        blankedRows = blankedRows(plan, losses);
        listRows = ListRows.NONE;
    }

    private Differences(Differences other, Plan edited, ListRows listRows) {
        this.listRows = listRows;
        plan = edited;
        puts = edited.puts();
        extras = other.extras;
        isTransfer = other.isTransfer;
        rowsByKey = other.rowsByKey;
        losses = other.losses;
        traits = other.traits;
        blankedRows = other.blankedRows;
    }

    /** Returns the differences to the edited values. The rows keep their numbers. Needs no I/O. */
    public Differences withEdits(Collection<ValueEdit> edits) {
        return new Differences(this, plan.withEdits(edits), listRows);
    }

    /**
     * Ties together the rows of each list that has keys only at the destination. Blocks.
     *
     * @param directoryDeletes those of the v2 directories in the lists that the file lacks. Each is sent only if its list
     *     is replaced.
     */
    public Differences withLists(FileLists lists, List<Write> directoryDeletes) {
        return lists.isEmpty() ? this : new Differences(this, plan, ListRows.of(this, lists, directoryDeletes));
    }

    public ListRows listRows() {
        return listRows;
    }

    /** Returns the puts that would empty a value, although the file may only have omitted it. Blocks. */
    public static BitSet blankedRows(Plan plan, Losses losses) {
        BitSet rows = new BitSet();
        if (losses.count(Loss.KEYS_ONLY) > 0) {
            List<PlanItem<KeyEntry>> puts = plan.puts();
            plan.rows(TargetState.TAKEN).stream()
                    .filter(row -> blanks(puts.get(row)))
                    .forEach(rows::set);
        }
        return rows;
    }

    private static boolean blanks(PlanItem<KeyEntry> put) {
        Optional<Bytes> empty = Optional.of(Bytes.EMPTY);
        return put.source().value().equals(empty)
                && !put.existing().flatMap(KeyEntry::value).equals(empty);
    }

    /**
     * Adds the keys that no row names yet, either as its target or as the v2 key that blocks it. Blocks.
     *
     * @param current all readable keys in the compared part of the destination, sorted; blocked if they may also exist
     *     at the source, in a part that was not read
     * @param unreadable the ranges of that part that the user may not read
     * @param files those of the plan
     */
    public Differences withDestination(
            Iterator<PlanItem<KeyEntry>> current, List<KeyRange> unreadable, DiskLists files) {
        Set<Key> blocking = blockingKeys();
        List<PlanItem<KeyEntry>> found = files.create(new PlanItemCodec());
        long keyBytes = 0;
        BitSet uncertain = new BitSet();
        BitSet leased = new BitSet();
        IntStream.Builder order = IntStream.builder();
        int row = 0;
        Optional<Key> target = target(row);
        while (current.hasNext()) {
            PlanItem<KeyEntry> key = current.next();
            while (target.isPresent() && target.get().compareTo(key.target()) < 0) {
                order.add(row++);
                target = target(row);
            }
            if (!target.equals(Optional.of(key.target())) && !blocking.contains(key.target())) {
                order.add(puts.size() + found.size());
                uncertain.set(puts.size() + found.size(), key.blocker().isPresent());
                leased.set(
                        puts.size() + found.size(),
                        key.blocker().isEmpty() && key.source().expires());
                found.add(key);
                keyBytes += key.target().bytes().size();
            }
        }
        IntStream.range(row, puts.size()).forEach(order);
        Extras all = new Extras(found, keyBytes, uncertain, leased);
        return new Differences(plan.withUnreadableTargets(unreadable), all, order.build(), losses, traits, isTransfer);
    }

    /** Returns why v2 directories cannot be created, if no row says so because they have no keys. Blocks. */
    public List<Blocked> blockedEmptyDirectories() {
        List<Blocked> blocked = plan.targets().directories().stream()
                .flatMap(directory -> directory.blocker().stream())
                .filter(blocker -> blocker.reason() == Blocked.Reason.KEY)
                .toList();
        Set<Key> named = blocked.isEmpty() ? Set.of() : blockingKeys();
        return blocked.stream()
                .filter(blocker -> !named.contains(blocker.cause()))
                .toList();
    }

    /** Returns the v2 keys that are where a put needs a directory. */
    private Set<Key> blockingKeys() {
        return plan.rows(TargetState.BLOCKED).stream()
                .mapToObj(row -> puts.get(row).blocker().orElseThrow())
                .filter(blocker -> blocker.reason() == Blocked.Reason.KEY)
                .map(Blocked::cause)
                .collect(Collectors.toSet());
    }

    private Optional<Key> target(int row) {
        return row < puts.size() ? Optional.of(puts.get(row).target()) : Optional.empty();
    }

    /** Returns the plan that copies the source to the destination. */
    public Plan plan() {
        return plan;
    }

    /** Returns the parts of a file that cannot be imported. */
    public Losses losses() {
        return losses;
    }

    public FileTraits fileTraits() {
        return traits;
    }

    /** Returns one difference per key, sorted by key. */
    public List<KeyDifference> list() {
        return new LazyList<>(rowsByKey.length, i -> get(rowsByKey[i]));
    }

    /** Returns all rows, sorted by kind and then by key. */
    public IntStream rowsByKind() {
        return Stream.of(Kind.values())
                .map(this::rows)
                .flatMapToInt(rows -> IntStream.of(rowsByKey).filter(rows::get));
    }

    public BitSet rows(Kind kind) {
        BitSet rows = new BitSet();
        switch (kind) {
            case NEW -> rows.or(plan.rows(TargetState.FREE));
            case CHANGED -> rows.or(plan.rows(TargetState.TAKEN));
            case SAME -> rows.or(plan.rows(TargetState.SAME));
            case BLOCKED -> {
                rows.or(plan.rows(TargetState.BLOCKED));
                rows.or(extras.uncertainRows());
            }
            case ONLY_IN_TARGET -> {
                rows.set(puts.size(), rowsByKey.length);
                rows.andNot(extras.uncertainRows());
            }
        }
        return rows;
    }

    /** Returns the rows that are applied only if the user selects them. */
    public BitSet optionalRows() {
        BitSet rows = rows(isTransfer ? Kind.CHANGED : Kind.ONLY_IN_TARGET);
        rows.or(leasedRows());
        rows.or(doubtfulRows());
        rows.or(listRows.all());
        return rows;
    }

    /** Returns the rows that change a key's lease, restore a key that has or had one, or delete a key that has one. */
    public BitSet leasedRows() {
        BitSet rows = plan.rowsNeedingConsent();
        rows.or(extras.leasedRows());
        return rows;
    }

    /** Returns the puts whose source has changed since it was shown, may have lost bytes, or may only be omitted. */
    public BitSet doubtfulRows() {
        BitSet rows = plan.modifiedRows();
        rows.or(plan.lostBytesRows());
        rows.or(blankedRows);
        return rows;
    }

    public KeyDifference get(int row) {
        if (row < puts.size()) {
            return difference(puts.get(row));
        }
        PlanItem<KeyEntry> extra = extras.keys().get(row - puts.size());
        Kind kind = extra.blocker().isPresent() ? Kind.BLOCKED : Kind.ONLY_IN_TARGET;
        return new KeyDifference(
                extra.target(), kind, Optional.of(extra.source()), Optional.empty(), extra.blocker(), Optional.empty());
    }

    private KeyDifference difference(PlanItem<KeyEntry> item) {
        Kind kind = switch (item.targetState()) {
            case FREE, MERGED -> Kind.NEW;
            case SAME -> Kind.SAME;
            case TAKEN -> Kind.CHANGED;
            case BLOCKED -> Kind.BLOCKED;
        };
        Optional<KeyEntry> wanted = Optional.of(item.source());
        return new KeyDifference(
                item.target(), kind, item.existing(), wanted, item.blocker(), plan.restoredLease(item));
    }

    /** Returns the plan that applies all differences except those in the given rows, and in their lists. */
    public Plan planWithout(BitSet cleared) {
        if (isTransfer) {
            return plan.without(cleared).with(OnExisting.OVERWRITE);
        }
        BitSet selected = listRows.withWholeLists(cleared).get(0, rowsByKey.length);
        selected.flip(0, rowsByKey.length);
        selected.andNot(listRows.blocked());
        BitSet deleted = rows(Kind.ONLY_IN_TARGET);
        deleted.and(selected);
        return plan.only(selected, deletes(deleted));
    }

    /** Returns the plan that applies all puts, and replaces the lists. It still lists the identical and the blocked keys. */
    public Plan planOfAll() {
        return plan.overwriting(deletes(leftoverRows()));
    }

    /** Returns the keys that the replaced lists have only at the destination. */
    public BitSet leftoverRows() {
        BitSet rows = rows(Kind.ONLY_IN_TARGET);
        rows.and(listRows.all());
        return rows;
    }

    private PlannedDeletes deletes(BitSet deleted) {
        Supplier<List<Write>> deletes = () -> LazyList.of(
                deleted.stream(),
                row -> extras.keys().get(row - puts.size()).source().deleteIfUnchanged());
        Growth growth = Growth.ofDeletes(
                deleted.cardinality(),
                extras.keyBytes() / Math.max(1, extras.keys().size()));
        return new PlannedDeletes(
                deletes, deleted.cardinality(), 0, Optional.empty(), growth, false, listRows.listsOf(deleted));
    }

    /** Releases the files, which all plans of this comparison share. Blocks. */
    @Override
    public void close() {
        plan.close();
    }
}
