package io.e3fx.node.v3;

import io.e3fx.node.v3.V3Request.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The keys that operations put and delete. A transaction may not put a key twice, or both put and delete it, so a key
 * changes at most once per revision. Deletions may overlap, because the second deletion finds nothing to delete.
 */
final class Writes {
    private final NavigableSet<ByteString> puts = new TreeSet<>();
    private final List<KeyRange> deletes = new ArrayList<>();
    private boolean overlap;

    private Writes() {}

    /** Returns whether {@code txn} could change the same key twice. */
    static boolean overlap(V3Request.Txn txn) {
        return of(txn).overlap;
    }

    private static Writes of(Op<?> op) {
        Writes writes = new Writes();
        switch (op) {
            case V3Request.Range _ -> {}
            case V3Request.Put put -> writes.puts.add(put.key());
            case V3Request.DeleteRange delete -> writes.deletes.add(delete.keys());
            case V3Request.Txn txn -> {
                // Only one branch is executed, so a key that both branches write is not a duplicate.
                writes.add(of(txn.success()));
                writes.add(of(txn.failure()));
            }
        }
        return writes;
    }

    private static Writes of(List<Op<?>> ops) {
        if (ops.size() == 1) {
            return of(ops.getFirst());
        }
        Writes all = new Writes();
        for (Op<?> op : ops) {
            Writes next = of(op);
            all.overlap |= all.overlaps(next);
            all.add(next);
        }
        return all;
    }

    private void add(Writes other) {
        puts.addAll(other.puts);
        deletes.addAll(other.deletes);
        overlap |= other.overlap;
    }

    private boolean overlaps(Writes other) {
        return other.puts.stream().anyMatch(puts::contains)
                || other.deletes.stream().anyMatch(this::putsIn)
                || deletes.stream().anyMatch(other::putsIn);
    }

    private boolean putsIn(KeyRange keys) {
        ByteString first = puts.ceiling(keys.key());
        return first != null && keys.contains(first);
    }
}
