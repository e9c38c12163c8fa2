package io.e3fx.keyspace.plan;

import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.LostBytes;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.destination.PlanSource;
import io.e3fx.keyspace.task.StoredSize;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A few bits and the size of each put, so that the totals of any selection need no I/O. One thread fills it while
 * planning; after that any thread may read it.
 */
final class PutIndex {
    /** A property that {@link Plan} counts. */
    enum Mark {
        /** The user has changed the value. */
        EDITED,
        VACATED,
        LOST_BYTES,
        UNRENEWED,
        DETACHED,
        KEEPS_TTL,
        IGNORED_TTL,
        EXISTING_EXPIRES,
        RESTORED_LEASE,
        CHANGES_LEASE,
        LEASE_DROPPED,
        LEASE_REPLACED,
        LEASE_TAKEN,
        LEASE_ALIVE
    }

    private final PlanOrigin origin;
    private final List<PlanSource> trees;
    private final boolean hasTransactions;
    private final Map<TargetState, BitSet> states = new EnumMap<>(TargetState.class);
    private final Map<Mark, BitSet> marks = new EnumMap<>(Mark.class);
    private Set<Long> liveLeases = Set.of();
    private int[] keyBytes = new int[16];
    private int[] valueBytes = new int[16];
    private int count;
    private long totalValueBytes;

    PutIndex(PlanOrigin origin, List<PlanSource> trees, boolean hasTransactions) {
        this.origin = origin;
        this.trees = trees;
        this.hasTransactions = hasTransactions;
    }

    void add(PlanItem<KeyEntry> item) {
        int row = count++;
        if (row == keyBytes.length) {
            keyBytes = Arrays.copyOf(keyBytes, row + row / 2);
            valueBytes = Arrays.copyOf(valueBytes, keyBytes.length);
        }
        set(row, item);
    }

    /** Returns a copy in which these rows have other puts. */
    PutIndex replacing(Map<Integer, PlanItem<KeyEntry>> puts) {
        PutIndex copy = new PutIndex(origin, trees, hasTransactions);
        BitSet replaced = new BitSet();
        puts.keySet().forEach(replaced::set);
        states.keySet().forEach(state -> copy.states.put(state, rows(state)));
        marks.keySet().forEach(mark -> copy.marks.put(mark, rows(mark)));
        copy.states.values().forEach(rows -> rows.andNot(replaced));
        copy.marks.values().forEach(rows -> rows.andNot(replaced));
        copy.liveLeases = liveLeases;
        copy.keyBytes = keyBytes.clone();
        copy.valueBytes = valueBytes.clone();
        copy.count = count;
        copy.totalValueBytes = totalValueBytes - valueBytes(replaced);
        puts.forEach((row, item) -> {
            copy.set(row, item);
            copy.mark(row, Mark.EDITED, item.isWritable());
            copy.markRestoredLease(row, item);
        });
        return copy;
    }

    private void set(int row, PlanItem<KeyEntry> item) {
        KeyEntry source = item.source();
        keyBytes[row] = item.target().bytes().size();
        valueBytes[row] = source.value().orElse(Bytes.EMPTY).size();
        totalValueBytes += valueBytes[row];
        states.computeIfAbsent(item.targetState(), _ -> new BitSet()).set(row);
        boolean isSame = item.targetState() == TargetState.SAME;
        boolean hasOtherLease = item.existing()
                .filter(key -> key.lease() != 0 && !origin.sharesLease(source, key))
                .isPresent();
        mark(row, Mark.VACATED, origin.isVacated(item));
        boolean mayBeFromV2 = !trees.isEmpty() && !origin.kind().isFromFile();
        mark(
                row,
                Mark.LOST_BYTES,
                mayBeFromV2
                        && item.isWritable()
                        && source.value().filter(LostBytes::areIn).isPresent());
        mark(row, Mark.UNRENEWED, origin.kind() == Plan.Kind.IMPORT && item.isWritable() && source.lease() != 0);
        mark(row, Mark.DETACHED, item.isWritable() && hasOtherLease && !origin.keepsTtl(item));
        mark(row, Mark.CHANGES_LEASE, origin.changesLease(item));
        mark(
                row,
                Mark.EXISTING_EXPIRES,
                item.existing().filter(KeyEntry::expires).isPresent());
        mark(row, Mark.KEEPS_TTL, origin.keepsTtl(item));
        mark(row, Mark.IGNORED_TTL, origin.kind() == Plan.Kind.FROM_FILE && isSame && source.expires());
        mark(row, Mark.RESTORED_LEASE, origin.restoredLease(item, Set.of()).isPresent());
    }

    /** Completes the index of a restore. Reads the puts that have leases again. */
    void setLiveLeases(Set<Long> live, List<PlanItem<KeyEntry>> puts) {
        liveLeases = Set.copyOf(live);
        rows(Mark.RESTORED_LEASE).stream().forEach(row -> markRestoredLease(row, puts.get(row)));
    }

    private void markRestoredLease(int row, PlanItem<KeyEntry> item) {
        origin.restoredLease(item, liveLeases).ifPresent(lease -> {
            RestoredLease.Counts counts = RestoredLease.Counts.of(List.of(lease));
            mark(row, Mark.LEASE_DROPPED, counts.permanent() > 0);
            mark(row, Mark.LEASE_REPLACED, counts.replaced() > 0);
            mark(row, Mark.LEASE_TAKEN, counts.taken() > 0);
            mark(row, Mark.LEASE_ALIVE, counts.alive() > 0);
        });
    }

    private void mark(int row, Mark mark, boolean applies) {
        if (applies) {
            marks.computeIfAbsent(mark, _ -> new BitSet()).set(row);
        }
    }

    boolean has(int row, Mark mark) {
        return marks.getOrDefault(mark, new BitSet()).get(row);
    }

    /** Like the other methods that return rows, returns a set that the caller may change. */
    BitSet rows(Mark mark) {
        return marks.getOrDefault(mark, new BitSet()).get(0, count);
    }

    BitSet rows(TargetState state) {
        return states.getOrDefault(state, new BitSet()).get(0, count);
    }

    BitSet rowsExcept(BitSet rows) {
        BitSet others = rows.get(0, count);
        others.flip(0, count);
        return others;
    }

    PlanSize size(BitSet rows) {
        StoredSize stored = new StoredSize();
        long bytes = 0;
        int oversizedCount = 0;
        for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
            long putBytes = (long) keyBytes[row] + valueBytes[row];
            bytes += putBytes;
            oversizedCount += putBytes > StoredSize.MAX_REQUEST_BYTES ? 1 : 0;
            stored.addPut(putBytes);
            if (origin.kind() == Plan.Kind.MOVE) {
                stored.addDelete(keyBytes[row]);
            }
        }
        return new PlanSize(bytes, stored.growth(), oversizedCount);
    }

    /** Adds up the rows or the other rows, whichever are fewer. Usually those are next to none. */
    long valueBytes(BitSet rows) {
        return rows.cardinality() > count / 2
                ? totalValueBytes - valueBytes(rowsExcept(rows))
                : rows.stream().mapToLong(row -> valueBytes[row]).sum();
    }

    IntStream byTargetLength(BitSet rows) {
        return rows.stream()
                .mapToLong(row -> ((long) keyBytes[row] << Integer.SIZE) | row)
                .sorted()
                .mapToInt(both -> (int) both);
    }

    Set<Long> liveLeases() {
        return liveLeases;
    }

    List<PlanSource> trees() {
        return trees;
    }

    boolean hasTransactions() {
        return hasTransactions;
    }
}
